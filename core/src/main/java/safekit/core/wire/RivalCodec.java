package safekit.core.wire;

import java.nio.ByteBuffer;
import safekit.core.bytes.Refused;
import safekit.core.mirror.Beat;

/**
 * Writes and reads the status that a serving node sends to a peer with another key or cluster
 * (docs/protocol/heartbeat.md). It is never sealed, so it must not be taken for a heartbeat.
 */
public final class RivalCodec {
    private RivalCodec() {}

    /** Writes a datagram at the buffer's position. */
    public static void datagram(ByteBuffer out, Identity me, int lan, long sequence, Beat beat) {
        Header header = Header.ours(me, Kind.RIVAL, lan, beat.incarnation(), sequence);
        Envelope.write(out, header, writer -> BeatCodec.write(writer, beat), Seals.none());
    }

    /** Reads the datagram between the buffer's position and limit. */
    public static Beat open(ByteBuffer in, Identity me) throws Refused {
        Envelope message = Envelope.open(in, me, Kind.RIVAL, Seals.none());
        Beat beat = BeatCodec.read(message.body());
        message.body().end("datagram");
        return beat;
    }
}
