package safekit.core.diagnostics.health;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static safekit.core.diagnostics.health.Examples.PRIM;
import static safekit.core.diagnostics.health.Examples.SECOND;
import static safekit.core.diagnostics.health.Examples.STOP;
import static safekit.core.diagnostics.health.Examples.compare;
import static safekit.core.diagnostics.health.Examples.pairWithUids;
import static safekit.core.diagnostics.health.Examples.primary;
import static safekit.core.diagnostics.health.Examples.secondary;
import static safekit.core.diagnostics.health.Examples.silent;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import safekit.core.base.DisplayState;
import safekit.core.base.Substate;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.ha.maintenance.DrainPlan;

class HealthWatchTest {
    private static final String PENDING = "The first health check has not finished";
    private final HealthWatch watch = new HealthWatch("db");

    @BeforeEach
    void configure() {
        watch.setDirectories(Examples.DATA);
    }

    private boolean isDue(long second, DisplayState... states) {
        return watch.observe(
                new HealthWatch.Observation(List.of(states), List.of()), ofSeconds(second));
    }

    private List<String> problems() {
        return watch.problems().stream().map(each -> each.what()).toList();
    }

    @Test
    void a_new_pair_is_not_well_before_its_owners_are_compared() {
        assertThat(isDue(0, STOP, STOP)).isTrue();
        watch.finished(pairWithUids(102, 102), ofSeconds(0));
        assertThat(problems()).isEmpty();

        assertThat(isDue(1, PRIM, SECOND)).isTrue();
        assertThat(problems()).containsExactly(PENDING);
        watch.finished(compare(silent("node1", Fact.Cause.TIMEOUT), secondary()), ofSeconds(1));
        assertThat(problems()).containsExactly(PENDING);
        watch.finished(pairWithUids(102, 102), ofSeconds(2));
        assertThat(problems()).isEmpty();

        assertThat(isDue(3, SECOND, PRIM)).isTrue();
        assertThat(problems()).as("after a switchover").isEmpty();
    }

    @Test
    void a_volume_with_little_space_is_full_while_the_application_fails() {
        var volume = new Fact.Volume(Examples.DATA, "/", "ext4", false, 1 << 30, 9 << 20, 100, 50);
        ModuleHealth health = compare(primary(volume), secondary(volume));
        watch.setOwnNode("node1");
        assertThat(isDue(0, PRIM, SECOND)).isTrue();
        watch.finished(health, ofSeconds(0));
        assertThat(watch.problems()).noneMatch(each -> each.code() == ProblemCode.VOLUME_FULL);

        watch.setApplicationFails(true);
        assertThat(isDue(0, PRIM, SECOND)).as("at once").isTrue();
        assertThat(watch.problems())
                .filteredOn(each -> each.code() == ProblemCode.VOLUME_FULL)
                .map(Problem::id)
                .containsExactly("VOLUME_FULL/db/node1/" + Examples.DATA);
    }

    @Test
    void the_check_waits_for_the_application_to_start_but_at_most_a_minute() {
        var starting = new DisplayState(PRIM.state(), Substate.Transient);
        assertThat(isDue(0, PRIM, SECOND)).isTrue();
        watch.finished(pairWithUids(102, 102), ofSeconds(0));
        assertThat(isDue(1, starting, SECOND)).isFalse();
        assertThat(isDue(2, PRIM, SECOND)).isTrue();
        watch.finished(pairWithUids(102, 102), ofSeconds(2));
        assertThat(isDue(61, SECOND, starting)).isFalse();
        assertThat(isDue(62, SECOND, starting)).isTrue();
        watch.finished(pairWithUids(102, 101), ofSeconds(62));
        assertThat(isDue(63, SECOND, starting)).as("with an open error").isTrue();
    }

    @Test
    void an_older_peer_does_not_keep_the_pair_from_being_well() {
        assertThat(isDue(0, SECOND, PRIM)).isTrue();
        watch.finished(compare(silent("node1", Fact.Cause.OLD_VERSION), secondary()), ofSeconds(0));
        assertThat(problems()).isEmpty();
    }

