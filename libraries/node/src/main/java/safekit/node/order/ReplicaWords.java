package safekit.node.order;

import java.util.List;
import java.util.Set;

/**
 * The requests of safeadmin about a module's replica. Each is answered with a {@code FeedStatus}.
 */
public final class ReplicaWords {
    public static final String FEED = "replica-feed";
    public static final String OFF = "replica-off";
    public static final String STATUS = "replica-status";

    /**
     * While the process with the given id lives, a stop waits until the other site has everything.
     * 0 cancels that.
     */
    public static final String FLUSH_AT_STOP = "replica-flush";

    public static final Set<String> VERBS = Set.of(FEED, OFF, STATUS, FLUSH_AT_STOP);

    private ReplicaWords() {}

    /**
     * Where to send the changes. Repeating it changes nothing.
     *
     * @param megabits the limit per second, or 0
     * @param keyId changes with the cluster key
     * @param replica the node that keeps the replica, whose key is used in both directions
     */
    public record Feed(
            String module,
            String address,
            int port,
            boolean compression,
            int megabits,
            int keyId,
            String replica) {
        public String[] words() {
            return new String[] {
                FEED,
                module,
                address,
                "" + port,
                "" + compression,
                "" + megabits,
                "" + keyId,
                replica
            };
        }

        public static Feed parse(List<String> words) {
            return new Feed(
                    words.get(1),
                    words.get(2),
                    Integer.parseInt(words.get(3)),
                    Boolean.parseBoolean(words.get(4)),
                    Integer.parseInt(words.get(5)),
                    Integer.parseInt(words.get(6)),
                    words.get(7));
        }
    }
}
