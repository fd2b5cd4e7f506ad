package safekit.core.protocol.bytes;

import safekit.core.protocol.bytes.Refusal.Reason;

/**
 * All texts that report that another node has a different key, cluster configuration, module or
 * version. The decoders throw the refusals in the first half; the second half turns a refusal into
 * a message with advice.
 *
 * <p>Tests and the manual (messages.md, troubleshooting.md) quote these texts. The one related text
 * that is not here is {@code Message.TLS_HANDSHAKE_FAILED}, which scripts may look for.
 */
public final class Mismatch {
    /** Why a node whose messages are rejected is not a member of the cluster. */
    public static final String OTHER_CLUSTER = "it has another cluster configuration or key";

    /** Why a node whose messages are older than earlier ones is not a member of the cluster. */
    public static final String REPLAYED =
            "its heartbeats are rejected as replays, probably because it was reinstalled or restored"
                    + " with a clock that is behind its earlier one. Run safekit -H \"*\" -G once"
                    + " all clocks are correct";

    private Mismatch() {}

    // ---- what a decoder found

    /** Only one of the two nodes has a key: the sender if the message is encrypted. */
    public static Refused keyOnOneNodeOnly(boolean encrypted) {
        return new Refused(
                Reason.WRONG_KEY,
                encrypted
                        ? "it is encrypted, but this node has no key"
                        : "it is not encrypted, but this node has a key");
    }

    public static Refused otherKey(int theirKeyId, String ourKey) {
        return new Refused(
                Reason.WRONG_KEY,
                "it is encrypted with another key, %08x; this node has the %s"
                        .formatted(theirKeyId, ourKey));
    }

    public static Refused authenticationFailed() {
        return new Refused(Reason.WRONG_KEY, "authentication failed: wrong key or altered data");
    }

    public static Refused otherStreamProtection(int node, String theirs, String ours) {
        return new Refused(
                Reason.WRONG_KEY,
                "node %d protects the stream by %s, this node by %s".formatted(node, theirs, ours));
    }

    /** This node lacks the key for a rival's status, which is derived when two nodes pair. */
    public static Refused noRivalKey() {
        return new Refused(
                Reason.WRONG_KEY, "it comes from a rival, but this node was never paired");
    }

    public static Refused otherClusterKey() {
        return new Refused(Reason.WRONG_KEY, "it has another key of the cluster");
    }

    public static Refused otherCluster(int node, long theirSignature, long ourSignature) {
        return new Refused(
                Reason.FOREIGN_CLUSTER,
                "node %d has another cluster configuration or key (signature %016x, here %016x)"
                        .formatted(node, theirSignature, ourSignature));
    }

    public static Refused otherModule(int theirId, long theirName, int ourId, long ourName) {
        return new Refused(
                Reason.FOREIGN_MODULE,
                "it is for module number %d (name %016x), here is number %d (name %016x)"
                        .formatted(theirId, theirName, ourId, ourName));
    }

    public static Refused protocolTooOld(int theirVersion, int ourOldest) {
        return new Refused(
                Reason.TOO_OLD,
                "it speaks version %d, the oldest understood here is %d: upgrade that node"
                        .formatted(theirVersion, ourOldest));
    }

    public static Refused protocolTooNew(int theirVersion, int theirOldest, int ourVersion) {
        return new Refused(
                Reason.TOO_NEW,
                "it speaks version %d and understands %d at the oldest, here is %d: upgrade this node"
                        .formatted(theirVersion, theirOldest, ourVersion));
    }

    public static Refused safeadminTooOld() {
        return new Refused(Reason.TOO_OLD, "its version of SafeKit is too old: upgrade that node");
    }

    public static Refused safeadminTooNew() {
        return new Refused(Reason.TOO_NEW, "its version of SafeKit is newer: upgrade this node");
    }

    // ---- what the administrator reads

    /** For the replication stream and the heartbeat trace: adds advice if the keys differ. */
    public static String withKeyAdvice(Refusal refusal) {
        return refusal.reason() == Reason.WRONG_KEY
                ? "the keys of the two nodes differ: "
                        + refusal.sentence()
                        + ". Install one key on both nodes (safekit module genkey or delkey, then"
                        + " safekit config; or safekit cluster config with the other node's cluster.zip)"
                : refusal.sentence();
    }

    /** For the log of a farm module that refuses the messages of a node. */
    public static String ofFarmMember(String node, Refusal refusal) {
        return "%s is reachable, but is not a member of the farm: %s"
                .formatted(node, withKeyAdvice(refusal));
    }

    /**
     * For the log of a mirror module that refuses its peer's heartbeats: one line that ends with a
     * command.
     *
     * @param modules the directory of the installed modules, the same on all nodes
     * @param clusterZip the exported cluster configuration, at the same path on all nodes
     */
    public static String ofMirrorPeer(
            String node, Refusal refusal, String module, String modules, String clusterZip) {
        String pattern =
                switch (refusal.reason()) {
                    case WRONG_KEY ->
                            "%1$s is reachable, but it has another key for the module %3$s (%2$s)."
                                    + " Copy %4$s/%3$s/conf/modulekey.dat from the active node"
                                    + " to the other one (where there is none, run on the other one:"
                                    + " safekit module delkey -m %3$s), then run there:"
                                    + " safekit config -m %3$s";
                    case FOREIGN_CLUSTER ->
                            "%1$s is reachable, but it has another configuration or key of the cluster"
                                    + " (%2$s). Copy %5$s from the active node to the other one,"
                                    + " then run there: safekit cluster config %5$s";
                    case FOREIGN_MODULE ->
                            "%1$s is reachable, but it has another module at the ports of %3$s (%2$s)."
                                    + " Compare the ids with: safekit cluster state;"
                                    + " then run on the inactive node:"
                                    + " safekit stop -m %3$s, then: safekit config -m %3$s";
                    default ->
                            "%1$s is reachable, but it has another version of SafeKit (%2$s)."
                                    + " Compare on both nodes: safekit level";
                };
        return pattern.formatted(node, refusal.sentence(), module, modules, clusterZip);
    }

    /** Why safeadmin does not count a node as a member of the cluster. */
    public static String ofClusterMember(Refusal refusal) {
        return switch (refusal.reason()) {
            case FOREIGN_CLUSTER, WRONG_KEY -> OTHER_CLUSTER;
            case REPLAYED -> REPLAYED;
            default -> refusal.sentence();
        };
    }

    /** Why {@code safekit -H} cannot run a command on a node. */
    public static String ofRemoteCommand(String node, Refusal refusal, String clusterZip) {
        return refusal.reason() == Reason.WRONG_KEY
                ? ("%1$s has another key of the cluster: copy %2$s from the node with the right key to"
                                + " the other one, then run there: safekit cluster config %2$s")
                        .formatted(node, clusterZip)
                : node + ": " + refusal.sentence();
    }
}
