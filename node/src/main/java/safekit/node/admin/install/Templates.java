package safekit.node.admin.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.api.config.TemplateList;
import safekit.core.config.Parsed;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.xml.XmlBytes;
import safekit.node.home.Home;

/** Finds the {@code .safe} files below {@code SAFE/Application_Modules}, including backups. */
public record Templates(Home home) {
    private static final String SUFFIX = ".safe";
    private static final int MAX_DEPTH = 3;

    /** A damaged file is listed with its error, so that it does not hide the others. */
    public TemplateList list() throws IOException {
        var templates = new ArrayList<TemplateList.Template>();
        for (Path file : all()) {
            String name = home.applicationModules().relativize(file).toString();
            try {
                templates.add(new TemplateList.Template(name, mode(file), isBackup(file), null));
            } catch (CommandFailed | IOException e) {
                templates.add(
                        new TemplateList.Template(name, null, isBackup(file), e.getMessage()));
            }
        }
        return new TemplateList(templates);
    }

    private static String mode(Path archive) throws IOException, CommandFailed {
        Parsed<ModuleConfig> parsed =
                ModuleReader.read("conf/userconfig.xml", userconfig(archive), Map.of());
        ModuleConfig config = parsed.value();
        if (config == null) {
            throw new CommandFailed(
                    Problem.Code.INVALID_CONFIGURATION, parsed.findings().getFirst().what());
        }
        return config.mode().name().toLowerCase(Locale.ROOT);
    }

    /** The text of the userconfig.xml in a {@code .safe} file. */
    static String userconfig(Path archive) throws IOException, CommandFailed {
        Parsed<String> text =
                XmlBytes.decode(
                        archive + ": conf/userconfig.xml", ModuleArchive.userconfig(archive));
        if (!text.isUsable()) {
            throw new CommandFailed(
                    Problem.Code.INVALID_CONFIGURATION, text.findings().getFirst().text());
        }
        return text.usable();
    }

    /** The files whose path ends with this name, with or without its suffix; backups last. */
    List<Path> named(String name) throws IOException {
        String wanted = name.endsWith(SUFFIX) ? name : name + SUFFIX;
        return all().stream()
                .filter(each -> home.applicationModules().relativize(each).endsWith(wanted))
                .toList();
    }

    /** Where the backups of uninstalled modules are kept. */
    Path backups() {
        return home.applicationModules().resolve("backup");
    }

    boolean isBackup(Path file) {
        return file.startsWith(backups());
    }

    private List<Path> all() throws IOException {
        if (!Files.isDirectory(home.applicationModules())) {
            return List.of();
        }
        try (Stream<Path> paths = Files.walk(home.applicationModules(), MAX_DEPTH)) {
            return paths.filter(
                            each -> each.toString().endsWith(SUFFIX) && Files.isRegularFile(each))
                    .sorted(
                            Comparator.comparing(this::isBackup)
                                    .thenComparing(Comparator.naturalOrder()))
                    .toList();
        }
    }
}
