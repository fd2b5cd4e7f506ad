package safekit.node.admin.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import safekit.api.Printer;
import safekit.api.Result;
import safekit.api.monitoring.ClusterStatus;
import safekit.api.monitoring.HealthReport;
import safekit.api.monitoring.StateReport;
import safekit.api.remedy.SuggestedCommands;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.health.CheckResult;
import safekit.core.diagnostics.health.ModuleHealth;
import safekit.core.diagnostics.health.NodeFacts;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.problem.ProblemCodec;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.Member;
import safekit.core.diagnostics.status.StatusEvaluator;
import safekit.core.ha.maintenance.Reports;
import safekit.core.ha.maintenance.Window;
import safekit.node.admin.platform.operation.Json;

/** The text and JSON forms on which users' scripts rely. */
class ResultFormsTest {
    @Test
    void status_has_the_documented_json_members() {
        assertThat(Json.write(status(member("node2", "SECOND"))))
                .isEqualTo(
                        """
                        {"level":"well","exit":0,"node":"node1",\
                        "nodes":[{"node":"node1","heard":true,"silence":""},\
                        {"node":"node2","heard":true,"silence":""}],\
                        "modules":[{"module":"db","mode":"mirror","serving":["node1"],\
                        "known":true,"data":"safe on both nodes","safe":true,\
                        "nodes":[{"node":"node1","state":"PRIM","substate":"Ready",\
                        "copy":"good","percent":-1,"rule":"","end":"runs","why":""},\
                        {"node":"node2","state":"SECOND","substate":"Ready",\
                        "copy":"good","percent":-1,"rule":"","end":"runs","why":""}]}],\
                        "matters":[]}\
                        """);
        assertThat(Json.write(status(new Member("node2", "it is off", List.of()))))
                .contains(
                        """
                        "matters":[{"level":"attention","module":"",\
                        "what":"node2 is unreachable: it is off",\
                        "cause":"Check that it is powered on, that its network is up and that safeadmin is running.",\
                        "steps":[{"when":"","node":"node2","command":"safekit status",\
                        "action":{"operation":"status","module":"","arguments":{}}}],\
                        """);
    }

    @Test
    void status_reports_what_another_node_has_turned_off() {
        var reports = new Reports(Long::toString);
        var window = new Window(1, true, 60, 120, "alice", "new; faster disks");
        List<String> sent =
                Stream.of(
                                reports.window("db", window, 61_000),
                                reports.drained("bob", 0, List.of()),
                                reports.switchedOff("db", "checker", "carol", 1))
                        .map(ProblemCodec::print)
                        .toList();
        var other =
                new Member(
                        "node2",
                        "",
                        member("node2", "SECOND").modules(),
                        ProblemCodec.parseAll(sent));

        assertThat(status(other).matters())
                .extracting(ClusterStatus.Finding::suspension)
                .containsExactly(
                        new ClusterStatus.Suspended(
                                "maintenance",
                                "",
                                "alice",
                                "1970-01-01T00:01:00Z",
                                "1970-01-01T00:02:00Z",
                                "new; faster disks"),
                        new ClusterStatus.Suspended(
                                "drain", "node2", "bob", "1970-01-01T00:00:00Z", null, ""),
                        new ClusterStatus.Suspended(
                                "checker", "node2", "carol", "1970-01-01T00:00:01Z", null, ""));
        assertThat(status(other).matters()).allMatch(each -> each.steps().size() == 1);
    }

    @Test
    void a_notice_takes_one_line() {
        var notice = new Reports(Long::toString).switchedOff("db", "checker", "carol", 1);
        var other = new Member("node2", "", member("node2", "SECOND").modules(), List.of(notice));

        assertThat(text(status(other)))
                .endsWith(
                        "Notices (details: safekit status -v):",
                        "db: checker is off on node2. [SWITCHED_OFF]",
                        "",
                        "GOOD<All is well.>");
    }

