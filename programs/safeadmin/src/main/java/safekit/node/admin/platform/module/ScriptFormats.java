package safekit.node.admin.platform.module;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.config.Finding;
import safekit.core.config.Findings;
import safekit.core.config.Position;
import safekit.core.config.Spelling;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.Errd;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.config.module.application.User;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.module.service.Mode;
import safekit.core.ha.script.Family;
import safekit.linux.file.FileTree;
import safekit.node.script.Scripts;

/**
 * Finds scripts that cannot work, for example because of Windows line ends, a byte order mark, or
 * an interpreter that is not installed. They would fail without starting or stopping anything.
 *
 * @param directory the module's bin directory
 */
public record ScriptFormats(Path directory, ModuleConfig config) {
    private static final int READ_BYTES = 1 << 16;
    private static final String UTF_8_MARK = "\u00ef\u00bb\u00bf";
    private static final List<String> OTHER_SCRIPTS =
            List.of(
                    ("prestart poststop transition update config postconfig confcheck deconfig state"
                                    + " level _rfs_prestart _rfs_poststop _rfs_presync _rfs_postsync")
                            .split(" ", -1));

    /** A line of a shell script that reads another file of the module's bin directory. */
    private static final Pattern SOURCED =
            Pattern.compile(
                    "(?m)^[ \\t]*(?:\\.|source)[ \\t]+\"?(?:\\.|\\$\\{?SAFEUSERBIN}?\"?)/([\\w.-]+)");

    /**
     * @param fatal false if the script may still do its work, by luck
     */
    record Defect(String what, String why, String remedy, boolean fatal) {}

    /** An error for each defective script or program that the module would run. */
    public List<Finding> check(String file) throws IOException {
        var defects = new LinkedHashSet<Defect>();
        for (Path program : programs()) {
            defects.addAll(of(program));
        }
        var findings = new Findings(file);
        for (Defect defect : defects) {
            findings.error(
                    config.service().source().at(), defect.what(), defect.why(), defect.remedy());
        }
        return findings.inReadingOrder();
    }

    /** A defect that keeps a start script from running at all; null if there is none. */
    @Nullable Defect ofStartScripts() throws IOException {
        for (Family family : families()) {
            Path script = Scripts.find(directory, family.start());
            for (Defect defect : script == null ? List.<Defect>of() : of(script)) {
                if (defect.fatal()) {
                    return defect;
                }
            }
        }
        return null;
    }

    /** The defects of a script and of the files that it sources. */
    List<Defect> of(Path script) throws IOException {
        var defects = new ArrayList<Defect>();
        String text = read(script);
        Defect own = encoding(script, text);
        own = own == null ? interpreter(script, text) : own;
        if (own != null) {
            defects.add(own);
        }
        for (Matcher line = SOURCED.matcher(text); line.find(); ) {
            Path sourced = directory.resolve(line.group(1));
            Defect defect = Files.isRegularFile(sourced) ? encoding(sourced, read(sourced)) : null;
            if (defect != null) {
                defects.add(defect);
            }
        }
        return defects;
    }

    private List<Family> families() {
        if (config.user() == null) {
            return List.of();
        }
        return config.mode() == Mode.MIRROR ? Family.START_ORDER : List.of(Family.both);
    }

    private Set<Path> programs() {
        var names = new ArrayList<>(config.user() == null ? List.of() : OTHER_SCRIPTS);
        families().forEach(family -> names.addAll(List.of(family.start(), family.stop())));
        var programs = new LinkedHashSet<Path>();
        for (String name : names) {
            Path script = Scripts.find(directory, name);
            if (script != null) {
                programs.add(script);
            }
        }
        namedPrograms().forEach(each -> programs.add(directory.resolve(each.path())));
        programs.removeIf(program -> !Files.isRegularFile(program));
        return programs;
    }

    /** The program of a custom checker or of an error handler, and the effect if it cannot run. */
    private record NamedProgram(String path, Position at, String effect) {}

    private List<NamedProgram> namedPrograms() {
        var programs = new ArrayList<NamedProgram>();
        for (Checker checker : config.checkers()) {
            if (checker instanceof Checker.Custom custom) {
                String effect = "the resource %s would go down".formatted(custom.resource());
                programs.add(new NamedProgram(custom.exec(), custom.source().of("exec"), effect));
            }
        }
        Errd errd = config.errd();
        for (MonitoredProcess each : (errd == null ? Errd.NOTHING : errd).processes()) {
            if (each.hasHandler()) {
                String effect = "the module would be stopped and started instead";
                programs.add(new NamedProgram(each.action(), each.source().of("action"), effect));
            }
        }
        return programs;
    }

