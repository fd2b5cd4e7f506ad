package safekit.core.protocol.wire;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import safekit.core.base.Check;
import safekit.core.config.IpAddress;
import safekit.core.ha.balance.PinnedConnection;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.bytes.Reader;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.bytes.Writer;

/**
 * Writes and reads the list of connections that stay with their node while buckets move
 * (docs/protocol/membership.md). The list is cut into parts that fit into a datagram. A node that
 * needs the list asks for each part until it has it.
 */
public final class PinnedConnectionCodec {
    /** The most parts that one node can have, and so the limit for its connections. */
    public static final int PARTS = 0xffff;

    private static final int FIELDS = 16;
    private static final int PART_MAX = Envelope.DATAGRAM_MAX - Envelope.OVERHEAD - FIELDS;
    private static final int MAX_CONNECTION_BYTES = 37;

    private PinnedConnectionCodec() {}

    /** A request, or a part of the response. */
    public sealed interface Message {
        /** The number of the view for which the connections are pinned. */
        long view();
    }

    /** Requests {@code count} parts, starting at {@code from}. */
    public record Request(long view, int from, int count) implements Message {}

    /**
     * One part of the list.
     *
     * @param parts how many parts there are, at least 1
     * @param content the connections; {@link #connections} reads them
     */
    public record Part(long view, int number, int parts, Bytes content) implements Message {}

    /** Writes a datagram at the buffer's position; see {@link PulseCodec#datagram}. */
    public static void datagram(
            ByteBuffer out,
            Identity me,
            int lan,
            long incarnation,
            long sequence,
            Message message,
            Seals seals) {
        Header header = Header.ours(me, Kind.CONNECTIONS, lan, incarnation, sequence);
        Envelope.write(out, header, writer -> write(writer, message), seals);
    }

    private static void write(Writer out, Message message) {
        out.u64(message.view());
        switch (message) {
            case Request request -> out.flag(false).u16(request.from()).u16(request.count());
            case Part part -> {
                out.flag(true).u16(part.number()).u16(part.parts());
                out.bytes16(part.content().toArray(), PART_MAX);
            }
        }
    }

    /** Reads a message that is already decrypted. */
    public static Message read(Reader in) throws Refused {
        long view = in.positive64("view");
        boolean part = in.flag("part");
        int number = in.u16("number");
        int count = in.u16("count");
        if (!part) {
            in.end("question");
            return new Request(view, number, count);
        }
        Bytes content = Bytes.copyOf(in.bytes16("connections", PART_MAX));
        in.end("part");
        if (number >= count) {
            throw in.malformed("part", "" + number, "below " + count);
        }
        return new Part(view, number, count, content);
    }

    /**
     * Cuts the list into parts, at least one. Connections beyond {@link #PARTS} parts are left out.
     */
    public static List<Bytes> parts(List<PinnedConnection> connections) {
        var parts = new ArrayList<Bytes>();
        var out = ByteBuffer.allocate(PART_MAX);
        for (PinnedConnection each : connections) {
            if (out.remaining() < MAX_CONNECTION_BYTES) {
                parts.add(takePart(out));
            }
            if (parts.size() == PARTS) {
                return parts;
            }
            write(new Writer(out), each);
        }
        parts.add(takePart(out));
        return parts;
    }

    private static Bytes takePart(ByteBuffer out) {
        var part = new byte[out.flip().remaining()];
        out.get(part).clear();
        return Bytes.copyOf(part);
    }

    private static void write(Writer out, PinnedConnection connection) {
        boolean ipv6 = connection.address().isSix();
        Check.that(ipv6 == connection.client().isSix(), "both ends are of one family");
        out.flag(ipv6);
        address(out, connection.address());
        out.u16(connection.port());
        address(out, connection.client());
        out.u16(connection.clientPort());
    }

    private static void address(Writer out, IpAddress address) {
        if (address.isSix()) {
            out.u64(address.high()).u64(address.low());
        } else {
            out.i32((int) address.low());
        }
    }

    /** The connections in a part of this node. */
    public static List<PinnedConnection> connections(Bytes content, int node) throws Refused {
        var in = new Reader(ByteBuffer.wrap(content.toArray()), false);
        var found = new ArrayList<PinnedConnection>();
        while (in.remaining() > 0) {
            boolean ipv6 = in.flag("IPv6");
            IpAddress address = address(in, ipv6);
            int port = in.u16("port");
            found.add(
                    new PinnedConnection(
                            address, port, address(in, ipv6), in.u16("client port"), node));
        }
        return found;
    }

    private static IpAddress address(Reader in, boolean ipv6) throws Refused {
        return ipv6
                ? new IpAddress(128, in.u64("address"), in.u64("address"))
                : new IpAddress(32, 0, in.i32("address") & 0xffff_ffffL);
    }
}
