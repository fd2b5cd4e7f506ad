package safekit.bench.database;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import safekit.bench.figures.Figure;
import safekit.bench.figures.Report;

/** Collects the samples of all rounds of a workload. The plain disk is the baseline. */
public final class Samples {
    private record Series(String figure, String target, String unit) {}

    private final String workload;
    private final Report report;
    private final Map<Series, List<Double>> all = new LinkedHashMap<>();

    public Samples(String workload, Report report) {
        this.workload = workload;
        this.report = report;
    }

    void add(String figure, String target, String unit, double sample) {
        all.computeIfAbsent(new Series(figure, target, unit), _ -> new ArrayList<>()).add(sample);
        report.remark(String.format(Locale.ROOT, "%s.%s: %.0f %s", figure, target, sample, unit));
    }

    public void report() {
        all.forEach((series, samples) ->
                report.add(
                        Figure.median(
                                "%s_%s.%s".formatted(workload, series.figure, series.target),
                                series.unit,
                                samples,
                                baseline(series))));
    }

    private List<Double> baseline(Series series) {
        var plain = new Series(series.figure, Target.PLAIN.label(), series.unit);
        return plain.equals(series) ? List.of() : all.getOrDefault(plain, List.of());
    }
}
