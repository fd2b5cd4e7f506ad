package safekit.node.heartbeat;

import safekit.core.ha.mirror.Heartbeat;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.wire.ResourcesCodec;
import safekit.core.protocol.wire.RivalKey;

/**
 * Receives what {@link Heartbeats} hears from the peer and finds out about the networks, on the
 * receiving thread. Its methods must return at once.
 */
public interface Listener {
    /** A heartbeat arrived on the network with this ident. */
    void heard(String ident, Heartbeat heartbeat);

    /** The peer sent the values of resources that this node's failover rules ask for. */
    default void resourcesReceived(ResourcesCodec.Told news) {}

    /** A datagram was refused. Only the first one for each reason is reported; all are counted. */
    void refused(String ident, Refusal refusal);

    /**
     * A heartbeat with the peer's address and port was refused. So the peer lives, though nothing
     * that it says can be believed. This is reported again while such heartbeats arrive.
     */
    default void notUnderstood(Refusal refusal) {}

    /**
     * A heartbeat of this incarnation of the peer shows that both nodes can derive this rival key.
     */
    default void sharesRivalKey(long incarnation, RivalKey key) {}

    /** The key for the status that rivals send each other. The sending thread asks too. */
    default RivalKey rivalKey() {
        return new RivalKey.None();
    }

    /** A peer that does not understand this node says that it serves. */
    default void rival(Heartbeat heartbeat) {}

    /** The local address of this heartbeat is gone, or there again. Also reported at the start. */
    void localAddress(String ident, boolean present);
}
