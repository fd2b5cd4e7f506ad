package safekit.sim.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.core.ha.site.MoveRule;

class MoveSimulationTest {
    private static final int SEEDS = Integer.getInteger("sim.move.seeds", 5000);

    @Test
    void every_schedule_keeps_the_invariants() {
        assertThat(firstViolation(SEEDS, Set.of())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "WAITING_OWNER_RESTARTS, 250, needless outage",
        "STOPPED_OWNER_RESTARTS, 36033, needless outage",
        "UNSEEN_PEER_LOSES_IDS, 36033, lost data",
        "FAILBACK_NAMES_ITS_RECEIVER, 959, no way back",
        "RECEIVED_DATA_STARTS, 310, lost data",
        "PROMOTED_DATA_IS_KEPT, 3, lost data",
        "SUCCESS_NEEDS_APPLICATION, 3, false success",
        "STOPPED_SITE_SENDS, 195, no way back",
        "PLANNED_MOVE_WITHOUT_SECONDARY, 5187, false success",
        "PLANNED_MOVE_NAMES_ITS_POINT, 12242, false success",
        "PLANNED_MOVE_IS_DATED, 98246, false success",
        "REJOIN_EXCLUDES_FAILBACK, 40582, no way back",
        "PAIR_ASKS_AT_BOOT, 104, two owners"
    })
    void a_removed_rule_is_noticed(MoveRule removed, long seed, String violation) {
        assertThat(MoveSimulation.run(seed, Set.of())).isEmpty();
        // The seed only saves time. A change of the model may need another one.
        assertThat(
                        MoveSimulation.run(seed, Set.of(removed))
                                .or(() -> firstViolation(200_000, Set.of(removed))))
                .get()
                .asString()
                .startsWith(violation);
    }

    private static Optional<String> firstViolation(int seeds, Set<MoveRule> removed) {
        return LongStream.rangeClosed(1, seeds)
                .mapToObj(seed -> MoveSimulation.run(seed, removed))
                .flatMap(Optional::stream)
                .findFirst();
    }
}
