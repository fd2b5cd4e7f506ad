package safekit.core.ha.mirror;

import safekit.core.ha.generation.GenerationComparison.Source;
import safekit.core.ha.generation.Standing;

/**
 * This node's current query to its peer, and its answers to the peer's queries. A decision relies
 * only on the answer to a query that was sent for it, or on silence since then
 * (docs/generations.md, rule R0b).
 */
final class Queries extends Component {
    private long nonce;
    private long startedAt;

    /** Until then the peer may act on an answer, so this node decides nothing from silence. */
    private long reservedUntil;

    /** Until then a {@code prim} on the peer takes precedence over an automatic start here. */
    private long reservedForPrimUntil;

    Queries(Node node) {
        super(node);
    }

    long nonce() {
        return nonce;
    }

    long startedAt() {
        return startedAt;
    }

    /** Starts a new query. Answers to earlier ones no longer count, nor does earlier silence. */
    void startNew() {
        nonce = node.ids.nextRandom();
        startedAt = now();
    }

    /** Sends the current query, for the first time or again. */
    void send() {
        node.messenger.send(HeartbeatMessageType.ASK, nonce, 0);
    }

    boolean hasTimedOut() {
        return since(startedAt) >= timeout();
    }

    /** Whether this message repeats the nonce of the current query. */
    boolean matches(Heartbeat reply) {
        return reply.nonce() == nonce;
    }

    boolean isAnsweredBy(Heartbeat answer) {
        return answer.toIncarnation() == node.ids.incarnation() && matches(answer);
    }

    // ---- the peer's queries

    void answer(Heartbeat query) {
        reserveFor(timeout());
        node.phase().beforeAnswering(query);
        boolean passive = !node.isServing() && !node.isIn(Phase.PROMOTING);
        if (passive
                && generation().standing() == Standing.SOLE
                && (node.localCopy.compareWith(query).source() == Source.PEER
                        || NoDataRules.yieldsSole(settings()))) {
            because("the peer will be the source: says so durably before it answers");
            node.localCopy.markStale();
        }
        node.messenger.reply(query, HeartbeatMessageType.ANSWER);
    }

    void reserveFor(long nanos) {
        reservedUntil = now() + nanos;
    }

    boolean isReserved() {
        return now() < reservedUntil;
    }

    void reserveForPrim() {
        reservedForPrimUntil = now() + timeout();
    }

    boolean isReservedForPrim() {
        return now() < reservedForPrimUntil;
    }
}
