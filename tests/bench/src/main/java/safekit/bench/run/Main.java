package safekit.bench.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import safekit.bench.figures.Report;

/**
 * Prints the figures of an area and keeps their samples below target/bench. Arguments: the area,
 * and `--quick` for few repetitions, `--only=name` for what begins so, `--targets=a,b` for some
 * targets, or `--check` only to see whether there is such an area. Exit codes: 0 all was measured,
 * 1 something could not be, 2 there is no such area. Needs root and target/safekit.
 */
public final class Main {
    private static final List<Area> AREAS =
            List.of(
                    ScriptArea.APPLICATIONS,
                    new BucketArea(),
                    ScriptArea.COMMIT,
                    new ConsoleArea(),
                    new DatabaseArea(),
                    ScriptArea.DRBD,
                    new FailoverArea(),
                    new FarmArea(),
                    new FootprintArea(),
                    new HistoryArea(),
                    new NetworkArea(),
                    new OutageArea(),
                    new ReplicaArea(),
                    new ReplicationArea(),
                    new ResyncArea(),
                    ScriptArea.SCALE,
                    ScriptArea.SERVER,
                    new SimArea(),
                    ScriptArea.WATCH,
                    new WebArea());
    private static final Path RESULTS = Path.of("target/bench");
    private static final int FAILED = 1;
    private static final int USAGE = 2;

    private Main() {}

    public static void main(String[] arguments) {
        List<String> words = List.of(arguments);
        String name = words.isEmpty() ? "" : words.getFirst();
        Optional<Area> area = area(name);
        if (area.isEmpty()) {
            System.err.println(refusal(name));
            System.exit(USAGE);
        }
        if (words.contains("--check")) {
            System.exit(0);
        }
        var request =
                new Area.Request(
                        words.contains("--quick"),
                        option(words, "--only="),
                        option(words, "--targets="),
                        System.nanoTime());
        var report = new Report(name, System.out, RESULTS);
        System.exit(succeeds(report, area.orElseThrow(), request) ? 0 : FAILED);
    }

    private static String option(List<String> words, String prefix) {
        return words.stream()
                .filter(word -> word.startsWith(prefix))
                .map(word -> word.substring(prefix.length()))
                .findFirst()
                .orElse("");
    }

    private static Optional<Area> area(String name) {
        return AREAS.stream().filter(area -> area.name().equals(name)).findFirst();
    }

    /** Why an area cannot be measured; empty when it can. */
    static String refusal(String name) {
        if (area(name).isPresent()) {
            return "";
        }
        return "Error: There is no area `"
                + name
                + "`. AREA="
                + AREAS.stream().map(Area::name).collect(Collectors.joining("|"))
                + " can be measured.";
    }

    private static boolean succeeds(Report report, Area area, Area.Request request) {
        load(report);
        area.describe(report);
        report.remark("seed of what is left to chance: " + request.seed());
        try {
            area.measure(report, request);
        } catch (AssertionError | RuntimeException failure) {
            System.err.println("The measurement failed: " + failure);
            if (failure.getCause() != null) {
                System.err.println("Cause: " + failure.getCause());
            }
            return false;
        }
        load(report);
        return true;
    }

    private static void load(Report report) {
        try {
            report.remark(
                    "load average %s on %d processors"
                            .formatted(
                                    Files.readString(Path.of("/proc/loadavg")).strip(),
                                    Runtime.getRuntime().availableProcessors()));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
