package safekit.node.module;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.failover.RuleSet;
import safekit.core.ha.recovery.Standby;
import safekit.core.protocol.wire.ResourcesCodec;

/**
 * Exchanges resources between the nodes of a mirror for {@code remote.} failover rules. Both nodes
 * have the same rules, so each knows what the other one needs. Confined to the event loop.
 */
final class PeerResources {
    private static final long RESEND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final RuleSet rules;
    private final Consumer<Map<String, String>> sender;
    private final Map<String, String> known = new TreeMap<>();
    private Map<String, String> sent = Map.of();
    private long sentAt;
    private long incarnation;

    PeerResources(RuleSet rules, Consumer<Map<String, String>> sender) {
        this.rules = rules;
        this.sender = sender;
    }

    /** Sends the resources that the peer's rules need: on each change, and once a second. */
    void publish(Resources mine, long nowNanos) {
        Map<String, String> asked = new TreeMap<>(sent);
        asked.replaceAll((_, _) -> Resources.UNKNOWN); // Resources that are gone have no value.
        asked.putAll(rules.askedOfPeer(mine));
        String standby = mine.local().get(Standby.RESOURCE);
        if (standby != null) {
            asked.put(Standby.RESOURCE, standby);
        }
        if (!asked.isEmpty() && (!asked.equals(sent) || nowNanos - sentAt >= RESEND_NANOS)) {
            sent = asked;
            sentAt = nowNanos;
            sender.accept(asked);
        }
    }

    /** Receives the peer's resources. A new incarnation discards those of the previous one. */
    void heard(ResourcesCodec.Told news) {
        if (news.incarnation() != incarnation) {
            incarnation = news.incarnation();
            known.clear();
        }
        known.putAll(news.resources());
    }

    /**
     * This node's resources together with those of the peer.
     *
     * @param peerKnown false when the peer is silent or stopped; then nothing is known of it
     */
    Resources with(Resources mine, boolean peerKnown) {
        if (!peerKnown) {
            known.clear();
        }
        return known.isEmpty() ? mine : mine.withRemote(known);
    }

    Standby standby() {
        return Standby.parse(known.getOrDefault(Standby.RESOURCE, ""));
    }
}
