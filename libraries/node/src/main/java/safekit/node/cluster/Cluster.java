package safekit.node.cluster;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import safekit.core.config.cluster.ClusterConfig;

/**
 * An applied cluster configuration, as this node sees it. Immutable.
 *
 * @param config the content of cluster.xml
 * @param ownNode the name of this node in it
 * @param signature lowercase hex SHA-256 of configuration and key. Only nodes with the same
 *     signature communicate with each other
 * @param key 32 secret bytes
 * @param formerKey the previous key, which nodes that missed the change still use
 */
public record Cluster(
        ClusterConfig config, String ownNode, String signature, Key key, Key formerKey) {

    /** A cluster without a previous key. */
    public Cluster(ClusterConfig config, String ownNode, String signature, Key key) {
        this(config, ownNode, signature, key, new Key(null));
    }

    /** The key of the cluster. Without one, messages between the nodes are not encrypted. */
    public static final class Key {
        private final byte @Nullable [] bytes;

        Key(byte @Nullable [] bytes) {
            this.bytes = bytes == null ? null : bytes.clone();
        }

        /** A copy of the 32 bytes; null when there is no key. */
        public byte @Nullable [] bytes() {
            return bytes == null ? null : bytes.clone();
        }

        /** Hides the bytes, so that no log shows them. */
        @Override
        public String toString() {
            return bytes == null ? "no key" : "a key";
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key that && Arrays.equals(bytes, that.bytes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes);
        }
    }

    /**
     * This cluster with the names and addresses of the next configuration. The port is kept,
     * because the nodes have not applied that configuration yet.
     */
    public Cluster movedTo(ClusterConfig next, String nextOwnNode) {
        var withCurrentPort =
                new ClusterConfig(
                        config.port(),
                        next.pulse(),
                        next.mlostCount(),
                        next.slostCount(),
                        next.lans(),
                        next.source());
        return new Cluster(withCurrentPort, nextOwnNode, signature, key, formerKey);
    }

    /** The position of this node in the cluster. */
    public int ownIndex() {
        return config.nodes().indexOf(ownNode);
    }
}
