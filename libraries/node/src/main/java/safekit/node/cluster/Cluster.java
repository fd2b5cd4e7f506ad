package safekit.node.cluster;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.protocol.wire.ClusterKey;

/**
 * An applied cluster configuration, as this node sees it. Immutable.
 *
 * @param config the content of cluster.xml
 * @param ownNode the name of this node in it
 * @param signature lowercase hex SHA-256 of configuration and key. Only nodes with the same
 *     signature communicate with each other
 * @param key what this node has of the cluster key
 * @param formerKey the previous key, which nodes that missed the change still use
 */
public record Cluster(
        ClusterConfig config, String ownNode, String signature, Key key, Key formerKey) {

    /** A cluster without a previous key. */
    public Cluster(ClusterConfig config, String ownNode, String signature, Key key) {
        this(config, ownNode, signature, key, new Key(null));
    }

    /**
     * The key of the cluster or, on a restricted node, two keys that are derived from it: the
     * node's own, and the one that all members have (docs/protocol/orders.md). Without a key,
     * messages between the nodes are not encrypted.
     */
    public static final class Key {
        private final byte @Nullable [] bytes;

        Key(byte @Nullable [] bytes) {
            this.bytes = bytes == null ? null : bytes.clone();
        }

        /** The cluster key, or a restricted node's own; null when there is no key. */
        public byte @Nullable [] bytes() {
            return bytes == null ? null : Arrays.copyOf(bytes, ClusterKey.SIZE);
        }

        /** What the files store. */
        byte @Nullable [] stored() {
            return bytes == null ? null : bytes.clone();
        }

        public boolean isRestricted() {
            return bytes != null && bytes.length > ClusterKey.SIZE;
        }

        /** What this node of the cluster gets. */
        Key of(String node, ClusterConfig config) {
            if (bytes == null || isRestricted() || !config.restricted().contains(node)) {
                return this;
            }
            return new Key(
                    ByteBuffer.allocate(2 * ClusterKey.SIZE)
                            .put(ClusterKey.of(bytes).derive("node " + node))
                            .put(ofMembers(true))
                            .array());
        }

        /** The key that every node has. */
        public byte @Nullable [] ofMembers(boolean hasRestrictedNodes) {
            if (bytes == null || !hasRestrictedNodes) {
                return bytes();
            }
            return isRestricted()
                    ? Arrays.copyOfRange(bytes, ClusterKey.SIZE, bytes.length)
                    : ClusterKey.of(bytes).derive("members");
        }

        /** The key between this node of the cluster and those with full access. */
        public byte @Nullable [] sharedWith(String node, ClusterConfig config) {
            return of(node, config).bytes();
        }

        /** The key with which to call another node. */
        public @Nullable ClusterKey toCall(String node, ClusterConfig config) {
            byte[] found =
                    isRestricted() && config.restricted().contains(node)
                            ? ofMembers(true)
                            : sharedWith(node, config);
            return found == null ? null : ClusterKey.of(found);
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

    /** Fails on a restricted node. The work completes "cannot". */
    public void requireFullAccess(String work) throws CommandFailed {
        if (key.isRestricted()) {
            throw new CommandFailed(
                            Code.FORBIDDEN,
                            "%s is a restricted node, which cannot %s".formatted(ownNode, work))
                    .advise(
                            "run the command on "
                                    + String.join(" or ", trustedNodes())
                                    + ". If they are lost for good, first run %s here",
                            "safekit cluster trust %s --force".formatted(ownNode));
        }
    }

    /** The nodes that have the cluster key. */
    public List<String> trustedNodes() {
        return config.nodes().stream().filter(node -> !config.restricted().contains(node)).toList();
    }

    /** The position of this node in the cluster. */
    public int ownIndex() {
        return config.nodes().indexOf(ownNode);
    }
}
