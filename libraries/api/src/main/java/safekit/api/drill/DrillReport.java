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

/**
 * The plan or the report of a failover drill.
 *
 * @param id that of its job on {@code node}
 * @param started in ISO 8601
 * @param primary the node that was primary when it began
 * @param notes in a plan, what the drill causes; in a report, what it has shown and left out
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
        Roles roles)
        implements Result {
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
        var steps = new ArrayList<Step>();
        for (DrillStep each : plan.steps()) {
            String title = language.render(plan.setup().title(each));
            steps.add(new Step(each, title, Outcome.PLANNED, null));
        }
        return of(Drill.planned(plan.setup()), steps, plan.consequences(), Roles.PENDING, language);
    }

    public static DrillReport of(DrillRecord stored, Language language) {
        Drill drill = stored.drill();
        var steps = new ArrayList<Step>();
        for (Drill.Entry each : drill.steps()) {
            Outcome outcome =
                    steps.size() == drill.steps().size() - 1 ? drill.outcome() : Outcome.PASSED;
            String title = language.render(drill.setup().title(each.step()));
            steps.add(new Step(each.step(), title, outcome, each.outage()));
        }
        Roles otherwise =
                stored.phase() == DrillRecord.Phase.OPEN ? Roles.PENDING : Roles.NOT_RESTORED;
        Roles roles = drill.restored() ? Roles.RESTORED : otherwise;
        return of(drill, steps, stored.conclusions(), roles, language);
    }

    private static DrillReport of(
            Drill drill, List<Step> steps, List<Text> notes, Roles roles, Language language) {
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
                language.render(setup.probe()),
                drill.outcome(),
                steps,
                notes.stream().map(language::render).toList(),
                failure,
                roles);
    }

    @Override
    public int exitCode() {
        return failure == null ? 0 : 1;
    }

    @Override
    public void print(Printer out) {
        if (outcome == Outcome.PLANNED) {
            out.line("Plan of the failover drill of " + module + ":");
            for (int i = 0; i < steps.size(); i++) {
                out.line("  %d. %s".formatted(i + 1, steps.get(i).title()));
            }
        } else {
            var highlight = failure == null ? Printer.Highlight.GOOD : Printer.Highlight.BAD;
            out.line(
                    "Failover drill of %s, started %s by %s: %s"
                            .formatted(
                                    module, started, author, out.paint(highlight, word(outcome))));
            printTable(out);
        }
        out.line("");
        if (failure != null) {
            printFailure(failure, out);
        }
        out.line("Probe: " + probe + ".");
        notes.forEach(out::line);
    }

    private void printTable(Printer out) {
        int width = steps.stream().mapToInt(each -> each.title().length()).max().orElse(1);
        String row = "%-" + width + "s  %-11s %9s %7s %7s %8s";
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
