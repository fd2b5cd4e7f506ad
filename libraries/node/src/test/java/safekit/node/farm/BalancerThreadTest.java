package safekit.node.farm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import safekit.linux.concurrent.Deadline;

/** A stopping module waits for its balancer's callback, and would hang without it. */
class BalancerThreadTest {
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final BalancerThread worker = new BalancerThread(failures::add);

    @AfterEach
    void close() {
        worker.close();
    }

    @Test
    void failed_check_is_retried() throws Exception {
        var checks = new AtomicInteger();
        var done = new CompletableFuture<Boolean>();
        worker.when(
                () -> {
                    if (checks.incrementAndGet() < 3) {
                        throw new IOException("the connections cannot be counted");
                    }
                    return true;
                },
                () -> done.complete(true),
                Deadline.never());
        assertThat(done.get()).isTrue();
        assertThat(checks).hasValue(3);
        assertThat(failures).hasSize(2).containsOnly("the connections cannot be counted");
    }

    @Test
    void callback_runs_at_the_deadline() throws Exception {
        var done = new CompletableFuture<Boolean>();
        worker.when(
                () -> {
                    throw new IOException("never");
                },
                () -> done.complete(true),
                Deadline.after(Duration.ZERO));
        assertThat(done.get()).isTrue();
    }

    /** When the cluster changes, the old link can deliver a view after its balancer was closed. */
    @Test
    void a_task_after_the_close_is_discarded() {
        var closed = new BalancerThread(_ -> {});
        var ran = new AtomicBoolean();
        closed.close();

        closed.run(() -> ran.set(true));

        assertThat(ran).isFalse();
    }
}