    /** Warns of programs that the configuration names, but that are missing or not executable. */
    public List<Finding> checkExecutables(String file) throws IOException {
        var findings = new Findings(file);
        List<String> names =
                FileTree.files(directory).stream()
                        .map(each -> directory.relativize(each).toString())
                        .toList();
        for (NamedProgram each : namedPrograms()) {
            Path program = directory.resolve(each.path());
            if (!Files.isRegularFile(program)) {
                String what = "the program %s does not exist".formatted(each.path());
                findings.warning(each.at(), what, each.effect(), Spelling.hint(each.path(), names));
            } else if (!Files.isExecutable(program)) {
                String what = "the program %s is not executable".formatted(each.path());
                findings.warning(each.at(), what, each.effect(), "chmod +x " + program);
            }
        }
        return findings.inReadingOrder();
    }

    /** The beginning of a file, one character for each byte. */
    private static String read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(READ_BYTES), StandardCharsets.ISO_8859_1);
        }
    }

    private static @Nullable Defect encoding(Path file, String text) {
        String name = Wrappers.quoted(file.toString());
        if (text.startsWith("\u00ff\u00fe") || text.startsWith("\u00fe\u00ff")) {
            return new Defect(
                    "the script %s is saved as UTF-16".formatted(file),
                    "Linux cannot run it",
                    "iconv -f UTF-16 -t UTF-8 %1$s >%1$s.utf8 && tr -d '\\r' <%1$s.utf8 >%1$s && rm %1$s.utf8"
                            .formatted(name),
                    true);
        }
        if (text.startsWith(UTF_8_MARK)) {
            return new Defect(
                    "the script %s begins with a byte order mark (BOM)".formatted(file),
                    "Linux does not recognize the first line after it",
                    "sed -i '1s/^\\xef\\xbb\\xbf//; s/\\r$//' " + name,
                    firstLine(text).endsWith("\r"));
        }
        String first = firstLine(text);
        // Perl accepts a carriage return behind its options.
        boolean harmless = first.indexOf('\0') >= 0 || first.matches("(?s)#!\\S*perl\\S* .*");
        if (first.endsWith("\r") && !harmless) {
            return new Defect(
                    "the script %s has Windows line ends (CRLF)".formatted(file),
                    "Linux treats the carriage return as part of each command",
                    "sed -i 's/\\r$//' " + name,
                    first.startsWith("#!"));
        }
        return null;
    }

    private @Nullable Defect interpreter(Path file, String text) {
        if (!text.startsWith("#!")) {
            return null;
        }
        String[] words = firstLine(text).substring(2).strip().split("[ \\t]+", -1);
        boolean searched = words.length == 2 && words[0].endsWith("/env") && isInstalled(words[0]);
        String program = searched ? words[1] : words[0];
        boolean found =
                (searched && !program.contains("/"))
                        ? program.startsWith("-")
                                || path().anyMatch(each -> isInstalled(each + "/" + program))
                        : isInstalled(program);
        return found
                ? null
                : new Defect(
                        "the interpreter %s of the script %s is not installed"
                                .formatted(program, file),
                        "the script's first line names it",
                        "install %s, or correct that line".formatted(program),
                        true);
    }

    /**
     * A program in a replicated directory may arrive with the first resync. A name that is not
     * plain ASCII is not checked, because its encoding is unknown.
     */
    private boolean isInstalled(String program) {
        return !program.matches("\\p{Graph}+")
                || config.directories().stream()
                        .anyMatch(each -> program.startsWith(each.directory() + "/"))
                || Files.isExecutable(directory.resolve(program));
    }

    private Stream<String> path() {
        String path = System.getenv().getOrDefault("PATH", "/bin:/usr/bin");
        User user = config.user();
        for (User.Variable variable : user == null ? List.<User.Variable>of() : user.variables()) {
            path = variable.name().equals("PATH") ? variable.value() : path;
        }
        return Stream.of(path.split(":", -1));
    }

    private static String firstLine(String text) {
        int end = text.indexOf('\n');
        return end < 0 ? text : text.substring(0, end);
    }
}
