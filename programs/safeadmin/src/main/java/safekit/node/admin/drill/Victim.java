package safekit.node.admin.drill;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.ha.drill.DrillPlan;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.linux.process.ProcessEntry;
import safekit.linux.process.ProcessTable;
import safekit.linux.process.Signals;
import safekit.node.errd.ApplicationProcesses;
import safekit.node.errd.ModuleServices;

/** The process or service that a drill kills, and its processes on this node. */
record Victim(MonitoredProcess monitored, List<ProcessEntry> processes) {
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(20);

    static Optional<Victim> of(ModuleConfig config) throws IOException {
        Optional<MonitoredProcess> monitored =
                DrillPlan.killable(config, ModuleServices.managed(config.user()));
        return monitored.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Victim(monitored.get(), ApplicationProcesses.of(monitored.get())));
    }

    /** A name that matches unrelated processes, such as java, could hit another application. */
    boolean isUnambiguous() {
        return ApplicationProcesses.isUnambiguous(monitored, processes);
    }

    /**
     * Returns when the processes are gone, so that they cannot be mistaken for their successors.
     */
    void kill() throws IOException {
        for (ProcessEntry process : processes) {
            boolean _ = Signals.send(process, Signals.KILL);
        }
        Deadline deadline = Deadline.after(EXIT_TIMEOUT);
        for (ProcessEntry process : processes) {
            if (!Poll.until(deadline.remaining(), POLL, () -> !lives(process))) {
                throw new IOException(
                        "process %d has not ended after SIGKILL".formatted(process.id()));
            }
        }
    }

    private static boolean lives(ProcessEntry process) throws IOException {
        ProcessEntry now = ProcessTable.byId(process.id());
        return now != null && !now.zombie() && now.startTicks() == process.startTicks();
    }
}
