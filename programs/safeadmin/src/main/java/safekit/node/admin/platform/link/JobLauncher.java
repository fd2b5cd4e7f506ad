package safekit.node.admin.platform.link;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;

/**
 * Starts scheduled work as jobs, so that it appears in the command log and can be cancelled.
 * Thread-safe.
 */
public final class JobLauncher {
    private final NodeClient client;
    private final Map<String, Deadline> next = new ConcurrentHashMap<>();

    public JobLauncher(NodeClient client) {
        this.client = client;
    }

    /**
     * Does nothing while the same job runs, and for a pause after it.
     *
     * @param failed gets the reason
     */
    public void launch(Arguments<?> job, Duration pause, Consumer<String> failed) {
        String key = String.join(" ", job.words());
        Deadline before = next.get(key);
        if (before != null && !before.hasPassed()) {
            return;
        }
        next.put(key, Deadline.never());
        Threads.start(
                key,
                () -> {
                    try (NodeSession session = client.local(NodeClient.ROOT)) {
                        String _ =
                                session.call(
                                        NodeClient.request(
                                                job.with(Common.USER, "safekit:schedule")));
                    } catch (IOException | CommandFailed e) {
                        failed.accept(Objects.requireNonNullElse(e.getMessage(), e.toString()));
                    } finally {
                        next.put(key, Deadline.after(pause));
                    }
                });
    }
}
