package safekit.node.admin.monitoring;

import static java.lang.System.Logger.Level.DEBUG;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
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
     * A node that refuses the request is in neither part: the cluster may have no key.
     *
     * @param lost the nodes that have not answered
     */
    public record Answers(Map<String, Member> members, List<String> lost) {}

    /** Asks all nodes at once. */
    public Answers ask(Collection<String> nodes) {

        var asked = new TreeMap<String, TimedTasks.Running<Optional<Member>>>();
        for (String node : nodes) {
            asked.put(node, tasks.start(node, TIMEOUT, () -> ask(node)));
        }
        var members = new TreeMap<String, Member>();
        var lost = new ArrayList<String>();
        asked.forEach((node, answer) -> {
            try {
                answer.await().ifPresent(each -> members.put(node, each));
            } catch (IOException | TimeoutException e) {
                LOG.log(DEBUG, "cannot get the status of {0}: {1}", node, e);
                lost.add(node);
            }
        });
        return new Answers(members, lost);
    }

    private Optional<Member> ask(String node) throws IOException {
        try {
            return Optional.of(client.member(node, TIMEOUT));
        } catch (CommandFailed failed) {
            if (failed.problem().code() == Code.UNREACHABLE) {
                throw new IOException(failed.sentence(), failed);
            }
            LOG.log(DEBUG, "{0} refuses to give its status: {1}", node, failed.sentence());
            return Optional.empty();
        }
    }
}
