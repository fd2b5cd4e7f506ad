package safekit.node.admin.monitoring;

import static java.lang.System.Logger.Level.DEBUG;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import safekit.core.diagnostics.status.Member;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.operation.TimedTasks;

/**
 * Asks other nodes to check their modules now. Their tables can be several seconds old, which is
 * too old for "All is well". Thread-safe.
 */
public final class CurrentMembers {
    private static final System.Logger LOG = System.getLogger(CurrentMembers.class.getName());

    /** Longer than a node waits for its own module processes. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final NodeClient client;
    private final TimedTasks tasks = new TimedTasks();

    public CurrentMembers(NodeClient client) {
        this.client = client;
    }

    /**
     * Asks all nodes at once. A node that cannot be asked is left out: it may be of an earlier
     * version, or the cluster may have no key.
     */
    public Map<String, Member> ask(Collection<String> nodes) {

        var asked = new TreeMap<String, TimedTasks.Running<Member>>();
        for (String node : nodes) {
            asked.put(node, tasks.start(node, TIMEOUT, () -> client.member(node, TIMEOUT)));
        }
        var members = new TreeMap<String, Member>();
        asked.forEach((node, answer) -> {
            try {
                members.put(node, answer.await());
            } catch (IOException | TimeoutException e) {
                LOG.log(DEBUG, "cannot get the status of {0}: {1}", node, e);
            }
        });
        return members;
    }
}
