package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.Servers;

/** Adding and replacing a node while a clock is wrong. libfaketime shifts the clocks. */
@Tag("lab")
class WrongClockTest {
    /** Applies to the processes that start from now on. */
    private static void shiftClock(Node node, String offset) {
        node.host().define("LD_PRELOAD", "/usr/$LIB/faketime/libfaketimeMT.so.1");
        node.host().define("FAKETIME_DONT_FAKE_MONOTONIC", "1");
        node.host().define("FAKETIME_FORCE_MONOTONIC_FIX", "0");
        node.host().define("FAKETIME", offset);
    }

    private static void restartWithClock(Node node, String offset) {
        node.endDaemon();
        shiftClock(node, offset);
        node.boot();
    }

    /** The words of the {@code cluster join} command that the node prints. */
    private static String[] invite(Node node) {
        String shown = node.safekit("cluster", "invite").orThrow().out();
        String line = shown.lines().filter(each -> each.contains("join")).findFirst().orElseThrow();
        return line.strip().replaceFirst("^safekit ", "").split(" ");
    }

    private static void isRefused(Outcome outcome, String cause, Node invited) {
        assertThat(outcome.exit()).as("%s", outcome).isOne();
        assertThat(outcome.err()).contains("the clock of ", cause, "timedatectl set-ntp true");
        assertThat(invited.sh("ls var/cluster").out()).isEmpty();
    }

    @Test
    void a_wrong_clock_is_named_and_the_advice_works() {
        try (Servers servers = Servers.installed(2, "notes", (_, _) -> {}, "default")) {
            Node node1 = servers.nodes().getFirst();
            Node node2 = servers.nodes().getLast();
            restartWithClock(node2, "-200d");
            String[] join = invite(node2);
            isRefused(node1.safekit(join), "is behind", node2);
            node1.sh("mkdir data").orThrow();
            String init =
                    "safekit/safekit init -m app --yes --directory $PWD/data --node %s --code %s --ip %s --services ''"
                            .formatted(join[2], join[3], servers.virtualAddress());
            isRefused(node1.sh(init), "is behind", node2);
            isRefused(node2.safekit(invite(node1)), "is ahead of", node1);

            restartWithClock(node2, "+2h");
            Outcome joined = node1.safekit(invite(node2)).orThrow();
            assertThat(joined.err()).contains("Warning: the clock of ", "is ahead of");
            assertThat(joined.out()).endsWith("node2 is in the cluster\n");

            shiftClock(node2, "-2h");
            node2.replace();
            isRefused(node1.safekit(invite(node2)), "is behind", node2);

            // The clocks agree now, but the machine that node2 replaces was ahead.
            restartWithClock(node2, "+0");
            assertThat(node1.safekit(invite(node2)).orThrow().err())
                    .contains("clock", "safekit -H \"*\" -G")
                    .doesNotContain("firewall");
            node1.safekit("-H", "*", "-G").orThrow();
            Await.until(
                    "node1 lists node2",
                    OnServers.PROGRESS,
                    () -> node1.safekit("cluster", "confinfo").out().contains("\nnode2 "));
        }
    }
}
