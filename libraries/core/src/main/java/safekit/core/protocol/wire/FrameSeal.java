package safekit.core.protocol.wire;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import safekit.core.base.Check;
import safekit.core.protocol.bytes.Refused;

/**
 * Encrypts or decrypts the frames in one direction of a stream. Both sides count the frames, so one
 * that is missing, replayed or reordered cannot be decrypted. The key depends on random numbers in
 * both handshakes, so a recorded stream cannot be replayed. Not thread-safe.
 */
public final class FrameSeal {
    /** The seal of a stream that is not encrypted. */
    public static final FrameSeal NONE = new FrameSeal(null, null);

    private final @Nullable ClusterKey key;
    private final @Nullable Scope scope;
    private @Nullable Sealer sealer;
    private long frame;

    private FrameSeal(@Nullable ClusterKey key, @Nullable Scope scope) {
        this.key = key;
        this.scope = scope;
    }

    /**
     * Makes the seal for the frames that the sender of this handshake writes.
     *
     * @param salt the initiator's nonce
     * @param answerSalt the responder's nonce
     */
    public static FrameSeal of(ClusterKey key, Header handshake, long salt, long answerSalt) {
        return new FrameSeal(key, Scope.ofFrames(handshake, salt, answerSalt, 0));
    }

    /**
     * Encrypts the bytes from {@code from} to {@code to} in place and appends the tag. The buffer
     * must have an array.
     */
    void seal(ByteBuffer out, int start, int from, int to) {
        int base = out.arrayOffset();
        current().sealInPlace(frame++, out.array(), base + start, base + from, base + to);
    }

    /**
     * Decrypts the bytes from {@code from} to {@code to} in place; the tag is among them. The
     * buffer must have an array.
     */
    void open(ByteBuffer in, int start, int from, int to) throws Refused {
        int base = in.arrayOffset();
        current().openInPlace(frame++, in.array(), base + start, base + from, base + to);
    }

    private Sealer current() {
        if (key == null || scope == null) {
            throw new Check.BrokenInvariant("a stream without a key seals nothing");
        }
        Sealer now = sealer;
        if (now == null || !now.covers(frame)) {
            now = new Sealer(key, scope.inEpoch(frame >>> 32));
            sealer = now;
        }
        return now;
    }
}
