package safekit.node.farm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import safekit.linux.concurrent.Deadline;

/** A module that stops waits for an answer of its balancer. Without one it would hang for ever. */
class BalancerThreadTest {
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final BalancerThread worker = new BalancerThread(failures::add);

    @AfterEach
    void close() {
        worker.close();
    }

    @Test
    void what_cannot_be_looked_at_now_is_looked_at_again() throws Exception {
        var looks = new AtomicInteger();
        var over = new CompletableFuture<Boolean>();
        worker.when(
                () -> {
                    if (looks.incrementAndGet() < 3) {
                        throw new IOException("the connections cannot be counted");
                    }
                    return true;
                },
                () -> over.complete(true),
                Deadline.never());
        assertThat(over.get()).isTrue();
        assertThat(looks).hasValue(3);
        assertThat(failures).hasSize(2).containsOnly("the connections cannot be counted");
    }

    @Test
    void who_waits_is_told_at_the_end_of_the_time_too() throws Exception {
        var over = new CompletableFuture<Boolean>();
        worker.when(
                () -> {
                    throw new IOException("never");
                },
                () -> over.complete(true),
                Deadline.after(Duration.ZERO));
        assertThat(over.get()).isTrue();
    }
}
