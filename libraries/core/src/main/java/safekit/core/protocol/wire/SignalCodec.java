package safekit.core.protocol.wire;

import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.bytes.Reader;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.bytes.Writer;

/** Writes and reads a {@link Signal}, the content of its frame (docs/protocol/stream.md). */
public final class SignalCodec {
    /** The largest content of one {@link Signal.ExtentsPart}, in bytes. */
    public static final int PART_MAX = 1 << 20;

    /** The longest sentence of a {@link Signal.Goodbye}, in bytes. */
    public static final int SENTENCE_MAX = 512;

    /** The longest name of a user or group, in bytes. */
    public static final int NAME_MAX = 256;

    private SignalCodec() {}

    public static void write(Writer out, Signal signal) {
        switch (signal) {
            case Signal.Checkpoint(long number, long after) -> out.u64(number).u64(after);
            case Signal.CheckpointDone(long number) -> out.u64(number);
            case Signal.Retire(long number) -> out.u64(number);
            case Signal.SyncDone(long sequence, int error) -> out.u64(sequence).i32(error);
            case Signal.Differences(long sequence, int blocks, var differing) ->
                    out.u64(sequence).u16(blocks).raw(differing.toArray());
            case Signal.Verify(long number) -> out.u64(number);
            case Signal.Verified(long number, long files, long bytes, var problem) ->
                    out.u64(number).u64(files).u64(bytes).text(problem, SENTENCE_MAX);
            case Signal.Async(boolean onReceipt) -> out.flag(onReceipt);
            case Signal.Owner(boolean group, int number, var name) ->
                    out.flag(group).i32(number).text(name, NAME_MAX);
            case Signal.ExtentsPart(var which, int part, boolean last, var content) ->
                    out.code(which).i32(part).flag(last).bytes32(content.toArray(), PART_MAX);
            case Signal.Goodbye(var why, var sentence) ->
                    out.code(why).text(sentence, SENTENCE_MAX);
            case ReplicaSignal replica -> replica.write(out);
        }
    }

    /** Reads the content of a frame of this type, up to the end of the reader. */
    public static Signal read(FrameType type, Reader in) throws Refused {
        Signal signal =
                switch (type) {
                    case CHECKPOINT ->
                            new Signal.Checkpoint(number(in), in.positive64("last operation"));
                    case CHECKPOINT_DONE -> new Signal.CheckpointDone(number(in));
                    case RETIRE -> new Signal.Retire(number(in));
                    case SYNC_DONE ->
                            new Signal.SyncDone(in.positive64("operation"), in.i32("error"));
                    case DIFFERENCES -> differences(in);
                    case REPLICA -> ReplicaSignal.read(in);
                    case EXTENTS ->
                            new Signal.ExtentsPart(
                                    in.oneOf("extents", Signal.ExtentsPart.Which.values()),
                                    in.count32("part", Integer.MAX_VALUE),
                                    in.flag("last"),
                                    Bytes.copyOf(in.bytes32("content", PART_MAX)));
                    case VERIFY -> new Signal.Verify(in.positive64("question"));
                    case VERIFIED ->
                            new Signal.Verified(
                                    in.positive64("question"),
                                    in.positive64("files"),
                                    in.positive64("bytes"),
                                    in.text("problem", SENTENCE_MAX));
                    case ASYNC -> new Signal.Async(in.flag("on receipt"));
                    case OWNER ->
                            new Signal.Owner(
                                    in.flag("group"), in.i32("number"), in.text("name", NAME_MAX));
                    case GOODBYE ->
                            new Signal.Goodbye(
                                    in.oneOf("goodbye", Signal.Goodbye.Why.values()),
                                    in.text("sentence", SENTENCE_MAX));
                    case NONE, COMPRESSED, HELLO, CONTROL, OPERATIONS, ACK ->
                            throw in.malformed("frame type", "" + type, "a signal");
                };
        in.end("signal " + type);
        return signal;
    }

    private static Signal differences(Reader in) throws Refused {
        long sequence = in.positive64("operation");
        int blocks = in.count16("blocks", Limits.DIGESTS);
        byte[] bits = in.exactly("differing blocks", (blocks + 7) / 8);
        if (blocks % 8 != 0 && (bits[bits.length - 1] & 0xff) >>> (blocks % 8) != 0) {
            throw in.malformed("differing blocks", "a bit beyond the last block", "0");
        }
        return new Signal.Differences(sequence, blocks, Bytes.copyOf(bits));
    }

    private static long number(Reader in) throws Refused {
        return in.positive64("checkpoint");
    }
}
