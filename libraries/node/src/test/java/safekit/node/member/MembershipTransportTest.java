package safekit.node.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import safekit.core.ha.balance.Neighbour;
import safekit.core.ha.farm.Membership;
import safekit.core.ha.farm.View;
import safekit.core.protocol.wire.Envelope;
import safekit.core.protocol.wire.Header;
import safekit.core.protocol.wire.Identity;
import safekit.core.protocol.wire.Kind;

class MembershipTransportTest {
    private static final int TICKS = 5;

    private final InetSocketAddress own;
    private final AtomicInteger ticksWithoutSocket = new AtomicInteger();
    private final CountDownLatch bound = new CountDownLatch(1);
    private final CountDownLatch ticksAfterChange = new CountDownLatch(TICKS);
    private volatile boolean changed;

    MembershipTransportTest() throws IOException {
        try (var any =
                new DatagramSocket(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))) {
            own = new InetSocketAddress(any.getLocalAddress(), any.getLocalPort());
        }
    }

    /** Checks on each tick whether the transport's port is bound. */
    private final class PortWatcher implements MembershipTransport.Listener {
        @Override
        public void install(View view, long alive) {}

        @Override
        public void onPulse(int node, List<Neighbour> interfaces) {}

        @Override
        public void onMessage(Envelope message) {}

        @Override
        public void onTick(long alive) {
            boolean free = isFree();
            if (!free) {
                bound.countDown();
            }
            if (changed) {
                ticksWithoutSocket.addAndGet(free ? 1 : 0);
                ticksAfterChange.countDown();
            }
        }
    }

    private boolean isFree() {
        try (var _ = new DatagramSocket(own)) {
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    @Test
    void socket_stays_bound_when_a_route_is_added() throws Exception {
        var settings = new Membership.Settings(0, 3, 20_000_000, 20, 10, false);
        var identity = new Identity(1, 0, Header.nameOf(""), 0, 3);
        var setup = new MembershipTransport.Setup(identity, null, 1, settings);
        var transport = new MembershipTransport("test", setup, Kind.TABLE, new PortWatcher());
        var second = new InetSocketAddress("127.0.0.2", own.getPort());
        var third = new InetSocketAddress("127.0.0.3", own.getPort());
        transport.setRoutes(List.of(new LanRoutes(0, own, Map.of(1, second))));
        transport.start();
        bound.await();
        transport.setRoutes(List.of(new LanRoutes(0, own, Map.of(1, second, 2, third))));
        transport.post(() -> changed = true);
        ticksAfterChange.await();
        transport.close();
        assertThat(ticksWithoutSocket).as("turns without a socket").hasValue(0);
    }
}
