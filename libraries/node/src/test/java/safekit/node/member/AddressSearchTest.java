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
    private static final InetSocketAddress HERE = new InetSocketAddress(4803);
    private static final List<LanRoutes> FIRST = with(1);
    private static final List<LanRoutes> ALL = with(1, 2);

    private final AtomicInteger asked = new AtomicInteger();

    private static List<LanRoutes> with(Integer... peers) {
        Map<Integer, InetSocketAddress> there =
                Stream.of(peers).collect(Collectors.toMap(each -> each, _ -> HERE));
        return List.of(new LanRoutes(0, HERE, there));
    }

    /** Stands for a name server that fails for a while and then knows only the second node. */
    private List<LanRoutes> answer(Collection<String> missing) {
        missing.addAll(List.of("a name"));
        return switch (asked.incrementAndGet()) {
            case 1 -> FIRST;
            case 2 -> List.of();
            case 3 -> with(2);
            default -> {
                missing.clear();
                yield ALL;
            }
        };
    }

    @Test
    void who_is_known_is_told_at_once_and_stays_and_the_others_follow() throws Exception {
        BlockingQueue<List<LanRoutes>> told = new LinkedBlockingQueue<>();
        new AddressSearch("names", new AddressBook(this::answer), told::add).start();
        assertThat(told.poll(120, TimeUnit.SECONDS)).isEqualTo(FIRST);
        assertThat(told.poll(120, TimeUnit.SECONDS)).isEqualTo(ALL);
    }
}
