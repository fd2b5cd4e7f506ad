package safekit.node.admin.platform.module;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.linux.file.FileTree;
import safekit.linux.file.PinnedPath;
import safekit.linux.process.Program;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;
import safekit.node.script.Scripts;

/**
 * Runs SAFEBIN/changes, which records what init and a module's scripts change in an application.
 */
public record ChangeRecord(ModuleHome module) {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Call this before a change that only a failed init undoes. */
    public void addLasting(Path file, String text) throws IOException, CommandFailed {
        String _ =
                run(script("add").arguments(List.of("--lasting", "--file", file.toString(), text)));
    }

    /** Call this before a change that a release undoes too. */
    public void add(Path file, String text) throws IOException, CommandFailed {
        String _ = run(script("add").arguments(List.of("--file", file.toString(), text)));
    }

    /** Call this before a link in one of root's directories is replaced. */
    public void addLink(Path link, String text) throws IOException, CommandFailed {
        String target = Files.readSymbolicLink(link).toString();
        String _ =
                run(
                        script("add")
                                .arguments(
                                        List.of(
                                                text,
                                                "ln",
                                                "-sfT",
                                                "--",
                                                target,
                                                link.toString())));
    }

    /** Creates a directory and its parents. A rollback removes those that are still empty. */
    public void createDirectories(Path directory) throws IOException, CommandFailed {
        if (Files.notExists(directory)) {
            createDirectories(FileTree.parent(directory));
            try (PinnedPath parent = PinnedPath.open(FileTree.parent(directory))) {
                Path name = directory.getName(directory.getNameCount() - 1);
                List<String> undo =
                        List.of(
                                "the new directory " + directory,
                                "sh",
                                "-c",
                                "cd -P \"$0\" && [ \"$(env pwd -P)\" = \"$0\" ] && rmdir \"./$1\" || true",
                                parent.realPath().toString(),
                                name.toString());
                String _ = run(script("add").arguments(undo));
                parent.resolveOrCreate(name, 0777).close();
            }
        }
    }

    /** Call this when init has made its last change. */
    public void finish() throws IOException, CommandFailed {
        String _ = run(script("finish"));
    }

    /**
     * The part that all nodes need; empty if this node does not have it. It can contain passwords.
     */
    public String pack() throws IOException, CommandFailed {
        return exists() ? run(script("pack")) : "";
    }

    public void unpack(String packed) throws IOException, CommandFailed {
        String _ = run(script("unpack").input(packed));
    }

    /**
     * Undoes the changes of a module that could not be created. A failure is only reported, because
     * the module must still be removed.
     *
     * @param values the template's parameters
     */
    public void rollBack(Map<String, String> values, Reporter reporter) {
        report(
                script("rollback").environment(values).directory(module.current().resolve("bin")),
                reporter);
    }

    /** Undoes the changes of a module that was only temporary. */
    public void rollBack() throws IOException, CommandFailed {
        if (exists()) {
            String _ = run(script("rollback"));
        }
    }

    /** Lists the changes that remain, and saves each original beside its file. */
    public void abandon(Reporter reporter) {
        report(script("abandon"), reporter);
    }

    public void delete() throws IOException {
        FileTree.delete(directory());
    }

    private void report(Program script, Reporter reporter) {
        try {
            if (exists()) {
                run(script).lines().forEach(reporter::warn);
            }
        } catch (IOException | CommandFailed failed) {
            reporter.warn("Warning: check the application's settings. " + failed.getMessage());
        }
    }

    private boolean exists() {
        return Files.exists(directory());
    }

    private Path directory() {
        return module.userVar().resolve("changes");
    }

    private Program script(String action) {
        return Program.of(module.home().bin().resolve("changes").toString(), action)
                .environment(Scripts.environment(module, null));
    }

    private static String run(Program script) throws IOException, CommandFailed {
        Program.Result result = script.run(TIMEOUT);
        if (!result.succeeded()) {
            throw new CommandFailed(Code.FAILED, "the record of changes cannot be processed")
                    .because((result.output() + result.errors()).strip());
        }
        return result.output();
    }
}
