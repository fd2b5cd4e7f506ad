package safekit.node.admin.notification;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.notification.InvalidTarget;
import safekit.core.diagnostics.notification.MailFile;
import safekit.core.diagnostics.notification.Selection;
import safekit.core.diagnostics.notification.Target;
import safekit.core.diagnostics.notification.TargetRules;
import safekit.linux.file.DurableFile;
import safekit.node.admin.platform.operation.Json;
import safekit.node.home.Home;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.jr.ob.JSON;

/** The targets that only this node has, as in SafeKit 8: safenotif_conf.json and the plugins. */
record LocalTargets(Home home) {
    private static final int MAX_FILE_BYTES = 1 << 20;

    /** What package managers and editors leave beside a file. */
    private static final String LEFTOVER = "\\..*|.*(~|\\.(bak|orig|dpkg-\\w+|rpmsave|rpmnew))";

    /** The SMTP login that smtpcfg has stored. */
    public record Login(String user, String encryptedPassword) {}

    /** Loaded only on a node that has the file. */
    private static final class Lenient {
        static final JSON READER =
                JSON.builder(
                                JsonFactory.builder()
                                        .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
                                        .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
                                        .build())
                        .build();
    }

    Path file() {
        return home.safe().resolve("conf/notifications").resolve(Target.OF_FILE);
    }

    private Path loginFile() {
        return file().resolveSibling("smtp_credentials.json");
    }

    /** Null if there is no file. */
    @Nullable Target ofFile(Consumer<String> warnings) throws IOException, InvalidTarget {
        if (!Files.exists(file())) {
            return null;
        }
        try {
            var settings = new MailFile(parse(read(file())));
            settings.warnings().forEach(warnings);
            String ca = settings.caFile().isEmpty() ? "" : certificates(settings.caFile());
            Login login =
                    Files.exists(loginFile())
                            ? Json.read(Login.class, Files.readString(loginFile()))
                            : new Login("", "");
            return settings.target(login.user(), login.encryptedPassword(), ca);
        } catch (InvalidTarget e) {
            throw new InvalidTarget(file() + ": " + e.getMessage());
        }
    }

    private String certificates(String path) throws IOException, InvalidTarget {
        try {
            return TargetRules.certificates(read(file().resolveSibling(path)));
        } catch (InvalidPathException e) {
            throw new InvalidTarget("caCertificateFile is not a path");
        }
    }

    static byte[] read(Path file) throws IOException, InvalidTarget {
        if (!Files.isRegularFile(file)) {
            throw new InvalidTarget(file + " does not exist or is not a file");
        }
        if (Files.size(file) > MAX_FILE_BYTES) {
            throw new InvalidTarget(file + " is larger than 1 MB");
        }
        return Files.readAllBytes(file);
    }

    private static Map<String, Object> parse(byte[] bytes) throws InvalidTarget {
        boolean wide = bytes.length > 1 && (bytes[0] == -1 || bytes[0] == -2);
        String text =
                new String(bytes, wide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                        .replace("\uFEFF", "")
                        .replace('\u00a0', ' ')
                        .replaceAll("[\u201c\u201d]", "\"");
        try {
            Map<String, Object> json = text.isBlank() ? null : Lenient.READER.mapFrom(text);
            if (json == null) {
                throw new InvalidTarget("the file is empty");
            }
            return json;
        } catch (JacksonException e) {
            TokenStreamLocation at = e.getLocation();
            throw new InvalidTarget(
                    (at == null ? "" : "line %d: ".formatted(at.getLineNr()))
                            + "invalid JSON: "
                            + e.getOriginalMessage());
        }
    }

    /** An empty user removes the login. */
    void setLogin(Login login) throws IOException {
        if (login.user().isEmpty()) {
            Files.deleteIfExists(loginFile());
        } else {
            DurableFile.writePrivately(
                    loginFile(), Json.write(login).getBytes(StandardCharsets.UTF_8));
        }
    }

    List<Target> plugins() throws IOException {
        Path directory = home.safe().resolve("private/plugin");
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(directory, 2)) {
            return files.filter(file -> directory.relativize(file).getNameCount() == 2)
                    .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                    .filter(file -> !file.getFileName().toString().matches(LEFTOVER))
                    .sorted()
                    .map(file -> plugin(directory, file))
                    .toList();
        }
    }

    private static Target plugin(Path directory, Path file) {
        var program = new Target.Program(file.toString(), List.of());
        String name = Target.OF_PLUGIN + directory.relativize(file);
        return new Target(name, Selection.FOR_PROGRAMS, 0, 0, null, null, program);
    }
}
