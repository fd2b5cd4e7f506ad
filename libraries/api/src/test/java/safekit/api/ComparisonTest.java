package safekit.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ComparisonTest {
    @Test
    void it_lists_only_what_differs() {
        var found =
                Comparison.of(
                        Map.of("same", 1, "gone", 2, "empty", ""),
                        Map.of("same", 1, "new", 3),
                        Set.of());

        assertThat(found)
                .isEqualTo(
                        new Comparison(
                                Map.of("gone", "2", "new", ""), Map.of("gone", "", "new", "3")));
    }

    @Test
    void a_changed_secret_is_reported_without_its_values() {
        var found =
                Comparison.of(
                        Map.of("access", Map.of("id", "a", "key", "b")),
                        Map.of("access", Map.of("id", "a", "key", "c")),
                        Set.of("access.id", "access.key"));

        assertThat(found)
                .isEqualTo(
                        new Comparison(
                                Map.of("access.key", "(secret)"),
                                Map.of("access.key", "(new secret)")));
    }
}
