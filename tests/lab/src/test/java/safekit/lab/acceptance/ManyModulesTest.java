package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import safekit.lab.host.Await;
import safekit.lab.product.Node;

/**
 * Many mirror modules on one pair of servers start together and fail over together. The property
 * `modules.count` sets how many. The test prints what they use and how long it takes.
 */
class ManyModulesTest extends OnServers {
    private static final int COUNT = Integer.getInteger("modules.count", 4);
    private static final Duration PATIENCE = Duration.ofSeconds(60 + 10L * COUNT);
    private static final Duration IDLE = Duration.ofSeconds(10);
    private static final String SMALL =
            """
            <safe><service mode="mirror"><heart pulse="700ms" timeout="10s">
            <heartbeat name="default"/></heart><user/></service></safe>
            """;

    ManyModulesTest() {
        super(2, "farm");
    }

    @Test
    @Timeout(3600)
    void all_start_and_all_fail_over_at_once() {
        Node node2 = nodes.getLast();
        List<Node> first =
                IntStream.rangeClosed(2, COUNT + 1).mapToObj(id -> module(node1, id)).toList();
        List<Node> second =
                IntStream.rangeClosed(2, COUNT + 1).mapToObj(id -> module(node2, id)).toList();
        long began = System.nanoTime();
        first.forEach(module -> module.attempt("prim"));
        become(first, "ALONE Ready");
        tell("%d modules started on the first server after %.1f s", COUNT, began);
        second.forEach(Node::start);
        become(second, "SECOND Ready");
        become(first, "PRIM Ready");
        tell("%d pairs started after %.1f s", COUNT, began);
        idle(node1, first.stream().map(Node::moduleProcess).toList());
        began = System.nanoTime();
        node1.host().powerOff();
        become(second, "ALONE Ready");
        tell("%d modules took over %.1f s after the power-off, timeout 10 s", COUNT, began);
        assertThat(second).allMatch(module -> module.message("Local state ALONE Ready") != null);
    }

    private static Node module(Node node, int id) {
        String name = "many" + id;
        Node module = node.with(name);
        module.safekit("module", "install", "-m", name, "-M", "" + id, "softerrd.safe").orThrow();
        String directory = "safekit/modules/" + name;
        module.sh("rm " + directory + "/bin/*").orThrow();
        module.sh("printf %s '" + SMALL + "' >" + directory + "/conf/userconfig.xml").orThrow();
        return module.order("config");
    }

    private static void become(List<Node> modules, String state) {
        Await.until(
                "all modules are " + state,
                PATIENCE,
                () -> modules.stream().allMatch(module -> module.state().equals(state)));
    }

    private static void tell(String what, int count, long began) {
        System.out.printf(what + "%n", count, (System.nanoTime() - began) / 1e9);
    }

    private static void idle(Node node, List<Long> processes) {
        long used = processorMillis(node, processes);
        long end = System.nanoTime() + IDLE.toNanos();
        Await.until("the modules are idle", IDLE.multipliedBy(2), () -> System.nanoTime() >= end);
        used = processorMillis(node, processes) - used;
        System.out.printf(
                "%d idle module processes: %,d MB resident, %.1f ms of processor time a second%n",
                processes.size(),
                sum(node, "/^VmRSS/ {sum += $2} END {print sum}", processes, "status") >> 10,
                used / (double) IDLE.toSeconds());
    }

    private static long processorMillis(Node node, List<Long> processes) {
        return sum(node, "{sum += $14 + $15} END {print sum}", processes, "stat") * 10;
    }

    /** Adds up what this file of /proc tells of each process. */
    private static long sum(Node node, String program, List<Long> processes, String file) {
        String files =
                processes.stream()
                        .map(process -> "/proc/" + process + "/" + file)
                        .collect(Collectors.joining(" "));
        String command = "awk '%s' %s".formatted(program, files);
        return Long.parseLong(node.host().exec("sh", "-c", command).orThrow().out().strip());
    }
}
