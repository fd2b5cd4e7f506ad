package safekit.linux.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WaitingTest {
    private static final Duration SHORT = Duration.ofMillis(20);
    private static final Duration LONG = Duration.ofHours(1);

    private final AtomicInteger checks = new AtomicInteger();

    @Test
    void a_huge_timeout_does_not_overflow() {
        assertThat(Deadline.after(Duration.ofSeconds(Long.MAX_VALUE)).hasPassed()).isFalse();
        assertThat(Deadline.after(SHORT.negated()).remaining()).isZero();
    }

    @Test
    void polling_ends_with_the_condition_or_the_timeout() {
        assertThat(Poll.until(Duration.ZERO, LONG, () -> true)).isTrue();
        assertThat(Poll.until(LONG, SHORT, () -> checks.incrementAndGet() == 3)).isTrue();
        assertThat(Poll.until(SHORT, LONG, () -> false)).isFalse();
    }

    @Test
    void an_interrupted_thread_polls_no_faster_and_stays_interrupted() {
        Thread.currentThread().interrupt();
        assertThat(Poll.until(SHORT, LONG, () -> checks.incrementAndGet() > 2)).isFalse();
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void a_blocking_call_keeps_the_interrupt() {
        var empty = new LinkedBlockingQueue<String>();
        Thread.currentThread().interrupt();
        Interrupts.run(empty::take);
        assertThat(Interrupts.orElse(empty::take, "fallback")).isEqualTo("fallback");
        assertThatThrownBy(() -> Interrupts.orFail("the queue", empty::take))
                .isInstanceOf(InterruptedIOException.class)
                .hasMessage("interrupted while waiting for the queue");
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void a_periodic_task_runs_when_woken_and_ends_when_closed() throws InterruptedException {
        var runs = new LinkedBlockingQueue<Thread>();
        Thread thread;
        try (var task = new PeriodicTask("test", LONG, () -> runs.put(Thread.currentThread()))) {
            task.start();
            thread = runs.take();
            task.wake();
            assertThat(runs.take()).isSameAs(thread);
        }
        thread.join();
        assertThat(runs).isEmpty();
    }
}
