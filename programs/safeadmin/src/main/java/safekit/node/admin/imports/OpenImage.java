package safekit.node.admin.imports;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.module.replication.Image;
import safekit.core.imports.ImportSettings;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.linux.file.VolumeSpace;
import safekit.linux.process.RunningScript;
import safekit.linux.process.Script;
import safekit.linux.process.ScriptEnd;
import safekit.linux.process.ScriptOutput;
import safekit.linux.process.ScriptRunner;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;
import safekit.node.script.OrphanedScript;

/**
 * The image of a stopped module, mounted in a private mount namespace. The script {@code
 * keep-image} keeps that namespace, so the image is released however safeadmin ends.
 */
final class OpenImage {
    private static final Duration GRACE = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration IDLE_CPU = Duration.ofMillis(20);
    private static final long LONGEST_OUTPUT = 1 << 20;
    private static final String KEEPER = "import-image";
    private static final String COMMAND = "import";

    private final ModuleHome module;
    private final String directory;
    private final Reporter reporter;
    private final Child keeper;

    /** How a command has ended. The code is -1 if it was killed. */
    record Outcome(int code, String output) {
        void require(String failure) throws CommandFailed {
            if (code != 0) {
                String errors = NodeTools.lastLines(output);
                String end = code < 0 ? "it has not ended in time" : "exit code " + code;
                throw new CommandFailed(Code.FAILED, failure)
                        .because(errors.isEmpty() ? end : errors);
            }
        }
    }

    private record Child(RunningScript script, CompletableFuture<ScriptEnd> end, Path log) {
        String output() throws IOException {
            return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        }

        Outcome outcome() throws IOException {
            return switch (end.join()) {
                case ScriptEnd.Exited(int code) -> new Outcome(code, output());
                case ScriptEnd.NotStarted(String reason) -> new Outcome(-1, reason);
                case ScriptEnd.TimedOut _, ScriptEnd.Killed _ -> new Outcome(-1, output());
            };
        }

        Duration cpuTime() {
            return ProcessHandle.of(script.leader()).stream()
                    .flatMap(ProcessHandle::descendants)
                    .flatMap(each -> each.info().totalCpuDuration().stream())
                    .reduce(Duration.ZERO, Duration::plus);
        }

        void kill() {
            script.kill();
            var _ = end.join();
        }
    }

    private OpenImage(ModuleHome module, String directory, Reporter reporter, Child keeper) {
        this.module = module;
        this.directory = directory;
        this.reporter = reporter;
        this.keeper = keeper;
    }

    /** Creates the image if necessary. */
    static OpenImage open(
            ModuleHome module, Path scripts, ImportSettings settings, Reporter reporter)
            throws IOException, CommandFailed {
        endOrphans(module);
        List<String> command =
                List.of(
                        "unshare",
                        "--mount",
                        "--propagation",
                        "slave",
                        scripts.resolve("keep-image").toString(),
                        module.home().bin().toString(),
                        settings.directory(),
                        String.valueOf(Image.bytes(settings.size())),
                        lock(module),
                        String.valueOf(ProcessHandle.current().pid()));
        Child keeper = start(module, KEEPER, command);
        boolean isOpen = false;
        try {
            while (!keeper.output().endsWith("mounted\n")) {
                if (keeper.end().isDone()) {
                    throw new CommandFailed(Code.FAILED, "the image cannot be mounted")
                            .because(NodeTools.lastLines(keeper.outcome().output()));
                }
                pause(reporter);
            }
            isOpen = true;
        } finally {
            if (!isOpen) {
                keeper.kill();
            }
        }
        return new OpenImage(module, settings.directory(), reporter, keeper);
    }

    /** Ends what a killed safeadmin has left running, which would keep the image mounted. */
    static void endOrphans(ModuleHome module) throws IOException {
        orphan(module, COMMAND).end();
        orphan(module, KEEPER).end();
    }

    private static OrphanedScript orphan(ModuleHome module, String name) {
        return new OrphanedScript(module.userVar().resolve(name + ".pid"));
    }

    /** Each process in the namespace shares this lock, and the next mount waits for all of them. */
    private static String lock(ModuleHome module) {
        return "/run/safekit-import-%s.lock".formatted(module.name());
    }

    private static Child start(ModuleHome module, String name, List<String> command)
            throws IOException {
        Path log = module.userVar().resolve(name + "-output.log");
        Files.write(log, new byte[0]);
        var script =
                new Script(
                        Path.of("/usr/bin/env"),
                        command,
                        NodeTools.ENVIRONMENT,
                        Path.of("/"),
                        new ScriptOutput.ToFile(log, LONGEST_OUTPUT),
                        Duration.ZERO,
                        GRACE);
        var end = new CompletableFuture<ScriptEnd>();
        OrphanedScript orphan = orphan(module, name);
        RunningScript running =
                ScriptRunner.start(
                        script,
                        orphan::note,
                        how -> {
                            orphan.forget();
                            end.complete(how);
                        });
        return new Child(running, end, log);
    }

    private static void pause(Reporter reporter) throws CommandFailed {
        if (reporter.isCancelled()) {
            throw new CommandFailed(Code.CANCELLED, "the job was cancelled");
        }
        Poll.pause(POLL);
    }

    /**
     * Runs a command in the image's top directory.
     *
     * @param idleLimit kills it when it has used no CPU for so long; zero for no limit
     */
    Outcome run(List<String> command, Duration idleLimit) throws IOException, CommandFailed {
        var words = new ArrayList<>(List.of("nsenter", "--target", keeperId(), "--mount", "--"));
        words.addAll(List.of("flock", "--shared", lock(module), "env", "--chdir=" + directory));
        words.addAll(command);
        Child child = start(module, COMMAND, words);
        try {
            Deadline nextLook = Deadline.after(idleLimit);
            for (Duration used = Duration.ZERO; !child.end().isDone(); pause(reporter)) {
                if (!idleLimit.isZero() && nextLook.hasPassed()) {
                    Duration before = used;
                    used = child.cpuTime();
                    if (used.minus(before).abs().compareTo(IDLE_CPU) < 0) {
                        break;
                    }
                    nextLook = Deadline.after(idleLimit);
                }
            }
        } finally {
            child.kill();
        }
        return child.outcome();
    }

    void require(String failure, List<String> command) throws IOException, CommandFailed {
        run(command, Duration.ZERO).require(failure);
    }

    void sync() throws IOException, CommandFailed {
        require("the image cannot be synced", List.of("sync", "-f", "."));
    }

    /** The path by which safeadmin reaches a file in the image. */
    Path file(String name) throws IOException {
        return Path.of("/proc", keeperId(), "root", directory, name);
    }

    /** Writes files into its directory import, by their paths there. */
    void write(Map<String, String> notes) throws IOException {
        for (var note : notes.entrySet()) {
            Path file = file("import/" + note.getKey());
            Files.createDirectories(FileTree.parent(file));
            DurableFile.write(file, note.getValue());
        }
    }

    VolumeSpace space() throws IOException {
        return VolumeSpace.of(file(""));
    }

    private String keeperId() throws IOException {
        if (keeper.end().isDone()) {
            throw new IOException("the process that kept the image mounted has ended");
        }
        return String.valueOf(keeper.script().leader());
    }

    /** Unmounts it, and fails if something still uses it. Commands then run beside its file. */
    void unmount() throws IOException, CommandFailed {
        sync();
        require(
                "the image cannot be unmounted",
                List.of("env", "--chdir=/", "umount", "-n", directory));
    }

    /** Ends the namespace, with the mount if it is still there. */
    void release() {
        keeper.kill();
    }
}
