package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.Servers;

/**
 * {@code safekit init} in the wrong order, with wrong answers, and twice. What it does when all is
 * right shows {@link FirstStepsTest}.
 */
@Tag("lab")
class InitTest {
    private static final String DIRECTORY = "data";

    private static Outcome init(Node node, String... more) {
        var words = new ArrayList<>(List.of("init", "-m", "app", "--yes"));
        words.addAll(List.of("--directory", node.host().disk().resolve(DIRECTORY).toString()));
        words.addAll(List.of(more));
        return node.safekit(words.toArray(String[]::new));
    }

    /** It says why, and no node has a module. */
    private static void refused(Servers servers, Outcome outcome, String why) {
        assertThat(outcome.exit()).isEqualTo(1);
        assertThat(outcome.err()).contains("Error: ", why);
        for (Node node : servers.nodes()) {
            assertThat(node.safekit("module", "list").out()).isEmpty();
        }
    }

    @Test
    void what_does_not_fit_changes_nothing_and_twice_does_no_harm() {
        try (Servers servers = Servers.installed(2, "app", (_, _) -> {}, "default")) {
            Node node1 = servers.nodes().getFirst();
            Node node2 = servers.nodes().getLast();
            String lan = node2.host().address(servers.lab().lans().getFirst());
            String free = servers.virtualAddress();
            String[] right = {"--ip", free, "--services", "service1"};
            node1.sh("mkdir " + DIRECTORY).orThrow();
            Services.install(node1, "127.0.0.1", List.of(80), List.of());

            refused(servers, init(node1, right), "init needs --node");
            String[] early = {"--node", lan, "--code", "ABCD", "--ip", free, "--services", ""};
            refused(servers, init(node1, early), "run there safekit cluster invite");
            assertThat(node1.sh("ls var/cluster").out()).isEmpty();

            String shown = node2.safekit("cluster", "invite").orThrow().out();
            String join =
                    shown.lines().filter(each -> each.contains("join")).findFirst().orElse("");
            node1.safekit(join.strip().split(" ", 2)[1].split(" ")).orThrow();
            refused(servers, init(node1, "--ip", lan, "--services", ""), lan + " is not free");
            refused(servers, init(node1, "--ip", "10.9.9.9", "--services", ""), "in no network");
            String[] unknown = {"--ip", free, "--services", "nothing"};
            refused(servers, init(node1, unknown), "systemd has no service 'nothing'");
            // node2 has no systemctl at all, or one that does not know the service.
            refused(servers, init(node1, right), "node2: ");

            Services.install(node2, "127.0.0.1", List.of(80), List.of());
            init(node1, right).orThrow();
            String file = "safekit/modules/app/conf/userconfig.xml";
            String made = node1.sh("cat " + file).out();
            assertThat(made).contains("<!-- ", "value=\"" + free + "\"", "value=\"service1\"");
            assertThat(node2.sh("cat " + file).out()).isEqualTo(made);
            Outcome again = init(node1, "--ip", free, "--services", "");
            assertThat(again.exit()).isEqualTo(1);
            assertThat(again.err()).contains("the module app exists and stays as it is");
            assertThat(init(node2, "--ip", free, "--services", "").exit()).isEqualTo(1);
            assertThat(node1.sh("cat " + file).out()).isEqualTo(made);
        }
    }
}
