package safekit.core.diagnostics.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;
import safekit.core.replication.quarantine.QuarantineReason;

/** How {@code safekit status} reports an incident that affects many modules. */
class StatusTextTest {
    private static final List<String> TEN =
            List.of(
                    "billing", "data", "dns", "files", "git", "ldap", "mail", "shop", "wiki",
                    "zabbix");
    private static final Member DEAD = new Member("node1", Member.NO_HEARTBEAT, List.of());

    @Test
    void ten_modules_and_a_dead_node_fit_30_lines() {
        List<String> text = text(afterFailoverOf(TEN), false);

        assertThat(rows(text)).isLessThanOrEqualTo(30);
        assertThat(text.subList(11, text.size()))
                .containsExactly(
                        "",
                        "node1 is unreachable.",
                        "  Check that it is powered on, that its network is up and that safeadmin is",
                        "  running.",
                        "    on node1:  safekit status",
                        "  [NODE_UNREACHABLE, warning; manual: problems.md]",
                        "As a result:",
                        "All 10 modules: only node2 has the newest data.",
                        "  node1 is unreachable. It resyncs automatically when it is back and runs the",
                        "  module.",
                        "    here:  for m in %s; do echo $m:; safekit state -v -m $m; done"
                                .formatted(String.join(" ", TEN)),
                        "  [SINGLE_COPY, warning; manual: problems.md]",
                        "",
                        "Notices (details: safekit status -v):",
                        "All 10 modules: failover from node1 to node2 at 2027-01-05 06:00:00 to",
                        "  06:00:09. [FAILOVER_DONE]",
                        "billing, data, dns, files, git, ldap, mail: files in quarantine. [QUARANTINE]");
    }

    @Test
    void a_failover_of_some_modules_names_them() {
        List<String> text = text(afterFailoverOf(TEN.subList(0, 5)), false);

        assertThat(text).hasSizeLessThanOrEqualTo(30);
        assertThat(text)
                .anyMatch(line -> line.startsWith("billing, data, dns, files, git: failov"));
    }

    @Test
    void the_verbose_form_keeps_everything_for_each_module() {
        List<String> text = text(afterFailoverOf(TEN), true);

        for (String module : TEN) {
            assertThat(text)
                    .contains(
                            module + ": only node2 has the newest data.",
                            module + ": last failover drill passed on 2027-01-04.",
                            "    here:  safekit state -v -m " + module);
        }
    }

    @Test
    void a_healthy_cluster_keeps_its_remarks_and_says_equal_ones_once() {
        List<Member> pair =
                List.of(
                        member("node1", "SECOND Ready", TEN, List.of()),
                        member("node2", "PRIM Ready", TEN, List.of()));

        assertThat(text(StatusEvaluator.of("node2", pair, List.of()), false))
                .contains(
                        "All 10 modules: writes are safe after fsync; the secondary is up to date.",
                        "All 10 modules: last failover drill passed on 2027-01-04.",
                        "wiki: virtual IP address 10.0.0.8.")
                .endsWith("", "All is well.");
    }

    @Test
    void commands_that_differ_in_more_than_the_module_are_all_listed() {
        List<Problem> found =
                List.of(
                        quarantine("db", "q1", QuarantineReason.SPLIT_BRAIN),
                        quarantine("web", "q2", QuarantineReason.SPLIT_BRAIN));

        assertThat(text(found))
                .containsOnlyOnce("  [QUARANTINE, warning; manual: problems.md]")
                .containsSequence(
                        "    here:  safekit quarantine show q1 -m db",
                        "    here:  safekit quarantine show q2 -m web");
    }

    @Test
    void the_promotion_of_all_replicas_comes_first_and_once() {
        var found = new ArrayList<Problem>();
        found.add(ProblemCode.NODE_UNREACHABLE.on("node1").fixedOnNodeBy("safekit status"));
        for (String module : TEN) {
            found.add(
                    ProblemCode.REPLICA_WITHOUT_PAIR
                            .on("node2")
                            .in(module)
                            .fixedBy(
                                    Fix.on("node2", "safekit replica promote-all"),
                                    Fix.on("node2", "safekit replica promote -m " + module)));
        }

        assertThat(text(found).stream().filter(line -> line.contains(":  safekit")))
                .containsExactly(
                        "    here:  safekit replica promote-all", "    on node1:  safekit status");
    }

    @Test
    void only_measurements_become_ranges() {
        assertThat(SharedText.of(List.of("for 12 s, at 5 %", "for 9 s, at 5 %")))
                .isEqualTo("for 9 to 12 s, at 5 %");
        assertThat(SharedText.of(List.of("2027-01-05 00:00:01", "2027-01-04 23:59:59")))
                .isEqualTo("2027-01-04 23:59:59 to 2027-01-05 00:00:01");
        assertThat(SharedText.shape("port 80 stays"))
                .isNotEqualTo(SharedText.shape("port 8 stays"));
        assertThat(SharedText.shape("on node1 s")).isNotEqualTo(SharedText.shape("on node2 s"));
    }

    /** node1 is dead, and seven modules have a quarantine from earlier days. */
    private static Verdict afterFailoverOf(List<String> moved) {
        var reported = new ArrayList<Problem>();
        for (int i = 0; i < 7; i++) {
            var reason = i % 2 == 0 ? QuarantineReason.FIRST_RESYNC : QuarantineReason.GIVEN_UP;
            reported.add(quarantine(TEN.get(i), "q" + i, reason));
        }
        for (String module : moved) {
            reported.add(
                    ProblemCode.FAILOVER_DONE
                            .here()
                            .in(module)
                            .about("node1")
                            .with("time", "2027-01-05 06:00:0" + moved.indexOf(module))
                            .with("seconds", 31 + moved.indexOf(module))
                            .with("reason", Text.phrase("failover.lost", "node1", 30)));
        }
        Member survivor = member("node2", "ALONE Ready", TEN, reported);
        return StatusEvaluator.of("node2", List.of(DEAD, survivor), List.of());
    }

    private static Problem quarantine(String module, String id, QuarantineReason reason) {
        return QuarantineProblems.of(module, new TreeMap<>(Map.of(id, reason)))
                .getFirst()
                .reportedBy("node2");
    }

    private static Member member(
            String node, String state, List<String> modules, List<Problem> problems) {
        Condition condition =
                Objects.requireNonNull(Condition.parse("copy=GOOD;commit=sync;state=" + state));
        return new Member(
                node,
                "",
                modules.stream()
                        .map(each -> new Member.ConfiguredModule(each, Mode.MIRROR, condition))
                        .toList(),
                problems);
    }

    private static List<String> text(List<Problem> problems) {
        return text(new Verdict("node2", List.of(), List.of(), problems), false);
    }

    private static List<String> text(Verdict verdict, boolean verbose) {
        var remarks = new ArrayList<String>();
        for (Verdict.Line line : verdict.modules()) {
            String module = line.module();
            remarks.add(module + ": virtual IP address 10.0.0." + TEN.indexOf(module) + ".");
            remarks.add(module + ": last failover drill passed on 2027-01-04.");
        }
        List<ProblemPayload> problems =
                verdict.problems().stream().map(each -> ProblemPayload.of(each, verdict)).toList();
        return new StatusText(verdict.self(), verdict.modules(), problems, verbose)
                .lines((_, words) -> words, remarks, List.of());
    }

    /** On a terminal of 80 columns, where a long command takes several rows. */
    private static int rows(List<String> text) {
        return text.stream().mapToInt(line -> Math.max(1, Math.ceilDiv(line.length(), 80))).sum();
    }
}
