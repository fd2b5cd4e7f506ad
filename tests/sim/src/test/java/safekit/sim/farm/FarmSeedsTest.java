package safekit.sim.farm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Runs a few seeds in each build. The property {@code sim.farm.seeds} sets their number, and {@code
 * sim.farm.nodes} the minimum farm size, up to 64.
 */
class FarmSeedsTest {
    private static final int SEEDS = Integer.getInteger("sim.farm.seeds", 50);
    private static final int NODES = Integer.getInteger("sim.farm.nodes", 2);

    private record Seed(long seed, FarmSimulation.Result result) {}

    @Test
    void no_seed_breaks_an_invariant() {
        var all =
                LongStream.rangeClosed(1, SEEDS)
                        .parallel()
                        .mapToObj(seed -> new Seed(seed, FarmSimulation.run(seed, NODES)))
                        .toList();
        long views = all.stream().mapToLong(each -> each.result().views()).sum();
        long nodes = all.stream().mapToLong(each -> each.result().nodes()).sum();
        System.out.printf("%d farms, %d nodes, %d views%n", all.size(), nodes, views);
        assertThat(all.stream().filter(each -> !each.result().violation().isEmpty())).isEmpty();
        assertThat(views).as("views change").isGreaterThan(10L * SEEDS);
    }
}
