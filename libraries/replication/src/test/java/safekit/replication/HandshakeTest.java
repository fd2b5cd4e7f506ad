package safekit.replication;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.ClusterKey;
import safekit.core.protocol.wire.Header;
import safekit.core.protocol.wire.Hello;
import safekit.core.protocol.wire.Identity;
import safekit.core.protocol.wire.KeyExchange;
import safekit.core.protocol.wire.Lane;
import safekit.core.replication.CommitWindow;
import safekit.replication.settings.ReplicationSettings;
import safekit.replication.settings.Report;
import safekit.replication.settings.ResyncSettings;
import safekit.replication.settings.Tuning;
import safekit.replication.stream.ConnectAttempt;
import safekit.replication.stream.Endpoint;
import safekit.replication.stream.Handshake;
import safekit.replication.stream.HandshakeSeals;
import safekit.replication.stream.StripedChannel;
import safekit.replication.stream.Traffic;

/** Who may take the place of the connection that is there: two endpoints on loopback. */
final class HandshakeTest {
    private static final ClusterKey KEY = ClusterKey.of(new byte[ClusterKey.SIZE]);
    private static final InetAddress LOOPBACK = Loopback.ADDRESS;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final BlockingQueue<Handshake> accepted = new LinkedBlockingQueue<>();
    private final BlockingQueue<Handshake> connected = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> failed = new LinkedBlockingQueue<>();
    private final Traffic traffic = new Traffic();
    private final AtomicInteger otherKeys = new AtomicInteger();
    private int connections = 1;

    @AfterEach
    void end() {
        timer.shutdownNow();
    }

    @Test
    void both_sides_greet_with_the_key_and_without_one() throws Exception {
        for (ClusterKey key : new ClusterKey[] {KEY, null}) {
            int port = Loopback.newPort();
            Endpoint answerer = answerer(port, key);
            Endpoint caller = endpoint(0, key, Loopback.newPort(), port);
            caller.call(connected::add, failed::add);
            assertThat(connected.poll(120, SECONDS)).as("%s", failed).isNotNull();
            assertThat(accepted.poll(120, SECONDS)).isNotNull();
            answerer.close();
            caller.close();
        }
        assertThat(traffic.refusals()).isZero();
    }

    @Test
    void a_call_is_later_than_the_one_before() throws Exception {
        for (ClusterKey key : new ClusterKey[] {KEY, null}) {
            int port = Loopback.newPort();
            Endpoint answerer = answerer(port, key);
            Endpoint caller = endpoint(0, key, Loopback.newPort(), port);
            caller.call(connected::add, failed::add);
            Handshake first = accepted.poll(120, SECONDS);
            caller.call(connected::add, failed::add);
            Handshake second = accepted.poll(120, SECONDS);
            assertThat(second.isLaterThan(first.called())).isTrue();
            assertThat(first.isLaterThan(second.called())).isFalse();
            assertThat(first.isLaterThan(first.called())).isFalse();
            answerer.close();
            caller.close();
        }
    }

    /** Whoever answers takes as many connections as the caller brings. */
    @Test
    void several_connections_carry_one_ordered_stream() throws Exception {
        for (ClusterKey key : new ClusterKey[] {KEY, null}) {
            int port = Loopback.newPort();
            Endpoint answerer = answerer(port, key);
            connections = 5;
            Endpoint caller = endpoint(0, key, Loopback.newPort(), port);
            connections = 1;
            caller.call(connected::add, failed::add);
            Handshake from = connected.poll(120, SECONDS);
            assertThat(from).as("%s", failed).isNotNull();
            Handshake to = accepted.poll(120, SECONDS);
            assertThat(to.lane()).isEqualTo(from.lane());

            byte[] sent = new byte[40 * StripedChannel.STRIPE + 17];
            new Random(23).nextBytes(sent);
            Thread writes = Thread.ofPlatform().start(() -> write(from, sent));
            var got = ByteBuffer.allocate(sent.length);
            while (got.hasRemaining()) {
                assertThat(to.channel().read(got)).isPositive();
            }
            writes.join();
            assertThat(got.array()).isEqualTo(sent);
            to.channel().close();
            assertThat(from.channel().read(ByteBuffer.allocate(1))).isEqualTo(-1);
            answerer.close();
            caller.close();
        }
        assertThat(traffic.refusals()).isZero();
    }

