package safekit.core.replication.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.Severity;

class UndecidedPathsTest {
    private static final UndecidedPaths FOUND =
            new UndecidedPaths(
                    List.of(
                            new UndecidedPaths.Place("/srv/themes", "/srv/themes/a.css"),
                            new UndecidedPaths.Place("/etc/site key", "/etc/site key")));

    @Test
    void it_is_a_warning_until_each_path_is_replicated_or_local() {
        Problem problem = FOUND.problem("shop", "node1").orElseThrow();
        assertThat(problem.severity()).isEqualTo(Severity.WARNING);
        assertThat(problem.remedies())
                .map(Fix::command)
                .containsExactly(
                        "safekit module add-directory /srv/themes -m shop --source node1",
                        "safekit module copy-files '/etc/site key' -m shop",
                        "safekit module declare-local -m shop");
        assertThat(FOUND.without(List.of("/srv/themes/dark", "/etc/site key")).paths())
                .containsExactly("/srv/themes");
        assertThat(FOUND.without(List.of("/srv", "/etc/site key")).problem("shop", "node1"))
                .isEmpty();
    }
}
