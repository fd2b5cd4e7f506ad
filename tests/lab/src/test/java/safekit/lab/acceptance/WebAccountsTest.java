package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.product.Node;
import safekit.lab.product.Servers;

/** Web users and API keys on real nodes, through the commands. */
@Tag("lab")
class WebAccountsTest {
    private static void join(Node member, Node joining) {
        String shown = joining.safekit("cluster", "invite").orThrow().out();
        String line = shown.lines().filter(each -> each.contains("join")).findFirst().orElseThrow();
        member.safekit(line.strip().replaceFirst("^safekit ", "").split(" ")).orThrow();
    }

    private static String users(Node node) {
        return node.safekit("user", "list").orThrow().out().replaceAll(" +", " ");
    }

    @Test
    void the_accounts_of_the_node_that_runs_the_join_reach_all_nodes() {
        try (Servers servers = Servers.installed(2, "notes", (_, _) -> {}, "default")) {
            Node node1 = servers.nodes().get(0);
            Node node2 = servers.nodes().get(1);
            node1.safekit("user", "add", "lost", "--role", "Admin", "-passwd", "topsecret1")
                    .orThrow();
            node2.sh("echo topsecret2 | safekit/safekit user add ann --role admin").orThrow();

            join(node2, node1);
            Await.until(
                    "node1 has the users of node2",
                    OnServers.PROGRESS,
                    () -> users(node1).equals("User Role\nann Admin\n"));
            assertThat(node1.sh("cat safekit/web/conf/user.conf.replaced-1").out())
                    .startsWith("lost:");
            assertThat(node1.safekit("status", "-v").out()).contains("user.conf.replaced-1");

            // script gives the command a terminal.
            node1.sh(
                            "printf 'topsecret3\\ntopsecret3\\n' | script -qec"
                                    + " 'safekit/safekit user add bob --role Monitor' /dev/null")
                    .orThrow();
            assertThat(users(node2)).isEqualTo("User Role\nann Admin\nbob Monitor\n");

            assertThat(node2.safekit("apikey", "create", "Monitor", "ci").orThrow().out())
                    .matches("sk_[\\w-]{43}\n");
            assertThat(node1.safekit("apikey", "list", "-o", "json").orThrow().out())
                    .contains("\"name\":\"ci\"");
            assertThat(node1.safekit("cmdlog").out())
                    .contains("user add lost --role Admin -passwd ***")
                    .doesNotContain("topsecret", "web exchange");
        }
    }
}
