package safekit.node.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AddressSearchTest {
    private static final InetSocketAddress ADDRESS = new InetSocketAddress(4803);
    private static final List<LanRoutes> FIRST = routesTo(1);
    private static final List<LanRoutes> ALL = routesTo(1, 2);

    private final AtomicInteger lookups = new AtomicInteger();

    private static List<LanRoutes> routesTo(Integer... peers) {
        Map<Integer, InetSocketAddress> addresses =
                Stream.of(peers).collect(Collectors.toMap(each -> each, _ -> ADDRESS));
        return List.of(new LanRoutes(0, ADDRESS, addresses));
    }

    /** Simulates a name server that fails for a while and then resolves only the second node. */
    private List<LanRoutes> lookUp(Collection<String> missing) {
        missing.addAll(List.of("a name"));
        return switch (lookups.incrementAndGet()) {
            case 1 -> FIRST;
            case 2 -> List.of();
            case 3 -> routesTo(2);
            default -> {
                missing.clear();
                yield ALL;
            }
        };
    }

    @Test
    void addresses_are_reported_as_they_resolve_and_survive_dns_failures() throws Exception {
        BlockingQueue<List<LanRoutes>> reported = new LinkedBlockingQueue<>();
        new AddressSearch("names", new AddressBook(this::lookUp), reported::add).start();
        assertThat(reported.poll(120, TimeUnit.SECONDS)).isEqualTo(FIRST);
        assertThat(reported.poll(120, TimeUnit.SECONDS)).isEqualTo(ALL);
    }
}
