package safekit.node.admin.imports;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.module.ModuleConfig;
import safekit.linux.concurrent.Poll;
import safekit.linux.process.RunningScript;
import safekit.linux.process.Script;
import safekit.linux.process.ScriptEnd;
import safekit.linux.process.ScriptOutput;
import safekit.linux.process.ScriptRunner;
import safekit.node.admin.platform.operation.Call;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;
import safekit.node.script.OrphanedScript;
import safekit.node.script.Scripts;

/**
 * The import of a template with its own script {@code import} (docs/manual/templates.md). An action
 * has no time limit, and each line of its output is a step. Not thread-safe.
 */
final class ImportScript implements ModuleImport {
    private static final String NAME = "import";

    /** An interrupted cutover needs this time to start the source again. */
    private static final Duration GRACE = Duration.ofMinutes(1);

    private static final Duration POLL = Duration.ofMillis(50);
    private static final long LONGEST_OUTPUT = 64 << 20;

    private final ModuleHome module;
    private final ModuleConfig config;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private String lastLine = "";

    ImportScript(ModuleHome module, ModuleConfig config) {
        this.module = module;
        this.config = config;
    }

    @Override
    public void copy(@Nullable String adoptedAddress, Call reporter)
            throws IOException, CommandFailed {
        if (adoptedAddress != null) {
            new ImportFile(module).writeAddressOfScript(adoptedAddress);
        }
        try {
            run("copy", reporter, reporter::isCancelled);
        } catch (IOException | CommandFailed failed) {
            try {
                run("discard", reporter, () -> false);
            } catch (IOException | CommandFailed left) {
                reporter.warn("Warning: the partial copy may remain: " + left.getMessage());
            }
            throw failed;
        }
    }

    @Override
    public void cutOver(Call reporter) throws IOException, CommandFailed {
        run("handover", reporter, reporter::isCancelled);
    }

    @Override
    public @Nullable String adoptedAddress() throws IOException {
        return new ImportFile(module).addressOfScript();
    }

    @Override
    public boolean isRetired() {
        return false;
    }

    /** The module's {@code start_prim} must fail unless the cutover has completed. */
    @Override
    public boolean allowsForcedStart() {
        return true;
    }

    /** First ends the script that a killed safeadmin has left running. */
    private void run(String action, Reporter reporter, BooleanSupplier cancelled)
            throws IOException, CommandFailed {
        lastLine = "";
        var orphan = new OrphanedScript(module.userVar().resolve("import.pid"));
        orphan.end();
        Path output = module.userVar().resolve("import-" + action + ".log");
        Files.deleteIfExists(output);
        Files.createFile(output);
        var script =
                new Script(
                        module.userBin().resolve(NAME),
                        List.of(action),
                        Scripts.resolvedEnvironment(module, config.user(), reporter::warn),
                        module.userBin(),
                        new ScriptOutput.ToFile(output, LONGEST_OUTPUT),
                        Duration.ZERO,
                        GRACE);
        var end = new CompletableFuture<ScriptEnd>();
        try (InputStream written = Files.newInputStream(output)) {
            RunningScript running = ScriptRunner.start(script, orphan::note, end::complete);
            while (!end.isDone()) {
                report(written.readAllBytes(), reporter);
                if (cancelled.getAsBoolean()) {
                    running.kill();
                }
                Poll.pause(POLL);
            }
            orphan.forget();
            report(written.readAllBytes(), reporter);
            endLine(reporter);
        }
        requireSuccess(action, end.join());
    }

    private void report(byte[] bytes, Reporter reporter) {
        for (byte each : bytes) {
            if (each == '\n' || each == '\r') {
                endLine(reporter);
            } else {
                line.write(each);
            }
        }
    }

    private void endLine(Reporter reporter) {
        String text = NodeTools.printable(line.toString(StandardCharsets.UTF_8));
        line.reset();
        if (!text.isBlank()) {
            lastLine = text.strip();
            reporter.step(text);
        }
    }

    private void requireSuccess(String action, ScriptEnd end) throws CommandFailed {
        String subject = "import %s of %s".formatted(action, module.name());
        switch (end) {
            case ScriptEnd.Exited(int code) -> {
                if (code != 0) {
                    throw new CommandFailed(Code.FAILED, subject + " failed")
                            .because(lastLine.isEmpty() ? "it ended with " + code : lastLine);
                }
            }
            case ScriptEnd.NotStarted(String reason) ->
                    throw new CommandFailed(Code.FAILED, subject + " cannot run").because(reason);
            case ScriptEnd.TimedOut _, ScriptEnd.Killed _ ->
                    throw new CommandFailed(Code.CANCELLED, subject + " was cancelled");
        }
    }
}
