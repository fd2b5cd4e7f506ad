package safekit.api.drill;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;
import safekit.api.monitoring.Remedy;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.ProblemCodec;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.drill.Drill;
import safekit.core.ha.drill.Drill.Outcome;
import safekit.core.ha.drill.DrillOutage;
import safekit.core.ha.drill.DrillPlan;
import safekit.core.ha.drill.DrillRecord;
import safekit.core.ha.drill.DrillStep;
import safekit.core.ha.drill.SandboxFindings;

/**
 * The plan or the report of a failover drill or an isolated drill.
 *
 * @param id that of its job on {@code node}
 * @param started in ISO 8601
 * @param primary the node that was primary when it began
 * @param notes in a plan, what the drill causes; in a report, what it has shown and left out
 * @param sandbox only for an isolated drill
 */
public record DrillReport(
        long id,
        String module,
        String node,
        String author,
        String started,
        String primary,
        String secondary,
        String probe,
        Outcome outcome,
        List<Step> steps,
        List<String> notes,
        @Nullable Failure failure,
        Roles roles,
        @Nullable SandboxOutput sandbox)
        implements Result {
    /**
     * What the scripts, the application and the probes have printed. Empty without the role Admin.
     */
    public record SandboxOutput(List<String> output) {}

    /** Whether the nodes have their initial roles again. */
    public enum Roles {
        RESTORED,
        PENDING,
        NOT_RESTORED
    }

    /** A step, with the timeline of its outage if it has caused one. */
    public record Step(
            DrillStep step, String title, Outcome outcome, @Nullable DrillOutage outage) {}

    /** Why the drill has not passed. */
    public record Failure(
            String code,
            String what,
            String cause,
            List<Remedy> steps,
            String manual,
            @Nullable String diagnostics) {}

    public static DrillReport of(DrillPlan plan, Language language) {
        return of(
                Drill.planned(plan.setup()),
                planned(plan.setup(), plan.steps(), language),
                plan.consequences(),
                Roles.PENDING,
                null,
                language);
    }

    public static DrillReport of(DrillRecord stored, Language language) {
        Drill drill = stored.drill();
        Roles otherwise =
                stored.phase() == DrillRecord.Phase.OPEN ? Roles.PENDING : Roles.NOT_RESTORED;
        Roles roles = drill.restored() ? Roles.RESTORED : otherwise;
        return of(drill, begun(drill, language), stored.conclusions(), roles, null, language);
    }

    /** The plan or the report of an isolated drill. */
    public static DrillReport of(Drill drill, SandboxFindings findings, Language language) {
        List<Step> steps =
                drill.outcome() == Outcome.PLANNED
                        ? planned(drill.setup(), DrillStep.ISOLATED, language)
                        : begun(drill, language);
        return of(
                drill, steps, findings.notes(drill.outcome()), Roles.RESTORED, findings, language);
    }

    /** The report of an isolated drill on a replica. */
    public static DrillReport ofPoint(
            String time, Drill drill, SandboxFindings findings, Language language) {
        var notes = new ArrayList<>(findings.notes(drill.outcome()));
        notes.addFirst(SandboxFindings.pointNote(time));
        return of(drill, begun(drill, language), notes, Roles.RESTORED, findings, language);
    }

    private static List<Step> planned(Drill.Setup setup, List<DrillStep> steps, Language language) {
        return steps.stream()
                .map(each ->
                        new Step(each, language.render(setup.title(each)), Outcome.PLANNED, null))
                .toList();
    }

    private static List<Step> begun(Drill drill, Language language) {
        var steps = new ArrayList<Step>();
        for (Drill.Entry each : drill.steps()) {
            Outcome outcome =
                    steps.size() == drill.steps().size() - 1 ? drill.outcome() : Outcome.PASSED;
            String title = language.render(drill.setup().title(each.step()));
            steps.add(new Step(each.step(), title, outcome, each.outage()));
        }
        return steps;
    }

    private static DrillReport of(
            Drill drill,
            List<Step> steps,
            List<Text> notes,
            Roles roles,
            @Nullable SandboxFindings findings,
            Language language) {
        Drill.Setup setup = drill.setup();
        String line = drill.failure();
        Problem problem = line == null ? null : ProblemCodec.parse(line);
        Failure failure =
                problem == null
                        ? null
                        : new Failure(
                                problem.code().name(),
                                problem.what(language),
                                problem.cause(language),
                                Remedy.of(problem.remedies(), _ -> null, language),
                                problem.code().manual(),
                                problem.diagnostics(language));
        return new DrillReport(
                setup.id(),
                setup.module(),
                setup.coordinator(),
                setup.author(),
                Instant.ofEpochSecond(setup.id() / 1000).toString(),
                setup.primary(),
                setup.secondary(),
                language.render(findings == null ? setup.probe() : findings.describeProbes()),
                drill.outcome(),
                steps,
                notes.stream().map(language::render).toList(),
                failure,
                roles,
                findings == null ? null : new SandboxOutput(findings.output()));
    }

    @Override
    public int exitCode() {
        return failure == null ? 0 : 1;
    }

    @Override
    public void print(Printer out) {
        String kind = sandbox == null ? "Failover" : "Isolated";
        if (outcome == Outcome.PLANNED) {
            out.line(
                    "Plan of the %s drill of %s:".formatted(kind.toLowerCase(Locale.ROOT), module));
            for (int i = 0; i < steps.size(); i++) {
                out.line("  %d. %s".formatted(i + 1, steps.get(i).title()));
            }
        } else {
            var highlight = failure == null ? Printer.Highlight.GOOD : Printer.Highlight.BAD;
            out.line(
                    "%s drill of %s, started %s by %s: %s"
                            .formatted(
                                    kind,
                                    module,
                                    started,
                                    author,
                                    out.paint(highlight, word(outcome))));
            printTable(out);
        }
        out.line("");
        if (failure != null) {
            printFailure(failure, out);
        }
        out.line("Probe: " + probe + ".");
        notes.forEach(out::line);
        if (sandbox != null && !sandbox.output().isEmpty()) {
            out.line("");
            sandbox.output().forEach(out::line);
        }
    }

    private void printTable(Printer out) {
        int width = steps.stream().mapToInt(each -> each.title().length()).max().orElse(1);
        // An isolated drill has no outages to show.
        String row = "%-" + width + (sandbox == null ? "s  %-11s %9s %7s %7s %8s" : "s  %s");
        out.line("");
        out.line(row.formatted("STEP", "RESULT", "DETECTION", "STOP", "START", "ANSWER"));
        for (Step step : steps) {
            DrillOutage times =
                    Objects.requireNonNullElse(
                            step.outage(), new DrillOutage(null, null, null, null));
            out.line(
                    row.formatted(
                            step.title(),
                            word(step.outcome()),
                            seconds(times.detectionMillis()),
                            seconds(times.stopMillis()),
                            seconds(times.startMillis()),
                            seconds(times.answerMillis())));
        }
    }

    private static void printFailure(Failure failure, Printer out) {
        out.line(out.paint(Printer.Highlight.BAD, failure.what() + "."));
        out.line("  " + failure.cause());
        if (failure.diagnostics() != null) {
            failure.diagnostics().lines().forEach(line -> out.line("  [" + line + "]"));
        }
        for (Remedy step : failure.steps()) {
            out.line("    on %s:  %s".formatted(step.node(), step.command()));
        }
        out.line("  [%s; manual: %s]".formatted(failure.code(), ProblemCode.MANUAL_PAGE));
        out.line("");
    }

    private static String seconds(@Nullable Long millis) {
        return millis == null ? "-" : String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
    }

    private static String word(Outcome outcome) {
        return outcome.name().toLowerCase(Locale.ROOT);
    }
}
