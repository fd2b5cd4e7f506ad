package safekit.bench.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import safekit.bench.figures.Figure;
import safekit.bench.figures.Report;

/**
 * An area that needs hosts with systemd or with their own kernel. A script takes the samples of
 * each target, as tests/harness/samples.sh describes.
 */
record ScriptArea(String name, String script, List<String> targets, String conditions)
        implements Area {
    private static final String TWO_SERVERS =
            "each node has a core, and a disk that flushes in 1 ms; the history is on";

    static final Area APPLICATIONS =
            new ScriptArea(
                    "applications",
                    "tests/applications/two-servers",
                    List.of("applications"),
                    TWO_SERVERS);
    static final Area COMMIT =
            new ScriptArea(
                    "commit", "tests/applications/two-servers", List.of("postgresql"), TWO_SERVERS);
    static final Area DRBD =
            new ScriptArea(
                    "drbd",
                    "tests/vms/drbd",
                    List.of("drbd", "safekit"),
                    "PostgreSQL on User-Mode Linux guests, where system calls and new processes are many times slower");
    static final Area SCALE =
            new ScriptArea(
                    "scale",
                    "tests/applications/scale",
                    List.of("1x", "10x"),
                    "1x: PostgreSQL with 1.8 GB, and 100,000 small files; default settings, no arbiter");
    static final Area SERVER =
            new ScriptArea(
                    "server",
                    "tests/applications/server-outages",
                    List.of("20g"),
                    "a whole server with PostgreSQL, 20 GB and 300,000 files; the longest wait of a writing client, with an arbiter");
    static final Area WATCH =
            new ScriptArea(
                    "watch",
                    "tests/applications/watch-cost",
                    List.of("safekit"),
                    "CPU time on the primary: all of it, the watch's threads, and the kernel's share of the watch");

    @Override
    public void describe(Report report) {
        report.remark(conditions);
    }

    @Override
    public void measure(Report report, Area.Request request) {
        List<String> chosen = Area.select(request.targets(), "target", targets);
        int rounds = request.quick() ? 1 : 3;
        int runs = chosen.size() > 1 ? rounds : 1; // Several targets alternate.
        var samples = new LinkedHashMap<List<String>, List<Double>>();
        for (int run = 0; run < runs; run++) {
            for (String target : run % 2 == 0 ? chosen : chosen.reversed()) {
                for (String line : run(target, rounds / runs)) {
                    List<String> words = List.of(line.split(" ", -1));
                    samples.computeIfAbsent(words.subList(0, 2), _ -> new ArrayList<>())
                            .add(Double.valueOf(words.get(2)));
                }
            }
        }
        samples.forEach((key, values) ->
                report.add(Figure.median(key.get(0), key.get(1), values, List.of())));
    }

    private List<String> run(String target, int rounds) {
        Path samples = Path.of("target/bench", name + "-" + target + ".txt").toAbsolutePath();
        try {
            Process process =
                    new ProcessBuilder(script, samples.toString(), Integer.toString(rounds), target)
                            .inheritIO()
                            .start();
            if (process.onExit().join().exitValue() != 0) {
                throw new IllegalStateException(script + " has failed for " + target);
            }
            return Files.readAllLines(samples);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
