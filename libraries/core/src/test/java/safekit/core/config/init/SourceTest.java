package safekit.core.config.init;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What {@code init} on node1 shows and proposes as the source of a new mirror. */
class SourceTest {
    private static final DataSummary EMPTY = new DataSummary(0, 0, 0, true);
    private static final DataSummary FILES = new DataSummary(3, 123_456, 86_400, true);

    private static FirstStart start(DataSummary node1, DataSummary node2) {
        return new FirstStart("node1", new TreeMap<>(Map.of("node1", node1, "node2", node2)));
    }

    @Test
    void the_default_is_doubtful_if_the_other_node_may_have_more_data() {
        assertThat(start(new DataSummary(1, 10, 1, true), FILES).isDefaultDoubtful()).isTrue();
        assertThat(start(FILES, DataSummary.UNKNOWN).isDefaultDoubtful()).isTrue();
        assertThat(start(FILES, FILES).isDefaultDoubtful()).isFalse();
        assertThat(
                        start(new DataSummary(4, 742, 2, true), new DataSummary(2, 3154, 1, true))
                                .isDefaultDoubtful())
                .isFalse();
        assertThat(start(EMPTY, FILES).isDefaultDoubtful()).isFalse();
    }

    @Test
    void an_empty_node_is_never_proposed_when_the_other_has_files() {
        assertThat(start(EMPTY, FILES).defaultSource()).isEqualTo("node2");
        assertThat(start(FILES, EMPTY).defaultSource()).isEqualTo("node1");
        assertThat(start(FILES, FILES).defaultSource()).isEqualTo("node1");
        assertThat(start(EMPTY, EMPTY).defaultSource()).isEqualTo("node1");
    }

    @Test
    void it_warns_of_the_files_that_are_replaced() {
        assertThat(start(EMPTY, FILES).consequences("node2")).isEmpty();
        assertThat(start(EMPTY, FILES).consequences("node1"))
                .containsExactly(
                        "The files of node2 will be saved in its quarantine, and replaced by those of node1, which has none.");
    }

    @Test
    void a_node_that_cannot_count_is_not_shown_as_empty() {
        assertThat(start(FILES, DataSummary.UNKNOWN).table())
                .containsExactly(
                        "NODE     FILES    BYTES  NEWEST CHANGE",
                        "node1        3   123456  1970-01-02 00:00:00 UTC",
                        "node2  unknown  unknown  unknown");
        assertThat(DataSummary.parse(FILES.print())).isEqualTo(FILES);
        assertThat(DataSummary.parse("Error: init data is not available")).isNull();
    }
}
