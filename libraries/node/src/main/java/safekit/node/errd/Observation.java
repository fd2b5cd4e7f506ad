package safekit.node.errd;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.ha.checker.RestartGrace.Presence;
import safekit.linux.clock.BootId;
import safekit.linux.process.ProcessEntry;
import safekit.linux.process.ProcessIdentity;
import safekit.linux.process.ProcessTable;
import safekit.linux.process.Program;

/**
 * The result of one check of a monitored element.
 *
 * @param running the number of processes; for a service, 1 or 0
 * @param targets what must be watched to notice a failure before the next poll
 * @param starting whether it counts as running although systemd is still starting it
 */
record Observation(int running, Presence presence, Subscription.Targets targets, boolean starting) {
    private static final int MAX_WATCHED_PROCESSES = 256;
    private static final Duration PID_FILE_TIMEOUT = Duration.ofSeconds(2);

    static Observation of(ResolvedService service, boolean systemdFirst) {
        Presence presence =
                systemdFirst
                        ? service.presence(SystemdUnit::presenceWithRestarts)
                        : service.presence();
        List<String> units = service.requiredUnits().stream().map(SystemdUnit::id).toList();
        return new Observation(
                presence == Presence.RUNNING ? 1 : 0,
                presence,
                new Subscription.Targets(List.of(), units),
                service.requiredUnits().stream().anyMatch(SystemdUnit::isStarting));
    }

    /**
     * Too few processes can be left only after one of the {@code atleast} oldest has exited. So
     * workers that come and go need not be watched, and cause no checks.
     *
     * @param matching also counts the {@link LookAlikes}, as {@code atmax} does
     */
    static Observation of(MonitoredProcess process, List<ProcessEntry> found, int matching)
            throws IOException {
        long boot = BootId.read();
        List<ProcessIdentity> oldest =
                found.stream()
                        .sorted(Comparator.comparingLong(ProcessEntry::startTicks))
                        .limit(Math.min(process.required(), MAX_WATCHED_PROCESSES))
                        .map(each -> new ProcessIdentity(each.id(), each.startTicks(), boot))
                        .toList();
        Presence presence = Presence.RUNNING;
        if (found.size() < process.required()) {
            presence = isStale(process.pidFile()) ? Presence.CRASHED : Presence.MISSING;
        }
        return new Observation(
                presence == Presence.RUNNING ? matching : found.size(),
                presence,
                new Subscription.Targets(oldest, List.of()),
                false);
    }

    /**
     * Whether the PID file names a process that has ended. A child reads it, because it may be on
     * this process's own FUSE mount: a process that is killed while it waits for itself never ends.
     */
    private static boolean isStale(String pidFile) throws IOException {
        if (pidFile.isEmpty()) {
            return false;
        }
        Program.Result head = Program.of("head", "-c", "32", pidFile).run(PID_FILE_TIMEOUT);
        String pid = head.succeeded() ? head.output().lines().findFirst().orElse("").strip() : "";
        if (!pid.matches("[1-9][0-9]{0,8}")) {
            return false;
        }
        ProcessEntry owner = ProcessTable.byId(Long.parseLong(pid));
        return owner == null || owner.zombie();
    }
}