    @Test
    void the_check_is_repeated_each_minute_and_each_second_while_an_error_is_open() {
        assertThat(isDue(0, PRIM, SECOND)).isTrue();
        watch.finished(pairWithUids(102, 102), ofSeconds(0));
        assertThat(isDue(59, PRIM, SECOND)).isFalse();
        assertThat(isDue(60, PRIM, SECOND)).isTrue();
        watch.finished(pairWithUids(102, 101), ofSeconds(60));
        assertThat(isDue(61, PRIM, SECOND)).isTrue();
    }

    @Test
    void a_first_check_that_timed_out_on_a_slow_node_is_not_repeated_at_once() {
        var late = new Fact.Gap(Fact.Topic.SERVICES, "late", true);
        assertThat(isDue(0, PRIM, SECOND)).isTrue();
        watch.finished(compare(primary(), secondary(late)), ofSeconds(0));
        assertThat(problems()).containsExactly(PENDING);
        assertThat(isDue(19, PRIM, SECOND)).isFalse();
        assertThat(isDue(20, PRIM, SECOND)).isTrue();
    }

    @Test
    void an_error_stays_open_until_a_check_shows_that_it_is_fixed() {
        assertThat(isDue(0, PRIM, SECOND)).isTrue();
        watch.finished(pairWithUids(102, 101), ofSeconds(0));
        watch.finished(compare(silent("node1", Fact.Cause.OFFLINE), secondary()), ofSeconds(1));
        var changingState = new NodeFacts("node1", List.of());
        watch.finished(compare(changingState, secondary()), ofSeconds(1));
        assertThat(problems())
                .containsExactly("The user postgres has uid 102 on node1 and uid 101 on node2");
        watch.finished(pairWithUids(102, 102), ofSeconds(2));
        assertThat(problems()).isEmpty();
    }

    @Test
    void a_broken_package_is_reported_until_its_repair_has_finished() {
        var broken = new Fact.BrokenPackage("redis-server", "half-installed");
        var repairing = new Fact.Gap(Fact.Topic.PACKAGES, "the package manager is running", false);
        watch.finished(compare(primary(), secondary(broken)), ofSeconds(0));
        watch.finished(compare(primary(), secondary(repairing)), ofSeconds(1));
        assertThat(problems())
                .containsExactly(
                        "The application is not completely installed on node2: redis-server (half-installed)");
        watch.finished(compare(primary(), secondary()), ofSeconds(2));
        assertThat(problems()).isEmpty();
    }

    @Test
    void a_failed_request_or_a_late_services_check_delays_only_the_first_verdict() {
        ModuleHealth failed = compare(silent("node1", Fact.Cause.FAILED), secondary());
        ModuleHealth late =
                compare(primary(), secondary(new Fact.Gap(Fact.Topic.SERVICES, "late", true)));
        assertThat(isDue(0, SECOND, PRIM)).isTrue();
        watch.finished(failed, ofSeconds(0));
        assertThat(problems()).containsExactly(PENDING);
        assertThat(watch.problems().getFirst().cause()).endsWith("failed: detail");
        watch.finished(late, ofSeconds(1));
        assertThat(problems()).containsExactly(PENDING);

        for (ModuleHealth health : List.of(pairWithUids(102, 102), failed, late)) {
            watch.finished(health, ofSeconds(2));
            assertThat(problems()).isEmpty();
        }
    }

    @Test
    void a_cluster_without_a_key_can_be_well() {
        assertThat(isDue(0, SECOND, PRIM)).isTrue();
        watch.finished(compare(silent("node1", Fact.Cause.NO_KEY), secondary()), ofSeconds(0));
        assertThat(problems()).isEmpty();
    }

    @Test
    void an_error_prevents_a_drain_only_towards_the_node_that_has_it() {
        watch.finished(pairWithUids(102, 101), ofSeconds(0));
        watch.setOwnNode("node2");
        assertThat(DrainPlan.obstacle("node2", "db", watch.problems()))
                .endsWith("The user postgres has uid 102 on node1 and uid 101 on node2");
        assertThat(DrainPlan.obstacle("node2", "other", watch.problems())).isEmpty();
        assertThat(watch.problems()).noneMatch(each -> each.impact().isImmediate());
        watch.setOwnNode("node1");
        assertThat(DrainPlan.obstacle("node1", "db", watch.problems())).isEmpty();
    }
}
