package safekit.linux.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static safekit.linux.net.TestNetwork.address;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Host a watches an address. The background thread inherits the namespace of its starter. */
class AddressWatchTest {
    private static final String VIP = "10.99.0.100";
    private static final Duration LIMIT = Duration.ofMillis(120);
    private static final Duration LONG = Duration.ofHours(1);
    private static final MacAddress B = MacAddress.parse("02:99:00:00:00:02");

    /** Each probe, in the background or not, asks once for the MAC addresses to ignore. */
    private final AtomicInteger probes = new AtomicInteger();

    private TestNetwork network;

    @BeforeEach
    void build() throws Exception {
        network = new TestNetwork();
    }

    @AfterEach
    void remove() throws Exception {
        network.close();
    }

    private static List<AddressProbe.Target> targets(String text) throws IOException {
        return List.of(new AddressProbe.Target("eth0", address(text)));
    }

    private List<MacAddress> ignored() {
        probes.incrementAndGet();
        return List.of();
    }

    /** Starts a watch, and returns when host c has seen this many of its questions. */
    private AddressWatch watching(Duration lifetime, int questions) throws Exception {
        var watch = new AddressWatch(() -> targets(VIP), this::ignored, LIMIT, lifetime);
        return network.in(
                "c",
                () -> {
                    Interface link = Interfaces.read().required("eth0");
                    try (var socket = PacketSocket.open(link, PacketSocket.ARP)) {
                        network.in("a", () -> started(watch));
                        for (int i = 0; i < questions; i++) {
                            assertThat(socket.receive(120_000)).isNotEmpty();
                        }
                    }
                    return watch;
                });
    }

    private static AddressWatch started(AddressWatch watch) {
        watch.start();
        return watch;
    }

    private static void awaitEndOfProbe() throws Exception {
        TestNetwork.await(
                "the background probe ends",
                () ->
                        Thread.getAllStackTraces().keySet().stream()
                                .noneMatch(thread -> thread.getName().equals("address probe")));
    }

    private AddressProbe.Answer check(AddressWatch watch, String text) throws Exception {
        return network.in("a", () -> watch.check(targets(text)));
    }

    @Test
    void a_free_address_needs_no_second_probe() throws Exception {
        assertThat(check(watching(LONG, 4), VIP)).isEqualTo(new AddressProbe.Free());
        assertThat(probes).hasValue(1);
        awaitEndOfProbe();
    }

    @Test
    void a_check_waits_for_the_first_answers() throws Exception {
        network.ip("b", "addr add " + VIP + "/24 dev eth0");
        assertThat(check(watching(LONG, 0), VIP))
                .isEqualTo(new AddressProbe.Taken(address(VIP), B));
    }

    @Test
    void a_host_that_takes_the_address_after_the_first_questions_is_found() throws Exception {
        AddressWatch watch = watching(LONG, 4);
        network.ip("b", "addr add " + VIP + "/24 dev eth0");
        awaitEndOfProbe();
        assertThat(check(watch, VIP)).isEqualTo(new AddressProbe.Taken(address(VIP), B));
    }

    @Test
    void a_host_that_has_released_the_address_since_does_not_count() throws Exception {
        network.ip("b", "addr add " + VIP + "/24 dev eth0");
        AddressWatch watch = watching(LONG, 1);
        awaitEndOfProbe();
        network.ip("b", "addr del " + VIP + "/24 dev eth0");
        assertThat(check(watch, VIP)).isEqualTo(new AddressProbe.Free());
    }

    @Test
    void the_result_of_an_expired_probe_is_not_used() throws Exception {
        AddressWatch watch = watching(LIMIT.multipliedBy(2), 0);
        awaitEndOfProbe();
        network.ip("b", "addr add " + VIP + "/24 dev eth0");
        assertThat(check(watch, VIP)).isEqualTo(new AddressProbe.Taken(address(VIP), B));
    }

    @Test
    void the_result_for_another_address_is_not_used() throws Exception {
        assertThat(check(watching(LONG, 4), "10.99.0.2"))
                .isEqualTo(new AddressProbe.Taken(address("10.99.0.2"), B));
    }

    @Test
    void an_interface_that_went_down_fails_the_check() throws Exception {
        AddressWatch watch = watching(LONG, 4);
        network.ip("a", "link set eth0 down");
        awaitEndOfProbe();
        assertThatThrownBy(() -> check(watch, VIP)).isInstanceOf(IOException.class);
    }
}
