package safekit.core.diagnostics.problem;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A problem as one line, between processes and between nodes (docs/protocol/orders.md). The line
 * begins with the English texts, which all versions read, and ends with the code and parameters.
 */
public final class ProblemCodec {
    private static final int FIXED_FIELDS = 5;
    private static final int FIX_FIELDS = 3;
    private static final int SUMMARY_LENGTH = 200;

    /** Counts, sizes, durations and dates, but not the digits in names and IP addresses. */
    private static final Pattern VARIABLE =
            Pattern.compile(
                    "\\d{4}-\\d\\d-\\d\\d|\\d+:\\d\\d(:\\d\\d)?"
                            + "|(?<![\\w./:-])\\d+([.,]\\d+)?(?![\\w/-]|[.:]\\d)"
                            + "( ?%| (ms|s|min|h|d|[kKMGT]i?B|(second|minute|hour|day|byte|file|time)s?)\\b)?");

    private ProblemCodec() {}

    public static String print(Problem problem) {
        var fields =
                new ArrayList<>(
                        List.of(
                                problem.severity().level().toUpperCase(Locale.ROOT),
                                problem.impact().name(),
                                problem.module(),
                                problem.what(),
                                problem.cause()));
        for (Fix fix : problem.remedies()) {
            fields.addAll(List.of(fix.when().english(), fix.node(), fix.command()));
        }
        // A reader would take a third additional field for the end of another remedy.
        Suspension suspension = problem.suspension();
        fields.add(suspension == null ? "" : suspension.print());
        fields.add(problem.code() == ProblemCode.OTHER ? "" : TypedField.print(problem));
        return fields.stream().map(Language::printable).collect(Collectors.joining("\t"));
    }

    /**
     * A short line for when the whole problem is too long to send. It refers to the reporting node,
     * because a truncated command could do harm.
     */
    public static String printSummary(Problem problem) {
        String what = problem.what();
        return print(
                uncoded(
                                what.substring(0, Math.min(SUMMARY_LENGTH, what.length())),
                                Text.phrase("elsewhere", Problem.REPORTER).english())
                        .in(problem.module())
                        .with(problem.severity())
                        .with(problem.impact())
                        .fixedBy("safekit status"));
    }

    /**
     * Null if the line is no problem. One that has no code, or a code or phrase of a later version,
     * becomes {@link ProblemCode#OTHER} with its English texts.
     */
    public static @Nullable Problem parse(String line) {
        List<String> fields = Arrays.stream(line.split("\t", -1)).map(Language::printable).toList();
        if (fields.size() < FIXED_FIELDS) {
            return null;
        }
        var remedies = new ArrayList<Fix>();
        int next = FIXED_FIELDS;
        for (; next + FIX_FIELDS <= fields.size(); next += FIX_FIELDS) {
            remedies.add(
                    new Fix(Text.of(fields.get(next)), fields.get(next + 1), fields.get(next + 2)));
        }
        String typed = next + 1 < fields.size() ? fields.get(next + 1) : "";
        Problem problem =
                TypedField.parse(typed, remedies)
                        .filter(Problem::isComplete)
                        .orElseGet(() -> uncoded(fields.get(3), fields.get(4)).fixedBy(remedies))
                        .in(fields.get(2))
                        .with(Severity.ofLevel(fields.get(0)))
                        .with(impact(fields.get(1)));
        Suspension suspension = next < fields.size() ? Suspension.parse(fields.get(next)) : null;
        return suspension == null ? problem : problem.with(suspension);
    }

    /** Reads the problems among these lines. */
    public static List<Problem> parseAll(List<String> lines) {
        return lines.stream().map(ProblemCodec::parse).filter(Objects::nonNull).toList();
    }

    /** A problem of which only the words are known. They identify it, apart from their numbers. */
    public static Problem uncoded(String what, String cause) {
        String item = Integer.toHexString(withoutNumbers(what).hashCode());
        return ProblemCode.OTHER.here().about(item).with("what", what).with("cause", cause);
    }

    public static String withoutNumbers(String words) {
        return VARIABLE.matcher(words).replaceAll("#");
    }

    private static Impact impact(String name) {
        return Arrays.stream(Impact.values())
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(Impact.NONE);
    }
}
