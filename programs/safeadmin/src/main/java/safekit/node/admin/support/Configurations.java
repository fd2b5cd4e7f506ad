package safekit.node.admin.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.support.Redactor;
import safekit.core.diagnostics.support.SecretPatterns;
import safekit.node.admin.config.archive.History;
import safekit.node.admin.config.archive.SavedConfiguration;
import safekit.node.home.ModuleHome;

/**
 * The last configurations of a module, and the secrets that they and this node's other files hold.
 *
 * @param files the masked files for a snapshot, by their paths in it
 * @param omitted the reason for each file that is left out
 * @param redactor masks those secrets
 */
record Configurations(
        SortedMap<String, String> files, SortedMap<String, String> omitted, Redactor redactor) {

    private static final int IN_SNAPSHOT = 3;
    private static final int MAX_FILE_BYTES = 1 << 20;
    private static final int MAX_TOTAL_CHARS = 8 << 20;
    private static final String USERCONFIG = "conf/userconfig.xml";
    private static final Pattern KEY = Pattern.compile("(?m)^[0-9a-fA-F]{64}$");

    static Configurations read(ModuleHome module) throws IOException {
        var reader = new Reader();
        // Logs outlive three configurations, so the secrets of the older ones are masked too.
        new History(module.home()).saved(module).forEach(reader::read);
        reader.learnFromNode(module);
        var redactor = new Redactor(reader.secrets);
        reader.files.replaceAll((_, text) -> redactor.mask(text));
        return new Configurations(reader.files, reader.omitted, redactor);
    }

    private static final class Reader {
        final SortedMap<String, String> files = new TreeMap<>();
        final SortedMap<String, String> omitted = new TreeMap<>();
        final Set<String> secrets = new HashSet<>();
        private final Set<String> seen = new HashSet<>();

        /** Configurations are read newest first, so this also covers a file's older copies. */
        private final Set<String> restrictedNames = new HashSet<>();

        private long size;
        private int applied;

        void read(SavedConfiguration saved) {
            String directory = "config_" + saved.date().replace('-', '_');
            try {
                boolean include = saved.wasApplied() && applied++ < IN_SNAPSHOT;
                saved.read((name, restricted, in) -> {
                    byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
                    String text = bytes.length > MAX_FILE_BYTES ? null : TextFiles.decode(bytes);
                    if (text != null) {
                        learn(name, restricted, text);
                    }
                    if (restricted) {
                        restrictedNames.add(name);
                    }
                    if (include) {
                        add(directory + "/module/" + name, text, obstacle(name));
                    }
                });
            } catch (IOException e) {
                omitted.put(directory, saved.archive() + " cannot be read: " + e.getMessage());
            }
        }

        /** Why the allow-list excludes a file; null if it does not. */
        private @Nullable String obstacle(String name) {
            if (name.equals(USERCONFIG)) {
                return null;
            }
            if (!name.startsWith("bin/") || name.contains("../")) {
                return "only userconfig.xml and the scripts in bin are collected";
            }
            if (restrictedNames.contains(name)) {
                return "not all users may read it, so it may hold a secret";
            }
            return SecretPatterns.isSecretName(name) ? "its name suggests a secret" : null;
        }

        private void add(String path, @Nullable String text, @Nullable String obstacle) {
            if (obstacle != null) {
                omitted.put(path, obstacle);
            } else if (text == null) {
                omitted.put(path, "it is binary, or larger than 1 MiB");
            } else if (size + text.length() > MAX_TOTAL_CHARS) {
                omitted.put(path, "the configurations have reached their limit of 8 MiB");
            } else {
                size += text.length();
                files.put(path, text);
            }
        }

        private void learn(String name, boolean restricted, String text) {
            if (seen.add(text)) {
                secrets.addAll(Redactor.secretsIn(text));
            }
            String content = text.strip();
            if ((restricted || SecretPatterns.isSecretName(name)) && content.matches("\\S+")) {
                secrets.add(content); // A password file, which has no name beside the value.
            }
        }

        void learnFromNode(ModuleHome module) throws IOException {
            Path safe = module.home().safe();
            var settings = new ArrayList<>(TextFiles.list(safe.resolve("web/conf"), "httpd.conf"));
            settings.addAll(TextFiles.list(safe.resolve("conf/notifications"), "*.json"));
            settings.addAll(TextFiles.list(module.current().resolve("conf"), "*"));
            settings.addAll(TextFiles.list(module.current().resolve("bin"), "*"));
            settings.addAll(TextFiles.list(module.userConf(), "safeconf.xml"));
            for (Path file : settings) {
                if (Files.size(file) <= MAX_FILE_BYTES) {
                    String text = TextFiles.decode(Files.readAllBytes(file));
                    learn(file.getFileName().toString(), false, text == null ? "" : text);
                }
            }
            var keys = new ArrayList<>(TextFiles.list(module.home().cluster(), "{*.key,applied}"));
            keys.addAll(TextFiles.list(module.current().resolve("conf"), "modulekey.dat"));
            keys.addAll(TextFiles.list(module.userConf(), "modulekey.dat"));
            keys.addAll(TextFiles.list(module.userVar(), "rival.key"));
            for (Path file : keys) {
                KEY.matcher(TextFiles.tail(file, MAX_FILE_BYTES))
                        .results()
                        .map(MatchResult::group)
                        .forEach(secrets::add);
            }
        }
    }
}
