package safekit.bench.resync;

import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import safekit.bench.inside.Inside;
import safekit.bench.job.SteadyWrites;
import safekit.lab.host.Await;
import safekit.lab.product.Node;

/** Runs {@link SteadyWrites} on a node while the benchmark does other things. */
final class Application {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** In memory, so that the reports do not load the disk. */
    private static final Path OUTPUT = Path.of("/run/bench-application.out");

    private static final Path STOP = Path.of("/run/bench-application.stop");

    private final Node node;

    /** Returns when the application writes to this file. */
    Application(Node node, Path file) {
        this.node = node;
        node.sh("rm -f %s %s".formatted(OUTPUT, STOP)).orThrow();
        List<String> line = Inside.worker(node.host(), SteadyWrites.class);
        line.addAll(List.of(file.toString(), STOP.toString()));
        node.host().launch(OUTPUT, line.toArray(String[]::new));
        Await.until("the application writes", TIMEOUT, () -> !output().isEmpty());
    }

    /** Lets the application work undisturbed, and returns the time at the end. */
    LocalDateTime work(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(stop);
        }
        return LocalDateTime.now(ZoneId.systemDefault());
    }

    WriteHistory stop() {
        node.sh("touch " + STOP).orThrow();
        Await.until(
                "the application ends; see " + OUTPUT,
                TIMEOUT,
                () -> output().contains(SteadyWrites.END));
        return new WriteHistory(output());
    }

    private List<String> output() {
        return node.sh("cat " + OUTPUT).orThrow().out().lines().toList();
    }
}
