package safekit.node.errd;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.diagnostics.problem.Impact;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCodec;
import safekit.node.problem.ProblemBoard;

/** What status is told about the services and processes of a running module. */
class ApplicationCheckTest {
    private static final String MONITORED = "<errd><services names='%S%' class='both'/></errd>";

    private final ProblemBoard board = new ProblemBoard();
    private RecordedSystemd systemd;

    @BeforeEach
    void boot(@TempDir Path root) throws IOException {
        systemd = new RecordedSystemd(root);
        systemd.unit("db.service", "ActiveState=failed");
    }

    @AfterEach
    void close() {
        board.close();
    }

    private static ModuleConfig config(String services, String errd) {
        String xml =
                "<safe><macro name='S' value='%s'/><service mode='light'>%s"
                                .formatted(services, errd)
                        + "<user><var name='SERVICES' value='%S%'/></user></service></safe>";
        return ModuleReader.read("userconfig.xml", xml, Map.of()).usable();
    }

    private ApplicationCheck started(ModuleConfig config) {
        var check = new ApplicationCheck("app", config, board, systemd.systemctl(), _ -> false);
        check.expect("both"::equals, _ -> true);
        return check;
    }

    /** Waits until there is exactly one problem for each text, and it contains that text. */
    private void awaitProblems(String... texts) {
        List<Problem> open;
        boolean expected;
        do {
            board.refresh();
            open = board.all();
            expected = open.size() == texts.length;
            for (int i = 0; expected && i < texts.length; i++) {
                expected = ProblemCodec.print(open.get(i)).contains(texts[i]);
            }
        } while (!expected && !Thread.currentThread().isInterrupted());
        assertThat(expected).as("%s", open).isTrue();
    }

    @Test
    void a_stopped_service_is_reported_while_it_should_run_even_if_monitoring_is_off() {
        ApplicationCheck check = started(config("db", MONITORED));
        awaitProblems("db.service as failed. Unless it comes up, monitoring will run");
        assertThat(board.all().getFirst().impact()).isEqualTo(Impact.NOT_SERVING);
        check.expect("both"::equals, _ -> false);
        awaitProblems("Monitoring is switched off");
        check.expect(_ -> false, _ -> false);
        awaitProblems();
    }

    @Test
    void without_errd_only_the_names_that_systemd_knows_are_reported() throws IOException {
        ApplicationCheck _ = started(config("not-a-unit, db", ""));
        awaitProblems("The module does not monitor it");
        systemd.unit("db.service", "ActiveState=active");
        awaitProblems();
    }

    @Test
    void an_added_service_is_not_a_failure_before_it_was_started() throws IOException {
        ApplicationCheck check = started(config("", MONITORED));
        ModuleConfig next = config("db", MONITORED);
        check.reconfigure(next);
        check.expect("both"::equals, _ -> true);
        awaitProblems("It was added to SERVICES");
        var db = requireNonNull(next.errd()).processes().getFirst();
        assertThat(check.awaitsStart(db)).isTrue();
        systemd.unit("db.service", "ActiveState=active");
        awaitProblems();
        assertThat(check.awaitsStart(db)).isFalse();
    }

    @Test
    void a_missing_process_is_reported() {
        ApplicationCheck _ =
                started(config("", "<errd><proc name='no-such-name' class='both'/></errd>"));
        awaitProblems("the process no-such-name is not running");
    }

    @Test
    void a_systemd_that_fails_is_reported() throws IOException {
        systemd.fail("Failed to connect to bus");
        ApplicationCheck _ = started(config("db", ""));
        awaitProblems("Failed to connect to bus");
    }
}
