package safekit.node.admin.platform.supervision;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.why.Ending;
import safekit.linux.file.DurableFile;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemFile;
import safekit.node.store.LogEntry;
import safekit.node.store.ModuleLog;

/** Finds in the logs of modules why they ended. */
public record Endings(Records records) {
    /** How the module last ended. The reason is empty while it runs. */
    public Ending of(String module) {
        ModuleLog.Transition last = records.transition(module, Long.MAX_VALUE);
        List<LogLine> chain = last.chain().stream().map(LogEntry::line).toList();
        boolean stopped =
                chain.stream()
                        .filter(line -> line.key() == Message.LOCAL_STATE.key())
                        .reduce((_, later) -> later)
                        .map(Message.LOCAL_STATE::firstValueIn)
                        .filter(state -> state.startsWith(ModuleState.STOP.name()))
                        .isPresent();
        return stopped ? Ending.of(chain) : new Ending(false, false, "");
    }

    /** Whether a shutdown has stopped the module, even if its log was deleted since. */
    public boolean wasShutDown(ModuleHome module) {
        return records.transition(module.name(), Long.MAX_VALUE).state() == 0
                ? Files.exists(shutdownMark(module))
                : of(module.name()).shutdown();
    }

    /**
     * Call this before the log is deleted. A shutdown leaves the {@link StartMark}, so without the
     * log it would look like a crash.
     */
    public void rememberShutdown(ModuleHome module) throws IOException {
        if (wasShutDown(module)) {
            DurableFile.write(shutdownMark(module), "");
        } else {
            Files.deleteIfExists(shutdownMark(module));
        }
    }

    private static Path shutdownMark(ModuleHome module) {
        return module.userVar().resolve("log.shutdown");
    }

    /**
     * A failure that gives the reason for the module's last stop.
     *
     * @param what happened to the module, such as {@code did not start}
     */
    public CommandFailed failure(ModuleHome home, String what) throws IOException {
        String module = home.name();
        var failure =
                new CommandFailed(Problem.Code.FAILED, "the module %s %s".formatted(module, what));
        var causes = ProblemFile.stopCauses(home).read();
        if (!causes.isEmpty()) {
            return failure.because(of(module).reason() + ".\n" + causes.getFirst().cause())
                    .advise("\n%s shows what to do next", "safekit status -m " + module);
        }
        return failure.because(of(module).reason())
                .advise("\n%s shows what led to that", "safekit why -m " + module);
    }
}
