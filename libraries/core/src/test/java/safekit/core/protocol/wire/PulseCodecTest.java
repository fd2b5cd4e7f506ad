package safekit.core.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import safekit.core.config.IpAddress;
import safekit.core.ha.balance.Neighbour;
import safekit.core.ha.balance.PinnedConnection;
import safekit.core.ha.farm.GossipState;
import safekit.core.ha.farm.Pulse;
import safekit.core.ha.farm.View;
import safekit.core.protocol.bytes.Abuse;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.bytes.Golden;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.bytes.Seeds;

class PulseCodecTest {
    private static final int MOST = 64;

    private static Identity identity(int node, int nodes) {
        return new Identity(4711, 3, Header.nameOf("farm"), node, nodes);
    }

    private static Seals seals() {
        return Seals.with(ClusterKey.of(new byte[ClusterKey.SIZE]));
    }

    private static PulseCodec.Payload payload(Random random, int nodes, int interfaces) {
        long all = nodes == Long.SIZE ? -1 : (1L << nodes) - 1;
        var gossip = new GossipState(nodes);
        for (int node = 0; node < nodes; node++) {
            gossip.set(
                    node, random.nextLong() >>> 2, random.nextInt(1 << 30), random.nextBoolean());
        }
        gossip.alive(random.nextLong() & all);
        var view =
                new View(
                        random.nextInt(1 << 30),
                        random.nextInt(nodes),
                        random.nextLong() & all,
                        random.nextLong() & all,
                        Samples.one(random, View.Stage.values()));
        var payload = new ArrayList<Neighbour>();
        for (int i = 0; i < interfaces; i++) {
            payload.add(new Neighbour(0, "02:77:00:00:ff:0" + i, ipv4(random), ipv6(random)));
        }
        return new PulseCodec.Payload(new Pulse(0, gossip, view), payload);
    }

    private static IpAddress ipv4(Random random) {
        return new IpAddress(32, 0, 1L + random.nextInt(1 << 30));
    }

    private static IpAddress ipv6(Random random) {
        return new IpAddress(128, random.nextLong(), 1L + random.nextInt(1 << 30));
    }

    private static byte[] datagram(PulseCodec.Payload payload, Seals seals, long sequence) {
        var out = ByteBuffer.allocate(4096);
        Identity me = identity(0, payload.pulse().gossip().nodes());
        PulseCodec.datagram(out, me, 1, 7, sequence, payload, seals);
        return Arrays.copyOf(out.array(), out.position());
    }

    private static PulseCodec.Payload open(byte[] bytes, int nodes, Seals seals) throws Refused {
        Identity me = identity(1, nodes);
        var in = ByteBuffer.wrap(bytes);
        return PulseCodec.read(Envelope.open(in, me, Kind.MEMBERSHIP, seals), me);
    }

    @Test
    void pulses_round_trip_and_fit_in_1200_bytes() {
        Seals sender = seals();
        Seals receiver = seals();
        long[] sequence = {0};
        Seeds.each(
                100,
                random -> {
                    int nodes = 2 + random.nextInt(MOST - 1);
                    PulseCodec.Payload payload = payload(random, nodes, random.nextInt(9));
                    byte[] bytes = datagram(payload, sender, ++sequence[0]);
                    assertThat(Envelope.kind(ByteBuffer.wrap(bytes))).isEqualTo(Kind.MEMBERSHIP);
                    PulseCodec.Payload back = open(bytes, nodes, receiver);
                    assertThat(back.interfaces()).isEqualTo(payload.interfaces());
                    assertThat(back.pulse().view()).isEqualTo(payload.pulse().view());
                    assertThat(datagram(back, Seals.none(), 1))
                            .isEqualTo(datagram(payload, Seals.none(), 1));
                });
        assertThat(datagram(payload(new Random(1), MOST, PulseCodec.INTERFACES), seals(), 1).length)
                .isLessThanOrEqualTo(Envelope.DATAGRAM_MAX);
    }

    @Test
    void corrupted_pulses_are_refused_without_other_exceptions() {
        Seeds.each(
                3,
                random -> {
                    for (Seals seals : new Seals[] {Seals.none(), seals()}) {
                        byte[] good = datagram(payload(random, 5, 2), seals, 1);
                        Abuse.Decoder decoder = bytes -> openAny(bytes, seals);
                        Abuse.truncations(good, decoder);
                        assertThat(Abuse.flips(good, decoder)).isZero();
                        for (int i = 0; i < 300; i++) {
                            Abuse.noise(random, good, decoder);
                        }
                    }
                });
    }

