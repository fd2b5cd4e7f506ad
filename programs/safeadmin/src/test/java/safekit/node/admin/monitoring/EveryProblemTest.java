package safekit.node.admin.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import safekit.api.monitoring.ClusterStatus;
import safekit.api.remedy.SuggestedCommands;
import safekit.core.diagnostics.metrics.Samples;
import safekit.core.diagnostics.metrics.StatusMetrics;
import safekit.core.diagnostics.notification.Digest;
import safekit.core.diagnostics.notification.Notification;
import safekit.core.diagnostics.notification.ProblemTracker;
import safekit.core.diagnostics.notification.StatusView;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.ProblemCodec;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.snmp.SnmpTable;
import safekit.core.diagnostics.status.Member;
import safekit.core.diagnostics.status.ProblemPayload;
import safekit.core.diagnostics.status.StatusEvaluator;
import safekit.core.diagnostics.status.Verdict;
import safekit.node.admin.platform.operation.Json;

/** Sends each kind of problem from another node, and finds it in every presentation. */
class EveryProblemTest {
    @ParameterizedTest
    @EnumSource(value = ProblemCode.class, names = "OTHER", mode = EnumSource.Mode.EXCLUDE)
    void all_show_the_same_code_severity_and_subject(ProblemCode code) throws IOException {
        Problem sent = example(code);
        var peer =
                new Member(
                        "node2",
                        "",
                        List.of(),
                        ProblemCodec.parseAll(List.of(ProblemCodec.print(sent))));
        Verdict verdict = StatusEvaluator.of("node1", List.of(peer), List.of());
        String severity = sent.severity().word();
        var expected =
                Map.of(
                        "code",
                        code.name(),
                        "severity",
                        severity,
                        "module",
                        "db",
                        "node",
                        "node2",
                        "item",
                        "thing");

        for (Language language : Language.values()) {
            ClusterStatus.Finding finding =
                    ClusterStatus.of(verdict, SuggestedCommands::parse, language, 0)
                            .matters()
                            .getFirst();
            assertThat(Json.readObject(Json.write(finding))).containsAllEntriesOf(expected);
            assertThat(finding.title() + finding.what() + finding.cause()).doesNotContain("{");
        }

        String label = "[%s, %s;".formatted(code, severity);
        String what = sent.reportedBy("node2").what();
        assertThat(String.join(" ", verdict.text()))
                .contains(label)
                .containsIgnoringWhitespaces(what);

        var samples = new Samples();
        StatusMetrics.collect(verdict, samples);
        assertThat(samples.families().stream().flatMap(family -> family.samples().stream()))
                .anyMatch(sample -> sample.labels().equals(expected));

        List<Notification> events =
                notifications(StatusEvaluator.of("node2", List.of(peer), List.of()));
        assertThat(events).hasSize(sent.severity() == Severity.NOTICE ? 0 : 1);
        for (Notification event : events) {
            ProblemPayload payload = Objects.requireNonNull(event.problem());
            assertThat(Json.readObject(Json.write(payload))).containsAllEntriesOf(expected);
            assertThat(new Digest(events, List.of(payload)).text())
                    .contains(label, what, code.manual());
        }
    }

    private static List<Notification> notifications(Verdict verdict) {
        var view = new StatusView(verdict);
        var time = OffsetDateTime.parse("2026-12-01T10:00:00Z");
        var tracked = ProblemTracker.step(List.of(), view, time, Set.of(), false).tracked();
        return ProblemTracker.step(tracked, view, time.plusDays(1), Set.of(), false)
                .events()
                .stream()
                .filter(each -> each.module().equals("db"))
                .toList();
    }

    @ParameterizedTest
    @EnumSource(ProblemCode.class)
    void snmp_shows_them_too(ProblemCode code) throws IOException {
        Problem problem = example(code).reportedBy("node2");
        var table = new SnmpTable();
        table.add(new Verdict("node1", List.of(), List.of(), List.of(problem)));
        String severity = Integer.toString(problem.severity().exitCode());
        assertThat(table.print().lines().map(line -> line.split("\t", 3)[2]))
                .startsWith(severity, code.name(), severity, "node2", "db", "thing");
    }

    /** Gives each parameter of the code's texts a value. */
    private static Problem example(ProblemCode code) throws IOException {
        Path catalog =
                Path.of(
                        System.getProperty("repository.root"),
                        "libraries/core/src/main/resources/safekit/core/diagnostics/problem/texts.properties");
        String texts =
                Files.readAllLines(catalog).stream()
                        .filter(line -> line.startsWith(code + "."))
                        .collect(Collectors.joining());
        Problem problem = code.here().in("db").about("thing");
        Matcher parameter = Pattern.compile("\\{(\\w+)").matcher(texts);
        while (parameter.find()) {
            problem = problem.with(parameter.group(1), "value");
        }
        return problem;
    }
}
