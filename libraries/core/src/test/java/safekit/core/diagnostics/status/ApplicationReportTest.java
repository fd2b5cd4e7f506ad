package safekit.core.diagnostics.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Impact;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCodec;
import safekit.core.diagnostics.problem.Severity;

class ApplicationReportTest {
    /** A bar stands for a tab. */
    private static ApplicationReport parse(String lines) {
        return ApplicationReport.parse(lines.replace('|', '\t'));
    }

    private static List<Problem> problems(String lines) {
        return new ReportProblems(
                        "am", "node1", List.of("/srv/cache"), path -> path.endsWith(".conf"))
                .of(parse(lines));
    }

    private static List<String> commands(Problem problem) {
        return problem.remedies().stream().map(Fix::command).toList();
    }

    @Test
    void unknown_and_malformed_lines_are_ignored() {
        assertThat(
                        parse(
                                "later|x\n\nunit\nport|http\nport|99999999999\nunreplicated|relative\nsystem|degraded|more"))
                .isEqualTo(
                        new ApplicationReport(
                                "degraded",
                                List.of(),
                                List.of(),
                                List.of(),
                                List.of(),
                                0,
                                List.of(),
                                null));
    }

    @Test
    void a_crash_loop_and_a_lost_port_are_partial_failures_that_count_once() {
        String output =
                "system|running\nunit|a.service|restarting|A\nlost|tcp:1|a.service\nlost|udp:53|b.service";
        assertThat(parse(output).hasPartlyFailed()).isTrue();
        assertThat(problems(output))
                .extracting(each -> each.code() + " " + each.subject().item())
                .containsExactly("UNIT_FAILED a.service", "PORT_LOST udp:53");
        assertThat(parse("usage|5|6|x|2000").usage())
                .isEqualTo(new ApplicationReport.Usage(5, 6, 0, 2000));
    }

    @Test
    void a_failed_unit_is_a_warning_and_a_closed_port_a_notice() {
        List<Problem> found =
                problems(
                        "system|degraded\nunit|a\\x2db's.service|failed|A\nport|25|postfix.service");
        assertThat(found)
                .extracting(Problem::severity)
                .containsExactly(Severity.WARNING, Severity.NOTICE);
        assertThat(commands(found.getFirst()))
                .startsWith("safekit shell -m am systemctl status 'a\\x2db'\\''s.service'");
        assertThat(commands(found.getLast()))
                .containsExactly("safekit shell -m am systemctl start postfix.service");
        assertThat(commands(problems("port|80|web").getFirst()))
                .containsExactly("docker start web");
        assertThat(commands(problems("port|80|").getFirst())).isEmpty();
    }

    @Test
    void only_containers_that_should_run_are_problems() {
        assertThat(
                        problems(
                                """
                                container|fine|running|healthy|redis|shop
                                container|new|running|starting|redis|shop
                                container|stopped|exited|unhealthy|redis|shop
                                container|paused|paused|unhealthy|redis|shop
                                container|sick|running|unhealthy|redis|shop
                                container|looping|restarting||redis|
                                """))
                .extracting(each -> each.subject().item())
                .containsExactly("sick", "looping");
    }

    @Test
    void one_command_replicates_the_outermost_directories_that_are_not_local() {
        List<Problem> found =
                problems(
                        """
                        unreplicated|/srv/shop/data|db
                        unreplicated|/srv/shop|db
                        unreplicated|/srv/shop|web
                        unreplicated|/srv/cache/web|web
                        unreplicated|/srv/my files|
                        """);
        assertThat(found)
                .extracting(each -> each.subject().item())
                .containsExactly("/srv/shop", "/srv/my files");
        assertThat(commands(found.getFirst()))
                .startsWith(
                        "safekit module add-directory /srv/shop '/srv/my files' -m am --source node1");
    }

    @Test
    void a_path_that_cannot_be_replicated_is_never_advised_and_hides_no_other() {
        List<Problem> found =
                problems(
                        "unreplicated|/home|web|shared\nunreplicated|/home/app/data|db|\nunreplicated|/srv/link/a.conf|db|unsafe");
        String local = "safekit module declare-local %s -m am";
        assertThat(found)
                .extracting(ApplicationReportTest::commands)
                .containsExactly(
                        List.of(local.formatted("/home")),
                        List.of(
                                "safekit module add-directory /home/app/data -m am --source node1",
                                local.formatted("/home/app/data")),
                        List.of(local.formatted("/srv/link/a.conf")));
        assertThat(found.getFirst().cause()).contains("subdirectory");
    }

    @Test
    void a_single_file_is_copied_instead() {
        List<Problem> found =
                problems("unreplicated|/etc/web.conf|web\nunreplicated|/srv/shop|web");
        assertThat(found)
                .extracting(each -> commands(each).getFirst())
                .containsExactly(
                        "safekit module copy-files /etc/web.conf -m am",
                        "safekit module add-directory /srv/shop -m am --source node1");
    }

    @Test
    void a_name_that_had_to_be_changed_appears_in_no_command() {
        String overlong = "x".repeat(ApplicationReport.MAX_FIELD_LENGTH + 1);
        assertThat(
                        problems(
                                "unit|a\033[2Jb|failed|\033c\nunit|--all|failed\nunit|%s|failed\nunreplicated|/%s|c"
                                        .formatted(overlong + overlong, overlong)))
                .hasSize(4)
                .allSatisfy(each -> {
                    assertThat(commands(each)).isEmpty();
                    assertThat(each.what() + each.cause()).doesNotContain("\033", overlong);
                });
    }

    @Test
    void a_long_report_is_cut_but_keeps_what_needs_attention() {
        String lines =
                IntStream.range(0, 300)
                        .mapToObj(i ->
                                "container|c%d|%s".formatted(i, i < 290 ? "running" : "restarting"))
                        .collect(Collectors.joining("\n"));
        assertThat(parse(lines).containers()).hasSize(ApplicationReport.MAX_PER_KIND);
        assertThat(parse(lines).omitted()).isEqualTo(100);
        List<Problem> found = problems(lines);
        assertThat(found).hasSize(ReportProblems.MAX_PER_CODE);
        assertThat(found.getLast().cause()).contains(": 5.");
    }

    @Test
    void the_problems_have_no_impact_and_reach_the_other_node_in_both_languages() {
        assertThat(
                        problems(
                                "unit|a|failed|A\nport|1|\ncontainer|b|restarting\ncontainer|c|running|unhealthy\nunreplicated|/d|e"))
                .hasSize(5)
                .allSatisfy(each -> {
                    Problem sent = each.reportedBy("node1");
                    assertThat(sent.impact()).isEqualTo(Impact.NONE);
                    assertThat(ProblemCodec.parse(ProblemCodec.print(sent))).isEqualTo(sent);
                    assertThat(sent.what(Language.FRENCH) + sent.cause(Language.FRENCH))
                            .doesNotContain("{");
                });
    }
}
