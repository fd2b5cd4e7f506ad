package safekit.node.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import safekit.core.config.HostAddress;
import safekit.core.config.module.checker.Checker;

class HostTest {
    private static final Duration SHORT = Duration.ofMillis(50);
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final HostAddress NAME =
            Objects.requireNonNull(HostAddress.parse("server.example"));

    private final AtomicInteger asked = new AtomicInteger();
    private final CountDownLatch hanging = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);

    /**
     * Stands for a name service that answers the first question, hangs at the second, and then
     * fails.
     */
    private List<InetAddress> find(String name) throws UnknownHostException {
        switch (asked.incrementAndGet()) {
            case 1 -> {
                return List.of(InetAddress.getByAddress(name, new byte[] {10, 0, 0, 1}));
            }
            case 2 -> awaitRelease();
            default -> {}
        }
        throw new UnknownHostException(name);
    }

    private void awaitRelease() {
        hanging.countDown();
        try {
            released.await();
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void the_last_address_counts_while_the_name_service_hangs_or_fails() throws Exception {
        var host = new Host(NAME, this::find);
        InetAddress address = host.address(LONG);
        assertThat(address.getHostAddress()).isEqualTo("10.0.0.1");
        assertThat(host.address(SHORT)).isEqualTo(address);
        assertThat(host.address(SHORT)).isEqualTo(address);
        assertThat(hanging.await(120, TimeUnit.SECONDS)).isTrue();
        assertThat(host.address(SHORT)).isEqualTo(address);
        assertThat(asked).as("one question at a time").hasValue(2);
        released.countDown();
        assertThat(host.address(LONG)).isEqualTo(address);
    }

    @Test
    void a_tcp_checker_is_up_if_any_address_accepts() throws Exception {
        InetAddress down = InetAddress.ofLiteral("127.0.0.2");
        InetAddress up = InetAddress.ofLiteral("127.0.0.1");
        try (var server = new ServerSocket(0, 5, up)) {
            var target = new Checker.Target(NAME, server.getLocalPort(), LONG, LONG);
            var probe = new TcpProbe(target, new Host(NAME, _ -> List.of(down, up)));

            assertThat(probe.ask().good()).isTrue();
        }
    }

    @Test
    void a_name_that_was_never_known_is_told() {
        asked.set(2);
        assertThatThrownBy(() -> new Host(NAME, this::find).address(LONG))
                .isInstanceOf(UnknownHostException.class)
                .hasMessageContaining("server.example");
    }
}
