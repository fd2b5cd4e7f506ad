package safekit.linux.process;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import safekit.linux.concurrent.Poll;

/** Ends a command that has no process group of its own. */
public final class Termination {
    private static final Duration POLL = Duration.ofMillis(20);

    private Termination() {}

    /**
     * Sends SIGTERM to the process and its descendants, and SIGKILL to those that outlast the grace
     * period.
     */
    public static void withDescendants(long pid, Duration grace) {
        List<ProcessHandle> all =
                ProcessHandle.of(pid).stream().flatMap(Termination::tree).toList();
        all.forEach(ProcessHandle::destroy);
        Poll.until(grace, POLL, () -> all.stream().noneMatch(ProcessHandle::isAlive));
        all.stream()
                .filter(ProcessHandle::isAlive)
                .flatMap(Termination::tree)
                .toList()
                .forEach(ProcessHandle::destroyForcibly);
    }

    private static Stream<ProcessHandle> tree(ProcessHandle root) {
        return Stream.concat(Stream.of(root), root.descendants());
    }
}