    @Test
    void status_highlights_the_verdict_and_the_problems() {
        assertThat(text(status(member("node2", "SECOND"))))
                .containsExactly(
                        "MODULE  KIND    SERVED BY  DATA",
                        "db      mirror  node1      GOOD<safe on both nodes>",
                        "",
                        "GOOD<All is well.>");
        assertThat(text(status(new Member("node2", "it is off", List.of()))))
                .contains(
                        "WARNING<node2 is unreachable: it is off.>",
                        "    on node2:  safekit status");
    }

    @Test
    void the_health_report_has_a_text_and_a_json_form() {
        var step = Fix.on("node2", "safekit -r setids user:postgres:102");
        var results =
                List.of(
                        new CheckResult(
                                CheckResult.Level.OK,
                                CheckResult.Check.NODES,
                                phrase("ok.nodes"),
                                null),
                        new CheckResult(
                                CheckResult.Level.ERROR,
                                CheckResult.Check.OWNERS,
                                Text.empty(),
                                ProblemCodec.uncoded("a\tb differs", "Change it.")
                                        .on("node2")
                                        .fixedBy(step)));
        var nodes = List.of(new NodeFacts("node1", List.of()), new NodeFacts("node2", List.of()));
        var report =
                HealthReport.of(
                        "node1",
                        List.of(new ModuleHealth("db", nodes, results)),
                        SuggestedCommands::parse,
                        Language.ENGLISH);

        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(text(report))
                .containsExactly(
                        "[TEST] Module db on node1, node2",
                        "GOOD<[OK]> All nodes answered.",
                        "BAD<[ERROR]> a b differs.",
                        "  Change it.",
                        "    on node2:  safekit -r setids user:postgres:102",
                        "  [OTHER; manual: problems.md]",
                        "",
                        "BAD<1 error, 0 warnings.>");
        assertThat(Json.write(report))
                .startsWith("{\"level\":\"error\",\"exit\":1,\"node\":\"node1\",\"results\":[{")
                .contains(
                        "\"level\":\"error\",\"module\":\"db\",\"check\":\"owners\",\"node\":\"node2\"")
                .contains("\"command\":\"safekit -r setids user:postgres:102\"}]");
    }

    @Test
    void resources_are_printed_as_the_module_process_sent_them() throws IOException {
        String table =
                """
                state.local                             PRIM Ready        2026-03-01 10:00:00
                custom.empty                                              2026-03-01 10:00:01
                custom.a_name_that_is_longer_than_its_column up           2026-03-01 10:00:02
                custom.text                             two
                lines, and a long one 2026-03-01 10:00:03
                """;
        List<StateReport.Resource> resources = ResourceTable.parse(table);

        assertThat(resources)
                .extracting(StateReport.Resource::value)
                .containsExactly("PRIM Ready", "", "up", "two\nlines, and a long one");
        var report = new StateReport(StateReport.View.RESOURCES, List.of(), null, resources, null);
        assertThat(String.join("\n", text(report)) + "\n").isEqualTo(table);
        assertThatThrownBy(() -> ResourceTable.parse(table + "hm\n"))
                .hasMessageEndingWith("unreadable resource: hm");
    }

    private static ClusterStatus status(Member other) {
        return ClusterStatus.of(
                StatusEvaluator.of("node1", List.of(member("node1", "PRIM"), other), List.of()),
                SuggestedCommands::parse,
                Language.ENGLISH,
                0);
    }

    private static Member member(String node, String state) {
        Condition condition = Condition.parse("state=" + state + " Ready;copy=GOOD");
        return new Member(
                node, "", List.of(new Member.ConfiguredModule("db", Mode.MIRROR, condition)));
    }

    /** The text form, with each highlight written as {@code GOOD<text>}. */
    private static List<String> text(Result result) {
        var lines = new ArrayList<String>();
        result.print(
                new Printer() {
                    @Override
                    public void line(String text) {
                        lines.add(text);
                    }

                    @Override
                    public void errorLine(String text) {
                        throw new AssertionError(text);
                    }

                    @Override
                    public void bytes(byte[] bytes) {
                        lines.add(new String(bytes, StandardCharsets.UTF_8));
                    }

                    @Override
                    public String paint(Printer.Highlight highlight, String text) {
                        return highlight + "<" + text + ">";
                    }
                });
        return lines;
    }
}
