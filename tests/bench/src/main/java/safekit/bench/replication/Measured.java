package safekit.bench.replication;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import safekit.bench.figures.Figure;
import safekit.bench.figures.Percentile;
import safekit.bench.figures.Report;

/** Keeps the samples of a job by figure and target, and compares them. */
final class Measured {
    private static final String LATENCY = "_latency";

    /** Pairs of targets to compare, in addition to comparing each with the plain directory. */
    private static final List<List<String>> OTHERS =
            List.of(
                    List.of(Target.UNTRACKED, Target.NATIVE),
                    List.of(Target.ALONE, Target.NATIVE),
                    List.of(Target.ALONE, Target.UNTRACKED),
                    List.of(Target.SECOND, Target.ALONE),
                    List.of(Target.SYNC, Target.ALONE),
                    List.of(Target.SYNC_WRITEBACK, Target.ALONE),
                    List.of(Target.SYNC, Target.SECOND),
                    List.of(Target.SYNC, Target.before(Target.SYNC)),
                    List.of(Target.SYNC_WRITEBACK, Target.before(Target.SYNC_WRITEBACK)),
                    List.of(Target.SYNC, Target.GLUSTER),
                    List.of(Target.ALONE, Target.before(Target.ALONE)),
                    List.of(Target.SECOND, Target.before(Target.SECOND)),
                    List.of(Target.NONE, Target.before(Target.NONE)),
                    List.of(Target.WRITEBACK, Target.before(Target.WRITEBACK)),
                    List.of(Target.SECOND, Target.GLUSTER),
                    List.of(Target.NONE, Target.GLUSTER),
                    List.of(Target.WRITEBACK, Target.GLUSTER));

    private static final List<String> UNREPLICATED =
            List.of(Target.RAW, Target.NATIVE, Target.UNTRACKED, Target.before(Target.ALONE));

    private final Map<String, Map<String, List<Double>>> samples = new LinkedHashMap<>();

    /** Why targets could not do the job. */
    private final Map<String, String> failures = new LinkedHashMap<>();

    /** How many turns were skipped, by target and cause. */
    private final Map<String, Integer> skipped = new LinkedHashMap<>();

    /** Reads what {@code Turns} prints; the index is that of a target. */
    static Measured parse(String text, List<String> targets) {
        var measured = new Measured();
        for (String line : text.lines().toList()) {
            String[] words = line.split(" ", 3);
            String target = targets.get(Integer.parseInt(words[1]));
            if (words[0].equals("!")) {
                measured.failures.put(target, words[2]);
            } else if (words[0].equals("?")) {
                measured.skipped.merge(target + ", " + words[2], 1, Integer::sum);
            } else {
                measured.add(words[0], target, Double.parseDouble(words[2]));
            }
        }
        return measured;
    }

    private void add(String figure, String target, double value) {
        samples.computeIfAbsent(figure, _ -> new HashMap<>())
                .computeIfAbsent(target, _ -> new ArrayList<>())
                .add(value);
    }

    /** The reason for each target that could not do the job. */
    Map<String, String> failures() {
        return failures;
    }

    /** The turns that gave no sample, as `target, cause, turns: count`. */
    List<String> skippedTurns() {
        return skipped.entrySet().stream()
                .map(one -> one.getKey() + ", turns: " + one.getValue())
                .toList();
    }

    /** Adds all figures to the report, with the targets in this order. */
    void report(Report report, List<String> targets) {
        samples.forEach((name, of) -> {
            for (String target : targets) {
                compare(report, name, of, target, Target.RAW);
            }
            if (name.endsWith(LATENCY)) {
                targets.forEach(target -> added(report, name, of, target, Target.RAW));
                targets.stream()
                        .filter(target -> !UNREPLICATED.contains(target))
                        .forEach(target -> added(report, name, of, target, Target.ALONE));
            } else {
                OTHERS.forEach(two -> compare(report, name, of, two.getFirst(), two.getLast()));
            }
        });
    }

    private static void compare(
            Report report,
            String name,
            Map<String, List<Double>> of,
            String target,
            String baseline) {
        List<Double> values = of.get(target);
        List<Double> others = of.get(baseline);
        if (values == null || others == null || target.equals(baseline)) {
            return;
        }
        String full = name + "." + label(target, baseline);
        var figure = Figure.median(full, unit(name), values, others);
        if (name.endsWith(LATENCY)) {
            report.add(figure.summary());
            report.add(figure.p99().summary());
            report.view(figure.at("_p99.9", 99.9));
            report.view(figure.at("_max", 100));
        } else if (baseline.equals(Target.RAW)) {
            report.add(figure);
        } else {
            report.view(figure);
        }
    }

    /** Shows the microseconds that a target adds to the median write with fsync of the baseline. */
    private static void added(
            Report report,
            String name,
            Map<String, List<Double>> of,
            String target,
            String baseline) {
        List<Double> values = of.get(target);
        List<Double> others = of.get(baseline);
        if (values == null || others == null || target.equals(baseline)) {
            return;
        }
        double micros =
                Percentile.of(values, Percentile.MEDIAN) - Percentile.of(others, Percentile.MEDIAN);
        String full = name.replace(LATENCY, "_added") + "." + label(target, baseline);
        report.add(Figure.median(full, "us", List.of(micros), List.of()));
    }

    private static String label(String target, String baseline) {
        return baseline.equals(Target.RAW) ? target : target + "_vs_" + baseline;
    }

    static String unit(String figure) {
        if (figure.endsWith(LATENCY)) {
            return "us";
        }
        return figure.contains("1m") ? "MB/s" : "1/s";
    }
}
