package safekit.sim.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import safekit.core.imports.ImportRule;

class ImportSimulationTest {
    private static final int FAULTS = Integer.getInteger("sim.import.faults", 2);

    @ParameterizedTest
    @EnumSource
    void exactly_one_of_source_and_module_runs_with_the_last_write(Scenario scenario) {
        assertThat(ImportSimulation.search(scenario, FAULTS, Set.of(), "")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "EMPTY_NODE_IS_REFUSED, SERVER_OVER_SSH, 1, lost data",
        "PENDING_UNTIL_STARTED, SERVER_OVER_SSH, 1, outage",
        "EXISTING_IMAGE_IS_KEPT, LOCAL_SERVER_AND_EARLIER_IMAGE, 1, lost data",
        "COMMIT_IS_LATE, LOCAL_SERVER_AND_BROKEN_MODULE, 0, outage",
        "COMMIT_IS_EARLY, DOCKER_WITH_BIND_MOUNTS, 0, outage",
        "ADDRESS_RETURNS, LOCAL_SERVER_AT_ITS_ADDRESS, 0, outage",
        "CUTOVER_IS_RECORDED, SERVER_OVER_SSH, 1, outage",
        "CHANGED_FILES_ARE_COPIED, LOCAL_SERVER, 0, lost data",
        "POWER_FAILURE_VOIDS_THE_COPY, DOCKER_WITH_VOLUMES, 2, lost data"
    })
    void a_removed_rule_is_noticed(
            ImportRule removed, Scenario scenario, int faults, String violation) {
        assertThat(ImportSimulation.search(scenario, faults, Set.of(removed), violation))
                .get()
                .asString()
                .startsWith(violation);
        if (faults > 0) {
            // Without its rule, the import must still work until that many faults occur.
            assertThat(ImportSimulation.search(scenario, faults - 1, Set.of(removed), violation))
                    .isEmpty();
        }
    }
}
