package safekit.core.protocol.wire;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.base.Check;
import safekit.core.config.IpAddress;
import safekit.core.ha.balance.Neighbour;
import safekit.core.ha.farm.GossipState;
import safekit.core.ha.farm.Pulse;
import safekit.core.ha.farm.View;
import safekit.core.protocol.bytes.Reader;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.bytes.Writer;

/**
 * Writes and reads the membership heartbeat (pulse) of a farm or of the cluster, as a datagram of
 * at most {@link Envelope#DATAGRAM_MAX} bytes (docs/protocol/membership.md).
 */
public final class PulseCodec {
    /** How many interfaces a node can report. */
    public static final int INTERFACES = 8;

    /** Numbers of views are smaller than this. */
    private static final int VIEWS = Integer.MAX_VALUE;

    /** The limit of a node's liveness counter: never reached, and far from an overflow. */
    private static final long COUNTER_MAX = 1L << 62;

    private static final int MAC = 6;

    private PulseCodec() {}

    /**
     * A pulse, and how other nodes reach the sender on the networks of its virtual IP addresses.
     *
     * @param interfaces one for each {@code <interface>} of the module, in the order of the file
     */
    public record Payload(Pulse pulse, List<Neighbour> interfaces) {
        public Payload {
            interfaces = List.copyOf(interfaces);
        }
    }

    /**
     * Writes a datagram at the buffer's position.
     *
     * @param incarnation the incarnation of the process that sends
     * @param sequence the number of the datagram on this lan; the sender never uses it twice
     */
    public static void datagram(
            ByteBuffer out,
            Identity me,
            int lan,
            long incarnation,
            long sequence,
            Payload payload,
            Seals seals) {
        Check.that(payload.pulse().from() == me.node(), "a node sends its own pulses");
        int start = out.position();
        Header header = Header.ours(me, Kind.MEMBERSHIP, lan, incarnation, sequence);
        Envelope.write(out, header, writer -> write(writer, payload), seals);
        Check.that(out.position() - start <= Envelope.DATAGRAM_MAX, "a pulse fits in 1200 bytes");
    }

    /** Reads a message that is already decrypted. */
    public static Payload read(Envelope message, Identity me) throws Refused {
        Reader in = message.body();
        GossipState gossip = readGossip(in, me.nodes());
        View view = view(in, me.nodes());
        int node = message.header().node();
        int count = in.count8("interfaces", INTERFACES);
        var interfaces = new ArrayList<Neighbour>(count);
        for (int i = 0; i < count; i++) {
            String mac = HexFormat.ofDelimiter(":").formatHex(in.exactly("MAC address", MAC));
            IpAddress ipv4 = address(32, 0, in.i32("IPv4 address") & 0xffff_ffffL);
            IpAddress ipv6 = address(128, in.u64("IPv6 address"), in.u64("IPv6 address"));
            interfaces.add(new Neighbour(node, mac, ipv4, ipv6));
        }
        in.end("pulse");
        return new Payload(new Pulse(node, gossip, view), interfaces);
    }

    private static void write(Writer out, Payload payload) {
        GossipState gossip = payload.pulse().gossip();
        out.u8(gossip.nodes()).u64(gossip.open()).u64(gossip.alive());
        for (int node = 0; node < gossip.nodes(); node++) {
            out.u64(gossip.counter(node)).i32(number(gossip.installed(node)));
        }
        View view = payload.pulse().view();
        out.i32(number(view.number())).u8(view.leader());
        out.u64(view.members()).u64(view.before()).code(view.stage());
        out.u8(payload.interfaces().size());
        for (Neighbour each : payload.interfaces()) {
            out.raw(HexFormat.ofDelimiter(":").parseHex(each.mac()));
            IpAddress ipv4 = each.ipv4();
            IpAddress ipv6 = each.ipv6();
            out.i32(ipv4 == null ? 0 : (int) ipv4.low());
            out.u64(ipv6 == null ? 0 : ipv6.high()).u64(ipv6 == null ? 0 : ipv6.low());
        }
    }

    private static int number(long view) {
        Check.that(view >= 0 && view <= VIEWS, "a farm has less than 2^31 views");
        return (int) view;
    }

    private static GossipState readGossip(Reader in, int nodes) throws Refused {
        int count = in.u8("nodes");
        if (count != nodes) {
            throw in.malformed("nodes", "" + count, "" + nodes);
        }
        long open = nodes(in, "nodes that want traffic", nodes);
        long alive = nodes(in, "living nodes", nodes);
        var gossip = new GossipState(nodes);
        for (int node = 0; node < nodes; node++) {
            long counter = in.positive64("life");
            if (counter > COUNTER_MAX) {
                throw in.malformed("life", "" + counter, "at most " + COUNTER_MAX);
            }
            long installed = in.count32("view of a node", VIEWS);
            gossip.set(node, counter, installed, ((open >>> node) & 1) != 0);
        }
        gossip.alive(alive);
        return gossip;
    }

    private static View view(Reader in, int nodes) throws Refused {
        int number = in.count32("view", VIEWS);
        int leader = in.u8("leader");
        if (leader >= nodes) {
            throw in.malformed("leader", "" + leader, "below " + nodes);
        }
        return new View(
                number,
                leader,
                nodes(in, "members", nodes),
                nodes(in, "members before", nodes),
                in.oneOf("stage", View.Stage.values()));
    }

    /** Reads a set of nodes, bit n = node n. */
    static long nodes(Reader in, String field, int nodes) throws Refused {
        long bits = in.u64(field);
        if (nodes < Long.SIZE && bits >>> nodes != 0) {
            throw in.malformed(field, Long.toHexString(bits), "bits of " + nodes + " nodes");
        }
        return bits;
    }

    private static @Nullable IpAddress address(int bits, long high, long low) {
        return high == 0 && low == 0 ? null : new IpAddress(bits, high, low);
    }
}
