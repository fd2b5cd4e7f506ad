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
    private static final int TURNS = 5;

    private final InetSocketAddress own;
    private final AtomicInteger deaf = new AtomicInteger();
    private final CountDownLatch first = new CountDownLatch(1);
    private final CountDownLatch later = new CountDownLatch(TURNS);
    private volatile boolean changed;

    MembershipTransportTest() throws IOException {
        try (var any =
                new DatagramSocket(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))) {
            own = new InetSocketAddress(any.getLocalAddress(), any.getLocalPort());
        }
    }

    /** Finds out in each turn whether the conversation has its port. */
    private final class Watch implements MembershipTransport.Listener {
        @Override
        public void install(View view, long alive) {}

        @Override
        public void heard(int node, List<Neighbour> interfaces) {}

        @Override
        public void heard(Envelope message) {}

        @Override
        public void turn(long alive) {
            boolean free = isFree();
            if (!free) {
                first.countDown();
            }
            if (changed) {
                deaf.addAndGet(free ? 1 : 0);
                later.countDown();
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
    void who_finds_another_node_goes_on_hearing_the_others() throws Exception {
        var settings = new Membership.Settings(0, 3, 20_000_000, 20, 10, false);
        var identity = new Identity(1, 0, Header.nameOf(""), 0, 3);
        var setup = new MembershipTransport.Setup(identity, null, 1, settings);
        var conversation = new MembershipTransport("test", setup, Kind.TABLE, new Watch());
        var second = new InetSocketAddress("127.0.0.2", own.getPort());
        var third = new InetSocketAddress("127.0.0.3", own.getPort());
        conversation.routes(List.of(new LanRoutes(0, own, Map.of(1, second))));
        conversation.start();
        first.await();
        conversation.routes(List.of(new LanRoutes(0, own, Map.of(1, second, 2, third))));
        conversation.post(() -> changed = true);
        later.await();
        conversation.close();
        assertThat(deaf).as("turns without a socket").hasValue(0);
    }
}