    private static void write(Handshake to, byte[] bytes) {
        var out = ByteBuffer.wrap(bytes);
        try {
            while (out.hasRemaining()) {
                int _ = to.channel().write(out);
            }
        } catch (IOException broken) {
            throw new AssertionError(broken);
        }
    }

    /** A connection that is missing: the next call takes the place of what waits for it. */
    @Test
    void an_incomplete_call_makes_room_for_the_next_one() throws Exception {
        var settings = settings(0, KEY, Loopback.newPort(), Loopback.newPort());
        var seals = new HandshakeSeals(settings);
        int port = Loopback.newPort();
        Endpoint answerer = answerer(port, KEY);
        try (var first = SocketChannel.open(new InetSocketAddress(LOOPBACK, port));
                var second = SocketChannel.open(new InetSocketAddress(LOOPBACK, port));
                var again = SocketChannel.open(new InetSocketAddress(LOOPBACK, port));
                var third = SocketChannel.open(new InetSocketAddress(LOOPBACK, port))) {
            Handshake _ = Handshake.call(first, seals, new Lane(1, 0, 2));
            Handshake _ = Handshake.call(second, seals, new Lane(2, 0, 2));
            assertThat(first.read(ByteBuffer.allocate(1))).isEqualTo(-1);
            // Their threads may come in any order: the first is closed for the second, or refused.
            long before = traffic.refusals();
            Handshake _ = Handshake.call(again, seals, new Lane(2, 0, 2));
            assertThat(again.read(ByteBuffer.allocate(1))).isEqualTo(-1);
            assertThat(traffic.refusals()).isEqualTo(before + 1);
            Handshake _ = Handshake.call(third, seals, new Lane(2, 1, 2));
            assertThat(accepted.poll(120, SECONDS)).isNotNull();
        }
        answerer.close();
    }

    /** Its socket is gone at once, so nothing of it is sent again. */
    @Test
    void an_abandoned_call_fails() throws Exception {
        try (var silent = new ServerSocket(0, 1, LOOPBACK)) {
            Endpoint caller = endpoint(0, KEY, Loopback.newPort(), silent.getLocalPort());
            ConnectAttempt call = caller.call(connected::add, failed::add);
            try (var _ = silent.accept()) {
                call.abandon();
                assertThat(failed.poll(120, SECONDS)).isNotNull();
            }
            assertThat(connected).isEmpty();
            caller.close();
        }
    }

    @Test
    void another_key_and_a_missing_one_are_refused_counted_and_told_on_both_nodes()
            throws Exception {
        byte[] other = new byte[ClusterKey.SIZE];
        other[0] = 1;
        int port = Loopback.newPort();
        Endpoint answerer = answerer(port, KEY);
        int refused = 0;
        for (ClusterKey key : new ClusterKey[] {ClusterKey.ofModule(other), null}) {
            Endpoint caller = endpoint(0, key, Loopback.newPort(), port);
            caller.call(connected::add, failed::add);
            assertThat(failed.poll(120, SECONDS))
                    .startsWith("the peer says: the keys of the two nodes differ: ")
                    .contains("safekit module genkey");
            long expected = ++refused;
            Host.until(() -> traffic.refusals() == expected);
            caller.close();
        }
        assertThat(accepted).isEmpty();
        assertThat(otherKeys).as("each caller, and the answerer once a minute").hasValue(3);
        answerer.close();
    }

    /** Who has the key but none of the two shares of a connection cannot open its frames. */
    @Test
    void each_connection_has_a_key_of_its_own() throws Exception {
        byte[] first = exchange().with(exchange().open());
        byte[] second = exchange().with(exchange().open());
        assertThat(first).isNotEqualTo(second);
        var one = exchange();
        var other = exchange();
        assertThat(one.with(other.open())).isEqualTo(other.with(one.open()));
    }

    @Test
    void a_share_of_small_order_is_refused() {
        byte[] zero = new byte[Hello.SHARE];
        assertThatThrownBy(() -> exchange().with(Bytes.copyOf(zero))).isInstanceOf(Refused.class);
        zero[0] = 1;
        assertThatThrownBy(() -> exchange().with(Bytes.copyOf(zero))).isInstanceOf(Refused.class);
    }

