package safekit.core.status;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A problem that one node has found by itself, such as a stopped service or a disk that hangs. The
 * node sends it to the others, so that {@code safekit status} shows it everywhere.
 *
 * <p>{@link #NODE} in the matter's description and cause stands for the name of the reporting node,
 * and a step without a node is to be run on the reporting node. When several nodes report the same
 * description and cause, status shows them once.
 */
public record ReportedProblem(Matter matter, Impact impact, @Nullable Suspension suspension) {
    /** The placeholder for the name of the node that reports the problem. */
    public static final String NODE = "{node}";

    private static final int FIXED_FIELDS = 5;
    private static final int STEP_FIELDS = 3;
    private static final int SUMMARY_LENGTH = 200;

    public ReportedProblem(Matter matter, Impact impact) {
        this(matter, impact, null);
    }

    /** This problem as the report of something that an administrator has turned off. */
    public ReportedProblem about(Suspension turnedOff) {
        return new ReportedProblem(matter, impact, turnedOff);
    }

    /** What the problem means for the module, and changes in its line of the status table. */
    public enum Impact {
        NONE,
        /** The application does not run on the reporting node, whatever the module's state is. */
        NOT_SERVING,
        /** The data is not being written on both nodes, whatever the module's state is. */
        NOT_REPLICATED,
        /** The reporting node's data volume is missing, whatever it has stored about its data. */
        DATA_MISSING,
        /** The health check has found that a failover to the reporting node would fail. */
        CANNOT_TAKE_OVER;

        /** Whether the application or its data is affected already, without a failover. */
        public boolean isImmediate() {
            return this != NONE && this != CANNOT_TAKE_OVER;
        }
    }

    /** The matter with the name of the reporting node filled in. */
    public Matter reportedBy(String node) {
        var steps = new ArrayList<Matter.Step>();
        for (Matter.Step step : matter.steps()) {
            String where = step.node().isEmpty() ? node : step.node();
            steps.add(new Matter.Step(step.when(), where, step.command()));
        }
        return new Matter(
                matter.level(),
                matter.module(),
                matter.what().replace(NODE, node),
                matter.cause().replace(NODE, node),
                steps);
    }

    /**
     * A short form for when the whole problem is too long to send. It refers to the reporting node,
     * because a truncated command could do harm.
     */
    public ReportedProblem summary() {
        String what = matter.what();
        return new ReportedProblem(
                new Matter(
                        matter.level(),
                        matter.module(),
                        what.substring(0, Math.min(SUMMARY_LENGTH, what.length())),
                        "The details are shown on " + NODE + ".",
                        List.of(new Matter.Step("", "", "safekit status"))),
                impact);
    }

    /** One line of fields separated by tabs. Control characters within a field become spaces. */
    public String print() {
        var fields =
                new ArrayList<>(
                        List.of(
                                matter.level().name(),
                                impact.name(),
                                matter.module(),
                                matter.what(),
                                matter.cause()));
        for (Matter.Step step : matter.steps()) {
            fields.addAll(List.of(step.when(), step.node(), step.command()));
        }
        if (suspension != null) {
            // Earlier versions ignore a last field that does not complete a step.
            fields.add(suspension.print());
        }
        return fields.stream()
                .map(field -> field.replaceAll("\\p{Cc}", " "))
                .collect(Collectors.joining("\t"));
    }

    /**
     * Reads a line of {@link #print}; null if it is none. A level that only a later version knows
     * counts as ATTENTION, and such an impact as NONE.
     */
    public static @Nullable ReportedProblem parse(String line) {
        String[] fields = line.replaceAll("[\\p{Cc}&&[^\t]]", " ").split("\t", -1);
        if (fields.length < FIXED_FIELDS) {
            return null;
        }
        var steps = new ArrayList<Matter.Step>();
        for (int i = FIXED_FIELDS; i + STEP_FIELDS <= fields.length; i += STEP_FIELDS) {
            steps.add(new Matter.Step(fields[i], fields[i + 1], fields[i + 2]));
        }
        int rest = FIXED_FIELDS + steps.size() * STEP_FIELDS;
        Matter.Level level = constant(fields[0], Matter.Level.ATTENTION);
        return new ReportedProblem(
                new Matter(level, fields[2], fields[3], fields[4], steps),
                constant(fields[1], Impact.NONE),
                rest < fields.length ? Suspension.parse(fields[rest]) : null);
    }

    /** Reads the problems among these lines. */
    public static List<ReportedProblem> parseAll(List<String> lines) {
        var problems = new ArrayList<ReportedProblem>();
        for (String line : lines) {
            ReportedProblem problem = parse(line);
            if (problem != null) {
                problems.add(problem);
            }
        }
        return problems;
    }

    private static <E extends Enum<E>> E constant(String name, E fallback) {
        for (E constant : fallback.getDeclaringClass().getEnumConstants()) {
            if (constant.name().equals(name)) {
                return constant;
            }
        }
        return fallback;
    }
}
