package safekit.node.admin.config.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.api.config.FileContent;
import safekit.api.config.TemplateList;
import safekit.core.config.Parsed;
import safekit.core.config.init.TemplateDeclaration;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.node.admin.platform.module.EditableFiles;
import safekit.node.home.Home;

/** Finds the {@code .safe} files below {@code SAFE/Application_Modules}, including backups. */
public record Templates(Home home) {
    private static final String SUFFIX = ".safe";
    private static final int MAX_DEPTH = 3;
    private static final Set<String> CATEGORIES = Set.of("generic", "demo", "published", "backup");
    private static final Pattern COMMENT_OR_ELEMENT = Pattern.compile("(?s)<!--(.*?)-->|<\\w");

    /** A damaged file is listed with its error, so that it does not hide the others. */
    public TemplateList list() throws IOException {
        return new TemplateList(all().stream().map(this::describe).toList());
    }

    private TemplateList.Template describe(Path file) {
        Path name = home.applicationModules().relativize(file);
        String directory = name.getName(0).toString();
        String category = CATEGORIES.contains(directory) ? directory : "other";
        try {
            Template template = Template.read(file);
            String xml = template.userconfig();
            TemplateDeclaration declared = template.declaration();
            return new TemplateList.Template(
                    name.toString(),
                    mode(xml),
                    isBackup(file),
                    null,
                    category,
                    declared.isImplicit() ? description(xml) : declared.description(),
                    declared.isImplicit() ? null : declared.title(),
                    template.imports());
        } catch (CommandFailed | IOException e) {
            return new TemplateList.Template(
                    name.toString(),
                    null,
                    isBackup(file),
                    e.getMessage(),
                    category,
                    null,
                    null,
                    false);
        }
    }

    /** The first comment, if it stands before all elements. */
    private static @Nullable String description(String xml) {
        Matcher first = COMMENT_OR_ELEMENT.matcher(xml);
        String comment = first.find() ? first.group(1) : null;
        return comment == null ? null : comment.strip().replaceAll("\\s+", " ");
    }

    /** The file that {@code module install} would take for this name. */
    public FileContent read(String name) throws IOException, CommandFailed {
        List<Path> found = named(name);
        if (found.isEmpty()) {
            throw new CommandFailed(Problem.Code.NOT_FOUND, "there is no template " + name)
                    .advise("%s lists the names", "safekit module templates");
        }
        byte[] content = EditableFiles.readLimited(found.getFirst());
        String listed = home.applicationModules().relativize(found.getFirst()).toString();
        return new FileContent(listed, EditableFiles.signature(content), content);
    }

    private static String mode(String xml) throws CommandFailed {
        Parsed<ModuleConfig> parsed = ModuleReader.read("conf/userconfig.xml", xml, Map.of());
        ModuleConfig config = parsed.value();
        if (config == null) {
            throw new CommandFailed(
                    Problem.Code.INVALID_CONFIGURATION, parsed.findings().getFirst().what());
        }
        return config.mode().name().toLowerCase(Locale.ROOT);
    }

    /** The files whose path ends with this name, with or without its suffix; backups last. */
    public List<Path> named(String name) throws IOException {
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
