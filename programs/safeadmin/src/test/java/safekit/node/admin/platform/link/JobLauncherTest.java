package safekit.node.admin.platform.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import safekit.api.Arguments;
import safekit.api.catalog.BackupOperations;
import safekit.linux.concurrent.Poll;
import safekit.node.admin.platform.link.JobLauncher.Retry;
import safekit.node.cluster.ClusterCommands;
import safekit.node.cluster.ClusterFiles;
import safekit.node.home.Home;

class JobLauncherTest {
    private static final Home HOME = new Home(Path.of("/nowhere"), Path.of("/nowhere"));
    private static final Arguments<?> JOB = BackupOperations.NOW.forModule("db");
    private static final Instant DUE = Instant.EPOCH;
    private static final Retry AT_ONCE = Retry.fromStart(Duration.ZERO, Duration.ZERO);
    private static final Retry HOURS = Retry.fromStart(Duration.ofHours(1), Duration.ofHours(3));

    private final Semaphore ends = new Semaphore(0);
    private final AtomicInteger attempts = new AtomicInteger();
    private final JobLauncher jobs =
            new JobLauncher(
                    new NodeClient(
                            HOME,
                            new ClusterCommands(new ClusterFiles(HOME.cluster()), _ -> {}),
                            (_, answer) -> {
                                ends.acquireUninterruptibly();
                                answer.error("Error: attempt " + attempts.incrementAndGet());
                                return 1;
                            }));

    private void launch(Instant due, Retry retry) {
        jobs.launch(JOB, due, retry, reason -> reason + " failed");
    }

    private void endAttempt() {
        ends.release();
        assertThat(Poll.until(Duration.ofMinutes(1), Duration.ofMillis(5), jobs::isIdle)).isTrue();
    }

    @Test
    void a_failure_is_reported_until_the_next_attempt_has_ended() {
        launch(DUE, AT_ONCE);
        endAttempt();
        launch(DUE, AT_ONCE);
        assertThat(jobs.isRunning(JOB)).isTrue();
        assertThat(jobs.failure(JOB, DUE)).isEqualTo("attempt 1 failed");
        endAttempt();
        assertThat(jobs.failure(JOB, DUE)).isEqualTo("attempt 2 failed");
    }

    @Test
    void only_a_new_due_time_ends_the_pause_early() {
        launch(DUE, HOURS);
        endAttempt();
        launch(DUE, HOURS);
        assertThat(jobs.isIdle()).isTrue();

        Instant later = DUE.plusSeconds(1);
        launch(later, HOURS);
        assertThat(jobs.isRunning(JOB)).isTrue();
        assertThat(jobs.failure(JOB, later)).isEmpty();
        endAttempt();
    }

    @Test
    void the_pause_doubles_up_to_the_longest() {
        assertThat(HOURS.after(Duration.ofHours(1))).hasHours(2);
        assertThat(HOURS.after(Duration.ofHours(2))).hasHours(3);
    }
}
