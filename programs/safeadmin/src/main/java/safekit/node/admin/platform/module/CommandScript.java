package safekit.node.admin.platform.module;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.User;
import safekit.linux.concurrent.Poll;
import safekit.linux.file.SpaceReserve;
import safekit.linux.process.RunningScript;
import safekit.linux.process.Script;
import safekit.linux.process.ScriptEnd;
import safekit.linux.process.ScriptOutput;
import safekit.linux.process.ScriptRunner;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;
import safekit.node.script.Scripts;
import safekit.node.script.Userlogs;

/**
 * Runs a script that belongs to a command: config, postconfig, confcheck, deconfig, state or level.
 * Its output goes to the caller. A missing script is skipped. The script and its process group are
 * killed when the operation is cancelled, and after ten minutes.
 */
public final class CommandScript {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration GRACE = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final long LONGEST_OUTPUT = 16 << 20;

    /** Exit codes as a shell gives them, for a script that was killed or cannot be executed. */
    private static final int ENDED = 137;

    private static final int NOT_STARTED = 126;

    private CommandScript() {}

    /**
     * Runs the script of this name in the directory. Returns its exit code, or 0 when there is no
     * script or no {@code <user>}.
     *
     * @param config gives the variables of {@code <user>}; null when it cannot be read yet
     */
    public static int run(
            ModuleHome module,
            Path directory,
            String name,
            @Nullable ModuleConfig config,
            List<String> arguments,
            Reporter reporter)
            throws IOException {
        Path executable = Scripts.find(directory, name);
        User user = config == null ? null : config.user();
        if (executable == null || (config != null && user == null)) {
            return 0;
        }
        Path var = module.home().var();
        Path output = SpaceReserve.create(var, () -> Files.createTempFile(var, name, ".out"));
        try {
            var script =
                    new Script(
                            executable,
                            arguments,
                            Scripts.resolvedEnvironment(module, user, reporter::warn),
                            directory,
                            new ScriptOutput.ToFile(output, LONGEST_OUTPUT),
                            TIMEOUT,
                            GRACE);
            int code = code(name, end(script, output, reporter), reporter);
            if (code != 0 && config != null) {
                for (ScriptFormats.Defect defect :
                        new ScriptFormats(directory, config).of(executable)) {
                    reporter.warn(
                            "Error: %s\n    hint: %s".formatted(defect.what(), defect.remedy()));
                }
            }
            return code;
        } finally {
            new Userlogs(module).deleteOrAdopt(output);
        }
    }

    /**
     * Passes the output on as it comes, until the script has ended. Kills the script when the
     * operation is cancelled.
     */
    private static ScriptEnd end(Script script, Path output, Reporter reporter) throws IOException {
        var end = new CompletableFuture<ScriptEnd>();
        try (InputStream written = Files.newInputStream(output)) {
            RunningScript running = ScriptRunner.start(script, _ -> {}, end::complete);
            while (!end.isDone()) {
                reporter.scriptOutput(written.readAllBytes());
                if (reporter.isCancelled()) {
                    running.kill();
                }
                Poll.pause(POLL);
            }
            reporter.scriptOutput(written.readAllBytes());
        }
        return end.join();
    }

    private static int code(String name, ScriptEnd end, Reporter reporter) {
        return switch (end) {
            case ScriptEnd.Exited(int code) -> code;
            case ScriptEnd.TimedOut _ -> {
                reporter.warn(
                        "the script %s was killed: it took longer than %d s"
                                .formatted(name, TIMEOUT.toSeconds()));
                yield ENDED;
            }
            case ScriptEnd.Killed _ -> ENDED;
            case ScriptEnd.NotStarted(String reason) -> {
                reporter.warn("the script %s does not start: %s".formatted(name, reason));
                yield NOT_STARTED;
            }
        };
    }
}
