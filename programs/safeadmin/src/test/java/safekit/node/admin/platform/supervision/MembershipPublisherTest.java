package safekit.node.admin.platform.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.ProblemCodec;

/** What safeadmin reports for a module process that does not answer. */
class MembershipPublisherTest {
    private static final String REPORT = "state=ALONE Ready;copy=GOOD";
    private static final String ANSWER = "ALONE ALONE Ready 7 consistent\n" + REPORT;

    private final MembershipPublisher sight = new MembershipPublisher();

    @Test
    void a_hang_is_reported_with_the_last_state() {
        sight.answered("db", ANSWER);
        assertNotResponding(sight.unanswered("db"), "ALONE Ready");
    }

    @Test
    void a_hang_before_the_first_answer_is_reported_until_the_process_answers() {
        assertNotResponding(sight.unanswered("db"), "WAIT Transient");
        sight.markUnresponsive("db", System.nanoTime(), false);
        assertNotResponding(sight.conditions().getOrDefault("db", ""), "WAIT Transient");
        sight.answered("db", ANSWER);
        assertThat(sight.conditions()).containsEntry("db", REPORT);
    }

    @Test
    void a_kill_before_the_first_answer_is_reported() {
        sight.markUnresponsive("db", System.nanoTime(), true);
        assertNotResponding(sight.conditions().getOrDefault("db", ""), "WAIT NotReady");
    }

    private static void assertNotResponding(String report, String state) {
        assertThat(report).startsWith("state=" + state + ";");
        List<Problem> problems = ProblemCodec.parseAll(report.lines().skip(1).toList());
        assertThat(problems)
                .extracting(Problem::code)
                .containsExactly(ProblemCode.MODULE_NOT_RESPONDING);
    }
}
