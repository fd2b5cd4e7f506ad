package safekit.core.ha.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import safekit.core.config.Fixtures;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.replication.Schedule;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.Text;

class IsolatedDrillTest {
    private static final ZonedDateTime NOON = ZonedDateTime.parse("2026-06-10T12:00:00Z");
    private static final long NOW = NOON.toInstant().toEpochMilli();
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final Drill.Setup SETUP =
            new Drill.Setup(NOW, "db", "root", "node1", "node1", "node2", null, null, null, 600);
    private static final Drill RUNNING = Drill.planned(SETUP).begin(DrillStep.START);
    private static final Drill FAILED = RUNNING.endedBy(failure("FATAL: bad setting"));
    private static final Drill INTERRUPTED = RUNNING.endedBy(Drill.interruption(Text.of("stop")));

    @Test
    void only_a_pass_closes_the_problem_of_a_scheduled_drill() {
        Drill inconclusive = RUNNING.endedBy(failure("Network is unreachable"));
        IsolatedDrillRecord stored = history(FAILED, RUNNING, INTERRUPTED, inconclusive);
        assertThat(stored.problems("node2", true, NOW + 9 * DAY).getFirst().cause())
                .contains("FATAL: bad setting");
        assertThat(stored.problems("node1", true, NOW)).isEmpty();
        assertThat(history(FAILED, RUNNING.passed()).problems("node2", true, NOW)).isEmpty();
    }

    @Test
    void without_a_schedule_a_failure_is_reported_for_a_day() {
        assertThat(history(FAILED).problems("node2", false, NOW + DAY - 1)).hasSize(1);
        assertThat(history(FAILED).problems("node2", false, NOW + DAY)).isEmpty();
    }

    @Test
    void an_interrupted_drill_stays_due_but_a_failed_one_does_not() {
        var daily = new Schedule("03:00");
        assertThat(IsolatedDrillRecord.due(history(INTERRUPTED), daily, NOW - DAY, NOON))
                .isEqualTo(NOON.withHour(3));
        assertThat(IsolatedDrillRecord.due(history(FAILED), daily, NOW - DAY, NOON))
                .isEqualTo(NOON.withHour(3).plusDays(1));
        assertThat(IsolatedDrillRecord.due(null, daily, NOW + 99 * DAY, NOON)).isBefore(NOON);
    }

    @Test
    void the_real_outcome_wins_over_a_presumed_interruption() {
        IsolatedDrillRecord orphaned = history(RUNNING).orphaned();
        assertThat(orphaned.replaces(history(RUNNING))).isTrue();
        assertThat(history(RUNNING).replaces(orphaned)).isFalse();
        assertThat(history(RUNNING, FAILED).replaces(orphaned)).isTrue();
        assertThat(orphaned.replaces(history(RUNNING, FAILED))).isFalse();
    }

    @Test
    void the_secondary_is_not_blamed_for_what_the_sandbox_lacks() {
        for (String error :
                List.of(
                        "connect: Network is unreachable",
                        "cannot open /nfs/key",
                        "Unit nfs.mount not found")) {
            assertThat(RUNNING.endedBy(failure(error)).foundFault()).as(error).isFalse();
        }
        assertThat(RUNNING.endedBy(failure("cannot open /srv/nfs/key")).foundFault()).isTrue();
    }

    @Test
    void templates_that_cannot_be_isolated_are_refused() {
        for (String name : List.of("nfs", "kvm", "container", "ocf", "aws", "hetzner", "nginx")) {
            assertThat(IsolatedDrillRefusals.ofModule(template(name))).as(name).isPresent();
        }
        for (String name : List.of("postgresql", "mariadb", "redis", "samba", "mirror")) {
            assertThat(IsolatedDrillRefusals.ofModule(template(name))).as(name).isEmpty();
        }
    }

    private static Problem failure(String quote) {
        return new IsolatedDrillFailure(Text.of("It failed."), quote)
                .toProblem(SETUP, template("mirror"), List.of("/nfs"));
    }

    private static IsolatedDrillRecord history(Drill... drills) {
        IsolatedDrillRecord stored = null;
        for (Drill each : drills) {
            stored = IsolatedDrillRecord.after(stored, each, SandboxFindings.planned(List.of()));
        }
        return Objects.requireNonNull(stored);
    }

    @Test
    void a_whole_server_or_engine_can_have_both_drills_without_an_option() {
        for (String name : List.of("server", "docker")) {
            assertThat(IsolatedDrillRefusals.ofModule(template(name))).as(name).isEmpty();
            assertThat(DrillPlan.checkedPort(template(name), "")).as(name).contains(1);
        }
    }

    private static ModuleConfig template(String name) {
        Path file =
                Path.of(
                        System.getProperty("repository.root"),
                        "templates",
                        name,
                        "conf/userconfig.xml");
        String filled = Fixtures.text(file).replace("value=\"\"", "value=\"1\"");
        return Objects.requireNonNull(ModuleReader.read(name, filled, Map.of()).value());
    }
}