    @Test
    void a_recorded_call_is_answered_and_refused() throws Exception {
        for (ClusterKey key : new ClusterKey[] {KEY, null}) {
            long before = traffic.refusals();
            int port = Loopback.newPort();
            Endpoint answerer = answerer(port, key);
            byte[] recorded = record(port, key);
            assertThat(accepted.poll(120, SECONDS)).isNotNull();

            try (var replay = new Socket(LOOPBACK, port)) {
                replay.setSoTimeout(120_000);
                replay.getOutputStream().write(recorded);
                readToEnd(replay.getInputStream());
            }
            assertThat(traffic.refusals()).isEqualTo(before + 1);
            assertThat(accepted).isEmpty();
            answerer.close();
        }
    }

    /** What a genuine caller sends, seen by somebody between the two. */
    private byte[] record(int port, @Nullable ClusterKey key) throws Exception {
        try (var between = new ServerSocket(0, 1, LOOPBACK)) {
            Endpoint caller = endpoint(0, key, Loopback.newPort(), between.getLocalPort());
            caller.call(connected::add, failed::add);
            var recorded = new ByteArrayOutputStream();
            try (Socket one = between.accept();
                    var other = new Socket(LOOPBACK, port)) {
                Thread back = Thread.ofPlatform().start(() -> pass(other, one, null));
                Thread forth = Thread.ofPlatform().start(() -> pass(one, other, recorded));
                Handshake handshake = connected.poll(120, SECONDS);
                assertThat(handshake).as("%s", failed).isNotNull();
                handshake.socket().close();
                forth.join();
                other.shutdownOutput();
                one.shutdownOutput();
                one.shutdownInput();
                other.shutdownInput();
                back.join();
            }
            caller.close();
            return recorded.toByteArray();
        }
    }

    private static void pass(Socket from, Socket to, @Nullable ByteArrayOutputStream copy) {
        byte[] bytes = new byte[4096];
        try {
            for (int n = from.getInputStream().read(bytes); n > 0; ) {
                if (copy != null) {
                    copy.write(bytes, 0, n);
                }
                to.getOutputStream().write(bytes, 0, n);
                n = from.getInputStream().read(bytes);
            }
        } catch (IOException over) {
            assertThat(over).isInstanceOf(SocketException.class);
        }
    }

    private static void readToEnd(InputStream in) throws IOException {
        assertThat(in.readAllBytes()).isNotEmpty();
    }

    private Endpoint answerer(int port, @Nullable ClusterKey key) throws IOException {
        Endpoint endpoint = endpoint(1, key, port, port);
        endpoint.accept(accepted::add);
        return endpoint;
    }

    private Endpoint endpoint(int node, @Nullable ClusterKey key, int port, int peer)
            throws IOException {
        return new Endpoint(settings(node, key, port, peer), timer, traffic, new Told());
    }

    private final class Told implements Report {
        @Override
        public void updating(int directory) {}

        @Override
        public void copied(Sent sent) {}

        @Override
        public void received(Statistics statistics) {}

        @Override
        public void otherKey() {
            otherKeys.incrementAndGet();
        }

        @Override
        public void note(String sentence) {}

        @Override
        public void warn(String sentence) {}

        @Override
        public String path(int directory) {
            return "directory " + directory;
        }
    }

    private ReplicationSettings settings(int node, @Nullable ClusterKey key, int port, int peer) {
        return new ReplicationSettings(
                new Identity(42, 1, Header.nameOf("test"), node, 2),
                1 << 16,
                new InetSocketAddress(LOOPBACK, port),
                new InetSocketAddress(LOOPBACK, peer),
                key,
                connections,
                false,
                1 << 20,
                SECONDS.toNanos(20),
                SECONDS.toNanos(10),
                new Tuning(
                        false,
                        CommitWindow.WRITE,
                        new ResyncSettings(0, SECONDS.toNanos(20), 1, 1 << 20, 0)),
                SECONDS.toNanos(1),
                1 << 20,
                Path.of("/nowhere"));
    }

    private static KeyExchange exchange() throws NoSuchAlgorithmException {
        return new KeyExchange(KeyPairGenerator.getInstance(KeyExchange.CURVE).generateKeyPair());
    }
}
