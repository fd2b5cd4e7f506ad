package safekit.linux.net;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.linux.net.TestNetwork.address;

import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EchoTest {
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final Duration SHORT = Duration.ofMillis(300);

    private static TestNetwork network;

    @BeforeAll
    static void build() throws Exception {
        network = new TestNetwork();
    }

    @AfterAll
    static void remove() throws Exception {
        network.close();
    }

    private static boolean answers(String host, Duration limit) throws Exception {
        return network.in("a", () -> Echo.answers(address(host), limit));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.99.0.2", "fd99::2", "10.99.0.1", "127.0.0.1", "::1"})
    void a_host_that_is_there_answers(String host) throws Exception {
        assertThat(answers(host, LONG)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.99.0.77", "fd99::77", "192.0.2.1", "2001:db8::1"})
    void nobody_answers_for_a_host_that_is_not_there(String host) throws Exception {
        assertThat(answers(host, SHORT)).isFalse();
    }

    @Test
    void a_host_that_comes_within_the_limit_is_asked_again() throws Exception {
        var answer = network.start("a", () -> Echo.answers(address("10.99.0.50"), LONG));
        TestNetwork.await(
                "the first question is out",
                () -> network.ip("a", "neigh show 10.99.0.50").contains("10.99.0.50"));
        network.ip("b", "addr add 10.99.0.50/24 dev eth0");
        assertThat(answer.join()).isTrue();
    }
}
