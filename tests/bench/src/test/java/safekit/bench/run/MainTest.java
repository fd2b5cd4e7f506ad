package safekit.bench.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MainTest {

    @Test
    void a_built_area_is_not_refused() {
        assertThat(Main.refusal("failover")).isEmpty();
        assertThat(Main.refusal("replication")).isEmpty();
    }

    @Test
    void an_unknown_area_is_refused_with_the_list() {
        assertThat(Main.refusal("speed"))
                .isEqualTo(
                        "Error: There is no area `speed`."
                                + " AREA=applications|bucket|commit|console|database|drbd|failover|farm|footprint|history|network|outage|replica|replication|resync|scale|server|sim|watch|web"
                                + " can be measured.");
    }
}
