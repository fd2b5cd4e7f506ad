package safekit.node.errd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import safekit.linux.concurrent.Poll;
import safekit.linux.process.ControlGroup;

/**
 * The processes of an isolated drill. The node sees them with the names and paths of the real
 * application, so its monitoring and its scripts must not mistake them for that.
 */
public final class SandboxProcesses {
    public static final String UNIT = "safekit-sandbox.service";

    private static final ControlGroup SERVICE = new ControlGroup("/system.slice/" + UNIT);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration POLL = Duration.ofMillis(10);

    /** Whether a process has outlasted the wait, which must not delay every further script. */
    private static volatile boolean stuck;

    private SandboxProcesses() {}

    /** Always false inside the sandbox, which has its own cgroup namespace. */
    public static boolean contains(long pid) {
        ControlGroup group = ControlGroup.of(pid);
        return group != null && group.isWithin(SERVICE);
    }

    /**
     * Kills the drill, if there is one. It does not ask systemd, and waits for at most a second.
     */
    public static void kill() {
        try {
            stuck =
                    !Poll.until(
                            stuck ? Duration.ZERO : KILL_TIMEOUT,
                            POLL,
                            () -> !Files.exists(SERVICE.directory()) || !killOnce());
        } catch (IOException e) {
            System.getLogger(SandboxProcesses.class.getName())
                    .log(System.Logger.Level.WARNING, "{0} cannot be killed: {1}", UNIT, e);
        }
    }

    /**
     * Returns whether a process was left. The main process is first, so that it reports no failure.
     */
    private static boolean killOnce() throws IOException {
        List<Long> pids =
                ControlGroup.members().entrySet().stream()
                        .filter(each -> each.getKey().isWithin(SERVICE))
                        .sorted(Comparator.comparing(each -> each.getKey().path()))
                        .flatMap(each -> each.getValue().stream())
                        // A dying process leaves its namespace before the slow removal of the
                        // mounts.
                        .filter(pid -> Files.exists(Path.of("/proc/" + pid + "/ns/mnt")))
                        .toList();
        pids.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
        return !pids.isEmpty();
    }
}
