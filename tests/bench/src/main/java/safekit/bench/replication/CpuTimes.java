package safekit.bench.replication;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import safekit.bench.figures.Figure;
import safekit.bench.figures.Report;
import safekit.lab.product.Node;

/** Measures the CPU time that a module's process needs for one operation, on each node. */
final class CpuTimes {
    static final String JOB = "cpu";

    private static final int ROUNDS = 3;
    private static final String DD = "yes | dd iflag=fullblock of=file conv=notrunc count=$count ";

    private record Load(String name, int count, String command) {}

    private static final List<Load> LOADS =
            List.of(
                    new Load("write1m", 200, DD + "bs=1M"),
                    new Load("write4k", 20_000, DD + "bs=4k"),
                    new Load("write4k_fsync", 2000, DD + "bs=4k oflag=dsync"),
                    new Load(
                            "create4k",
                            4000,
                            "head -c $((4 * count))K /dev/zero | split -b 4k - $$"));

    private CpuTimes() {}

    /**
     * @param nodes the primary, then the secondary if there is one
     */
    static void measure(Report report, Mirror mirror, List<Node> nodes) {
        Path directory = mirror.directory().resolve(JOB);
        for (Load load : LOADS) {
            List<List<Double>> micros = List.of(new ArrayList<>(), new ArrayList<>());
            for (int round = 0; round < ROUNDS; round++) {
                List<Double> before = nodes.stream().map(mirror::cpuSeconds).toList();
                nodes.getFirst()
                        .sh(
                                "mkdir -p %s && cd %1$s && count=%s && %s && sync -f ."
                                        .formatted(directory, load.count(), load.command()))
                        .orThrow();
                for (int i = 0; i < nodes.size(); i++) {
                    micros.get(i)
                            .add(
                                    (mirror.cpuSeconds(nodes.get(i)) - before.get(i))
                                            * 1e6
                                            / load.count());
                }
            }
            for (int i = 0; i < nodes.size(); i++) {
                String name =
                        "cpu_%s.%s_%s"
                                .formatted(
                                        load.name(),
                                        mirror.name(),
                                        i == 0 ? "primary" : "secondary");
                report.add(Figure.median(name, "us", micros.get(i), List.of()));
            }
        }
    }
}
