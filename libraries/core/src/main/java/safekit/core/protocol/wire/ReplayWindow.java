package safekit.core.protocol.wire;

import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;

/**
 * Refuses replayed messages, for one sender, kind and channel. Each message must have a greater
 * number than the last one, and a process of the sender is replaced only by one with a greater
 * incarnation. So incarnations must grow from process to process of a node, even if the node loses
 * its files. Not thread-safe.
 */
public final class ReplayWindow {
    private long incarnation;
    private long sequence;

    public ReplayWindow() {}

    /** Accepts the message or refuses it. Call this only for messages that were decrypted. */
    public void accept(Header header) throws Refused {
        int order = Long.compareUnsigned(header.incarnation(), incarnation);
        if (order < 0 || (order == 0 && header.sequence() <= sequence)) {
            throw new Refused(
                    Refusal.Reason.REPLAYED,
                    "message %d of incarnation %s of node %d comes after %d of %s"
                            .formatted(
                                    header.sequence(),
                                    Long.toUnsignedString(header.incarnation()),
                                    header.node(),
                                    sequence,
                                    Long.toUnsignedString(incarnation)));
        }
        incarnation = header.incarnation();
        sequence = header.sequence();
    }
}
