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

    private static PulseCodec.Told told(Random random, int nodes, int interfaces) {
        long all = nodes == Long.SIZE ? -1 : (1L << nodes) - 1;
        var known = new GossipState(nodes);
        for (int node = 0; node < nodes; node++) {
            known.set(node, random.nextLong() >>> 2, random.nextInt(1 << 30), random.nextBoolean());
        }
        known.alive(random.nextLong() & all);
        var view =
                new View(
                        random.nextInt(1 << 30),
                        random.nextInt(nodes),
                        random.nextLong() & all,
                        random.nextLong() & all,
                        Samples.one(random, View.Stage.values()));
        var told = new ArrayList<Neighbour>();
        for (int i = 0; i < interfaces; i++) {
            told.add(new Neighbour(0, "02:77:00:00:ff:0" + i, four(random), six(random)));
        }
        return new PulseCodec.Told(new Pulse(0, known, view), told);
    }

    private static IpAddress four(Random random) {
        return new IpAddress(32, 0, 1L + random.nextInt(1 << 30));
    }

    private static IpAddress six(Random random) {
        return new IpAddress(128, random.nextLong(), 1L + random.nextInt(1 << 30));
    }

    private static byte[] datagram(PulseCodec.Told told, Seals seals, long sequence) {
        var out = ByteBuffer.allocate(4096);
        Identity me = identity(0, told.pulse().known().nodes());
        PulseCodec.datagram(out, me, 1, 7, sequence, told, seals);
        return Arrays.copyOf(out.array(), out.position());
    }

    private static PulseCodec.Told open(byte[] bytes, int nodes, Seals seals) throws Refused {
        Identity me = identity(1, nodes);
        var in = ByteBuffer.wrap(bytes);
        return PulseCodec.read(Envelope.open(in, me, Kind.MEMBERSHIP, seals), me);
    }

    @Test
    void any_pulse_comes_back_and_the_longest_fits_in_1200_bytes() {
        Seals sender = seals();
        Seals receiver = seals();
        long[] sequence = {0};
        Seeds.each(
                100,
                random -> {
                    int nodes = 2 + random.nextInt(MOST - 1);
                    PulseCodec.Told told = told(random, nodes, random.nextInt(9));
                    byte[] bytes = datagram(told, sender, ++sequence[0]);
                    assertThat(Envelope.kind(ByteBuffer.wrap(bytes))).isEqualTo(Kind.MEMBERSHIP);
                    PulseCodec.Told back = open(bytes, nodes, receiver);
                    assertThat(back.interfaces()).isEqualTo(told.interfaces());
                    assertThat(back.pulse().view()).isEqualTo(told.pulse().view());
                    assertThat(datagram(back, Seals.none(), 1))
                            .isEqualTo(datagram(told, Seals.none(), 1));
                });
        assertThat(datagram(told(new Random(1), MOST, PulseCodec.INTERFACES), seals(), 1).length)
                .isLessThanOrEqualTo(Envelope.DATAGRAM_MAX);
    }

    @Test
    void damage_is_refused_and_never_more_than_that() {
        Seeds.each(
                3,
                random -> {
                    for (Seals seals : new Seals[] {Seals.none(), seals()}) {
                        byte[] good = datagram(told(random, 5, 2), seals, 1);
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
        byte[] good = datagram(told(new Random(4), 5, 2), Seals.none(), 1);
        Abuse.forgeries(good, bytes -> openAny(bytes, Seals.none()));
    }

    private static void openAny(ByteBuffer bytes, Seals seals) throws Refused {
        Identity me = identity(1, 5);
        PulseCodec.read(Envelope.open(bytes, me, Kind.MEMBERSHIP, seals), me);
    }

    @Test
    void kept_connections_come_back_from_their_parts() {
        Seeds.each(
                20,
                random -> {
                    List<PinnedConnection> all = connections(random, random.nextInt(300));
                    var back = new ArrayList<PinnedConnection>();
                    List<Bytes> parts = PinnedConnectionCodec.parts(all);
                    for (int i = 0; i < parts.size(); i++) {
                        var part = new PinnedConnectionCodec.Part(9, i, parts.size(), parts.get(i));
                        byte[] bytes = said(part);
                        assertThat(bytes.length).isLessThanOrEqualTo(Envelope.DATAGRAM_MAX);
                        var read = (PinnedConnectionCodec.Part) hear(ByteBuffer.wrap(bytes));
                        assertThat(read).isEqualTo(part);
                        back.addAll(PinnedConnectionCodec.connections(read.content(), 0));
                    }
                    assertThat(back).isEqualTo(all);
                });
    }

    @Test
    void damaged_connections_are_refused_and_never_more_than_that() {
        var random = new Random(8);
        Bytes content = PinnedConnectionCodec.parts(connections(random, 20)).getFirst();
        byte[] good = said(new PinnedConnectionCodec.Part(9, 0, 1, content));
        Abuse.truncations(good, PulseCodecTest::hearAll);
        Abuse.forgeries(good, PulseCodecTest::hearAll);
        for (int i = 0; i < 300; i++) {
            Abuse.noise(random, good, PulseCodecTest::hearAll);
        }
        assertThat(hearable(new PinnedConnectionCodec.Ask(9, 3, 32)))
                .isEqualTo(new PinnedConnectionCodec.Ask(9, 3, 32));
    }

    private static PinnedConnectionCodec.Said hearable(PinnedConnectionCodec.Said said) {
        try {
            return hear(ByteBuffer.wrap(said(said)));
        } catch (Refused refused) {
            throw new AssertionError(refused);
        }
    }

    private static void hearAll(ByteBuffer bytes) throws Refused {
        if (hear(bytes) instanceof PinnedConnectionCodec.Part part) {
            PinnedConnectionCodec.connections(part.content(), 0);
        }
    }

    private static PinnedConnectionCodec.Said hear(ByteBuffer bytes) throws Refused {
        return PinnedConnectionCodec.read(
                Envelope.open(bytes, identity(1, 5), Kind.CONNECTIONS, Seals.none()).body());
    }

    private static byte[] said(PinnedConnectionCodec.Said said) {
        var out = ByteBuffer.allocate(4096);
        PinnedConnectionCodec.datagram(out, identity(0, 5), 1, 7, 1, said, Seals.none());
        return Arrays.copyOf(out.array(), out.position());
    }

    private static List<PinnedConnection> connections(Random random, int count) {
        var all = new ArrayList<PinnedConnection>();
        for (int i = 0; i < count; i++) {
            boolean six = random.nextBoolean();
            all.add(
                    new PinnedConnection(
                            six ? six(random) : four(random),
                            random.nextInt(1 << 16),
                            six ? six(random) : four(random),
                            random.nextInt(1 << 16),
                            0));
        }
        return all;
    }

    @Test
    void the_bytes_are_those_of_the_golden_file() {
        Golden.check("pulse-clear", datagram(told(new Random(5), 3, 1), Seals.none(), 1));
        Golden.check(
                "connections-clear",
                said(
                        new PinnedConnectionCodec.Part(
                                9,
                                0,
                                1,
                                PinnedConnectionCodec.parts(connections(new Random(5), 3))
                                        .get(0))));
    }
}
