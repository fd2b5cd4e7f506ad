package safekit.core.diagnostics.problem;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Problems between nodes of the same and of different versions. */
class ProblemCodecTest {
    private static final Problem SENT =
            ProblemCode.CHECKER_DOWN
                    .here()
                    .in("db")
                    .about("tcp.a;b%3B")
                    .with("detail", phrase("detail", Text.and(List.of("a\tb\n\033$1{item}", 7))))
                    .with(Impact.NOT_SERVING)
                    .with(new Suspension("maintenance", 60, 120, "alice", "disks; fans"))
                    .fixedBy(Fix.run("safekit log -m db").when("when.fixed"));

    private static Problem parse(String line) {
        return Objects.requireNonNull(ProblemCodec.parse(line));
    }

    @Test
    void any_text_arrives_as_text_and_can_be_translated() {
        Problem received = parse(ProblemCodec.print(SENT));
        assertThat(received).isEqualTo(SENT);
        assertThat(received.reportedBy("node1").what(Language.FRENCH))
                .isEqualTo("le checker tcp.a;b%3B échoue sur node1 : a b  $1{item} et 7");
    }

    @Test
    void the_fields_keep_their_places() {
        assertThat(ProblemCodec.print(SENT).split("\t", -1))
                .hasSize(10)
                .startsWith(
                        "ATTENTION",
                        "NOT_SERVING",
                        "db",
                        SENT.what(),
                        SENT.cause(),
                        "When the cause is fixed",
                        "",
                        "safekit log -m db",
                        "suspension=maintenance;60;120;alice;disks; fans");
    }

    @Test
    void a_line_without_a_code_keeps_its_meaning() {
        Problem problem =
                parse("DOWN\tNOT_SERVING\tdb\tredis is down on {node}\t\tFirst\t\tdmesg")
                        .reportedBy("node2");
        assertThat(problem.code()).isEqualTo(ProblemCode.OTHER);
        assertThat(problem.severity()).isEqualTo(Severity.CRITICAL);
        assertThat(problem.impact()).isEqualTo(Impact.NOT_SERVING);
        assertThat(problem.what()).isEqualTo("redis is down on node2");
        assertThat(problem.remedies()).containsExactly(new Fix(Text.of("First"), "node2", "dmesg"));
    }

    @Test
    void what_only_a_later_version_knows_is_shown_in_its_english_words() {
        String line = ProblemCodec.print(SENT);
        for (String later :
                List.of(
                        line.replace("CHECKER_DOWN", "LATER"),
                        line.replace("P;detail", "P;later"),
                        line.replace(";N;", ";X;"),
                        line.substring(0, line.length() - 5))) {
            assertThat(parse(later).code()).isEqualTo(ProblemCode.OTHER);
            assertThat(parse(later).what()).isEqualTo(SENT.what());
        }
    }
}
