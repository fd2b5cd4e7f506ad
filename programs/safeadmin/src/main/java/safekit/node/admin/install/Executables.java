package safekit.node.admin.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import safekit.core.config.Finding;
import safekit.core.config.Findings;
import safekit.core.config.Position;
import safekit.core.config.Spelling;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.Errd;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.config.module.checker.Checker;
import safekit.linux.file.FileTree;

/** Checks that the programs that a configuration names exist and are executable. */
final class Executables {
    private final Path scripts;
    private final List<String> names;
    private final Findings findings;

    private Executables(Path scripts, Findings findings) throws IOException {
        this.scripts = scripts;
        this.findings = findings;
        names =
                FileTree.files(scripts).stream()
                        .map(each -> scripts.relativize(each).toString())
                        .toList();
    }

    /**
     * Warns of programs that cannot run.
     *
     * @param scripts the directory to which their paths are relative
     */
    static List<Finding> check(String file, ModuleConfig config, Path scripts) throws IOException {
        var findings = new Findings(file);
        var executables = new Executables(scripts, findings);
        for (Checker checker : config.checkers()) {
            if (checker instanceof Checker.Custom custom) {
                executables.check(
                        custom.exec(),
                        custom.source().of("exec"),
                        "the resource %s would go down".formatted(custom.resource()));
            }
        }
        Errd errd = config.errd();
        if (errd != null) {
            errd.processes().stream()
                    .filter(MonitoredProcess::hasHandler)
                    .forEach(
                            process ->
                                    executables.check(
                                            process.action(),
                                            process.source().of("action"),
                                            "the module would be stopped and started instead"));
        }
        return findings.inReadingOrder();
    }

    private void check(String program, Position at, String why) {
        Path file = scripts.resolve(program);
        if (!Files.isRegularFile(file)) {
            findings.warning(
                    at,
                    "the program %s does not exist".formatted(program),
                    why,
                    Spelling.hint(program, names));
        } else if (!Files.isExecutable(file)) {
            findings.warning(
                    at,
                    "the program %s is not executable".formatted(program),
                    why,
                    "chmod +x " + file);
        }
    }
}
