package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIf;
import safekit.lab.host.Await;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** What the product does for a module with OCF agents, whichever release its scripts are from. */
@TestMethodOrder(OrderAnnotation.class)
class OcfAgentsTest extends OnTwoNodes {
    private static final String MODULE = "safekit/modules/notes";

    /** Stands in for the agent of hetzner.safe. */
    private static final String AGENT =
            """
            #!/bin/sh
            case $1 in
            meta-data) echo '<resource-agent name="floating-ip"/>' ;;
            start) [ ! -e /run/outage ] || { echo 'ocf-exit-reason:HTTP 503, token=hunter22' && exit 1; } ;;
            esac
            """;

    OcfAgentsTest() {
        super(NotesModule.quick());
    }

    static boolean hasXmllint() {
        return Files.isExecutable(Path.of("/usr/bin/xmllint"));
    }

    @BeforeEach
    void stop() {
        pair.paired();
        pair.bothStopped();
        pair.configure(NotesModule.quick());
    }

    private static void setAgents(Node node, String file, String agents) {
        node.sh(
                        "sed -Ei 's|<user( [^>]*)?>|&<var name=\"OCF_AGENTS\" value=\"%s\"/>|' %s"
                                .formatted(agents, file))
                .orThrow();
    }

    private static String status(Node node) {
        return node.safekit("status").out().replaceAll("\\s+", " ");
    }

    private static void awaitStatus(Node node, String text) {
        Await.until("status shows " + text, PROGRESS, () -> status(node).contains(text));
    }

    @Test
    @Order(1)
    void new_shared_storage_is_refused_and_existing_storage_is_a_problem() {
        setAgents(node1, MODULE + "/conf/userconfig.xml", "iscsi");
        var refused = node1.attempt("config");
        assertThat(refused.exit()).isNotZero();
        assertThat(refused.err()).contains("shared storage needs fencing: iscsi");

        for (Node node : pair.nodes()) {
            // As an earlier release has configured it.
            setAgents(node, "safekit/private/modules/notes/conf/safeconf.xml", "iscsi");
        }
        setAgents(node2, MODULE + "/conf/userconfig.xml", "iscsi");
        pair.nodes().forEach(node -> node.order("config"));
        pair.paired();
        awaitStatus(node2, "iscsi uses shared storage, but the module has no fencing");
    }

    @Test
    @Order(2)
    @EnabledIf(value = "hasXmllint", disabledReason = "apt-get install libxml2-utils")
    void the_survivor_keeps_trying_while_the_api_of_a_cloud_fails() {
        for (Node node : pair.nodes()) {
            node.script("floating-ip", AGENT);
            node.sh(
                            "sed -i '1a \"$SAFEBIN/ocf\" start || exec \"$SAFE/safekit\" stop -i start_prim' %s/bin/start_prim"
                                    .formatted(MODULE))
                    .orThrow();
            setAgents(node, MODULE + "/conf/userconfig.xml", "route=./floating-ip");
            node.order("config");
        }
        pair.paired();
        node2.sh("touch /run/outage").orThrow();
        node1.stop();

        awaitStatus(node2, "the script start_prim keeps trying");
        assertThat(status(node2)).contains("HTTP 503").doesNotContain("hunter22");

        node2.sh("rm /run/outage").orThrow();
        node2.becomes("ALONE Ready");
        assertThat(status(node2)).doesNotContain("keeps trying");
    }
}
