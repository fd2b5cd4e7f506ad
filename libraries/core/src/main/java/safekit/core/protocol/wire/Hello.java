package safekit.core.protocol.wire;

import java.nio.ByteBuffer;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.bytes.Mismatch;
import safekit.core.protocol.bytes.Reader;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.bytes.Writer;

/**
 * The handshake that each side of a stream sends first (docs/protocol/stream.md). The initiator
 * sends its own before the responder does. Version, node, incarnation and data id are in the
 * header.
 *
 * @param nonce a new random number of this side
 * @param answers in an answer the caller's nonce, which proves that the answer is new; 0 in a call
 * @param protection how this side wants frames to be protected; both sides must want the same
 * @param share the X25519 public key of this side for this connection; empty without a key
 * @param frameMax the largest frame that this side accepts, in bytes
 * @param window how many operations may be in flight without an acknowledgement
 * @param extentSize the size of an extent in this side's logs, in bytes
 * @param lane which connection of the stream this is; an answer repeats the caller's
 * @param abilities one bit for each feature beyond version 1 that this side supports
 */
public record Hello(
        long nonce,
        long answers,
        Protection protection,
        Bytes share,
        int frameMax,
        int window,
        int extentSize,
        Lane lane,
        long abilities) {

    /** The ability to send and receive {@link FrameType#COMPRESSED} frames. */
    public static final long COMPRESSION = 1;

    /** The ability to receive {@link FrameType#REPLICA} frames. */
    public static final long REPLICA = 2;

    /** The ability to complete a sync before the changes that follow it. */
    public static final long ORDERED_SYNCS = 4;

    /** The ability to receive compressed frames without wanting compression. */
    public static final long ZEROS = 8;

    /** The ability to take the result of a sync for an acknowledgement. */
    public static final long SYNC_CONFIRMS = 16;

    /** The length of a public key in bytes. */
    public static final int SHARE = 32;

    private static final int FRAME_MIN = 64 << 10;

    /** A handshake that arrived, with its header. */
    public record Received(Header header, Hello hello) {}

    /** Writes the content of a handshake frame. */
    public static void write(ByteBuffer out, Header header, Hello hello, Seals seals) {
        Envelope.write(out, header, hello::fields, seals);
    }

    private void fields(Writer out) {
        out.u64(nonce).u64(answers).code(protection).bytes16(share.toArray(), SHARE);
        out.i32(frameMax).i32(window).i32(extentSize);
        lane.write(out);
        out.u64(abilities);
    }

    /**
     * Reads the content of a handshake frame. If the two sides are incompatible, it refuses the
     * handshake with an explanation for both.
     */
    public static Received open(ByteBuffer payload, Identity me, Protection wanted, Seals seals)
            throws Refused {
        Envelope message = Envelope.open(payload, me, Kind.STREAM, seals);
        Reader in = message.body();
        var hello =
                new Hello(
                        in.u64("nonce"),
                        in.u64("nonce answered"),
                        in.oneOf("protection", Protection.values()),
                        Bytes.copyOf(in.bytes16("share", SHARE)),
                        in.count32("greatest frame", Limits.FRAME),
                        in.count32("window", 1 << 20),
                        in.count32("extent size", 1 << 30),
                        Lane.read(in),
                        in.u64("abilities"));
        in.end("greeting");
        if (hello.protection != wanted) {
            throw Mismatch.otherStreamProtection(
                    message.header().node(), hello.protection.toString(), wanted.toString());
        }
        boolean sealed = hello.protection == Protection.SEALED;
        if (hello.share.length() != (sealed ? SHARE : 0)) {
            throw in.malformed("share", hello.share.length() + " bytes", "32 for a sealed stream");
        }
        if (hello.frameMax < FRAME_MIN || hello.window == 0 || hello.extentSize == 0) {
            throw in.malformed("greeting", "" + hello, "frames of 64 KiB, a window, extents");
        }
        return new Received(message.header(), hello);
    }

    /** Checks that an answer belongs to our own handshake and is not a replay. */
    public static void checkAnswer(Hello ours, Hello answer) throws Refused {
        if (answer.answers != ours.nonce) {
            throw new Refused(
                    Refusal.Reason.REPLAYED, "the answer is not an answer to our greeting");
        }
    }
}
