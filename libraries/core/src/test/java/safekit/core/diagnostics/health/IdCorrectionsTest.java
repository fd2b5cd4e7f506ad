package safekit.core.diagnostics.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class IdCorrectionsTest {
    private final NodeFacts source =
            new NodeFacts(
                    "node1",
                    List.of(
                            user("shop", 105),
                            new Fact.Owner("/srv/shop", Fact.Kind.USER, 105, true)));

    private static Fact user(String name, long uid) {
        return new Fact.Account(Fact.Kind.USER, name, uid, 100, "/", "/bin/false");
    }

    private IdCorrections with(Fact... accounts) {
        return IdCorrections.of(source, new NodeFacts("node2", List.of(accounts)));
    }

    @Test
    void another_id_or_a_taken_one_is_corrected() {
        for (Fact account : List.of(user("shop", 106), user("mail", 105))) {
            assertThat(with(account).arguments()).containsExactly("user:shop:105");
            assertThat(with(account).fatal()).isTrue();
        }
    }

    @Test
    void an_equal_id_or_a_free_one_needs_no_correction() {
        assertThat(with(user("shop", 105)).arguments()).isEmpty();
        assertThat(with().arguments()).isEmpty();
    }
}