    @Test
    void fields_survive_damage_behind_a_right_checksum() {
        byte[] good = datagram(payload(new Random(4), 5, 2), Seals.none(), 1);
        Abuse.forgeries(good, bytes -> openAny(bytes, Seals.none()));
    }

    private static void openAny(ByteBuffer bytes, Seals seals) throws Refused {
        Identity me = identity(1, 5);
        PulseCodec.read(Envelope.open(bytes, me, Kind.MEMBERSHIP, seals), me);
    }

    @Test
    void pinned_connections_round_trip() {
        Seeds.each(
                20,
                random -> {
                    List<PinnedConnection> all = connections(random, random.nextInt(300));
                    var back = new ArrayList<PinnedConnection>();
                    List<Bytes> parts = PinnedConnectionCodec.parts(all);
                    for (int i = 0; i < parts.size(); i++) {
                        var part = new PinnedConnectionCodec.Part(9, i, parts.size(), parts.get(i));
                        byte[] bytes = encodeMessage(part);
                        assertThat(bytes.length).isLessThanOrEqualTo(Envelope.DATAGRAM_MAX);
                        var read =
                                (PinnedConnectionCodec.Part) decodeMessage(ByteBuffer.wrap(bytes));
                        assertThat(read).isEqualTo(part);
                        back.addAll(PinnedConnectionCodec.connections(read.content(), 0));
                    }
                    assertThat(back).isEqualTo(all);
                });
    }

    @Test
    void corrupted_connections_are_refused_without_other_exceptions() {
        var random = new Random(8);
        Bytes content = PinnedConnectionCodec.parts(connections(random, 20)).getFirst();
        byte[] good = encodeMessage(new PinnedConnectionCodec.Part(9, 0, 1, content));
        Abuse.truncations(good, PulseCodecTest::decodeConnections);
        Abuse.forgeries(good, PulseCodecTest::decodeConnections);
        for (int i = 0; i < 300; i++) {
            Abuse.noise(random, good, PulseCodecTest::decodeConnections);
        }
        assertThat(roundTrip(new PinnedConnectionCodec.Request(9, 3, 32)))
                .isEqualTo(new PinnedConnectionCodec.Request(9, 3, 32));
    }

    private static PinnedConnectionCodec.Message roundTrip(PinnedConnectionCodec.Message message) {
        try {
            return decodeMessage(ByteBuffer.wrap(encodeMessage(message)));
        } catch (Refused refused) {
            throw new AssertionError(refused);
        }
    }

    private static void decodeConnections(ByteBuffer bytes) throws Refused {
        if (decodeMessage(bytes) instanceof PinnedConnectionCodec.Part part) {
            PinnedConnectionCodec.connections(part.content(), 0);
        }
    }

    private static PinnedConnectionCodec.Message decodeMessage(ByteBuffer bytes) throws Refused {
        return PinnedConnectionCodec.read(
                Envelope.open(bytes, identity(1, 5), Kind.CONNECTIONS, Seals.none()).body());
    }

    private static byte[] encodeMessage(PinnedConnectionCodec.Message message) {
        var out = ByteBuffer.allocate(4096);
        PinnedConnectionCodec.datagram(out, identity(0, 5), 1, 7, 1, message, Seals.none());
        return Arrays.copyOf(out.array(), out.position());
    }

    private static List<PinnedConnection> connections(Random random, int count) {
        var all = new ArrayList<PinnedConnection>();
        for (int i = 0; i < count; i++) {
            boolean ipv6 = random.nextBoolean();
            all.add(
                    new PinnedConnection(
                            ipv6 ? ipv6(random) : ipv4(random),
                            random.nextInt(1 << 16),
                            ipv6 ? ipv6(random) : ipv4(random),
                            random.nextInt(1 << 16),
                            0));
        }
        return all;
    }

    @Test
    void the_bytes_are_those_of_the_golden_file() {
        Golden.check("pulse-clear", datagram(payload(new Random(5), 3, 1), Seals.none(), 1));
        Golden.check(
                "connections-clear",
                encodeMessage(
                        new PinnedConnectionCodec.Part(
                                9,
                                0,
                                1,
                                PinnedConnectionCodec.parts(connections(new Random(5), 3))
                                        .get(0))));
    }
}
