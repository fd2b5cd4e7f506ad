package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.lab.host.Await;
import safekit.lab.product.Node;

/**
 * The examples of userconfig.xml in libraries/core/src/test/resources/config/module run as modules,
 * with addresses and paths of the lab. Those of farms are in {@link FarmExamplesTest}.
 */
class ExamplesTest extends OnServers {
    private static final Path EXAMPLES =
            Path.of(System.getProperty("repository.root", "."))
                    .resolve("libraries/core/src/test/resources/config/module");

    ExamplesTest() {
        super(2, "farm", "default", "private"); // A mirror needs two nodes, although one runs here.
    }

    private Node configured(Node node, String name, String example) throws IOException {
        Node module = node.with(name);
        module.safekit("module", "install", "-m", name, "-r", "customchecker.safe").orThrow();
        String last = address(nodes.getLast());
        String text =
                Files.readString(EXAMPLES.resolve(example + ".xml"))
                        .replace(
                                "<to addr=\"10.0.0.129\" port",
                                "<to addr=\"%s\" port".formatted(last))
                        .replaceAll(
                                "10\\.1\\.0\\.12[67]|10\\.0\\.0\\.129", servers.virtualAddress())
                        .replace("10.0.0.107", address(node1))
                        .replaceAll("192\\.168\\.1\\.1|10\\.1\\.0\\.112", last)
                        .replaceAll("/repdir|/var/vms", node1.replicated().toString())
                        .replace("%VM_PATH%/%VM_NAME%", "%VM_PATH%")
                        .replace("<heart>", SOON)
                        .replace("/safekit/checkfile", node1.safe().toString());
        Path file = node.safe().resolve("modules/" + name + "/conf/userconfig.xml");
        Files.writeString(node.host().path(file), text);
        return module.order("config");
    }

    private static void ends(Node module) {
        module.stop().becomes("STOP NotReady");
        module.order("deconfig");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "seeds/13.1.1",
                "seeds/13.1.1-before-8.2.5",
                "seeds/13.4.1-one-heartbeat",
                "examples/15.1.2.1-mirror",
                "examples/15.1.2.2-dedicated-replication-network",
                "examples/15.10-generated-checkers",
                "examples/15.12-virtual-hostname",
                "examples/15.3-macros",
                "examples/15.4-process-monitoring",
                "examples/15.6-ping-checker",
                "examples/15.7-custom-checker",
                "examples/15.7-custom-checker-before-8",
                "examples/15.8-splitbrain-nested-check"
            })
    void a_mirror_runs(String example) throws IOException {
        Node module = configured(node1, "example", example);
        module.prim().becomes("ALONE Ready");
        ends(module);
    }

    /**
     * A mirror needs a network for replication even when it replicates nothing, and there is none.
     */
    @Test
    void a_mirror_with_a_flow_and_nothing_to_replicate_waits() throws IOException {
        Node module = configured(node1, "example", "seeds/13.4.1-two-heartbeats");
        module.prim().becomes("WAIT NotReady");
        module.logged("Action wait from failover rule flow_without_rfs");
        ends(module);
    }

    @ParameterizedTest
    @ValueSource(strings = {"seeds/13.3.1.3-light", "seeds/13.5.1-farm"})
    void a_module_without_replication_runs(String example) throws IOException {
        Node module = configured(node1, "example", example);
        module.start().becomes("UP Ready");
        ends(module);
    }

    @Test
    void a_farm_looks_at_its_service() throws IOException {
        node1.sh("setsid python3 -m http.server 80 >/dev/null 2>&1 </dev/null &").orThrow();
        Node module = configured(node1, "example", "examples/15.5-tcp-checker");
        module.start().becomes("UP Ready");
        Await.until("it answers", PROGRESS, () -> module.resource("tcp.Apache_80").equals("up"));
        ends(module);
    }

    @Test
    void a_farm_waits_for_a_mirror_on_another_server() throws IOException {
        Node farm = configured(node1, "example", "examples/15.9.1-farm-depends-on-mirror");
        farm.start().becomes("WAIT NotReady");
        Node mirror = configured(nodes.getLast(), "mirror", "seeds/13.1.1");
        mirror.prim().becomes("ALONE Ready");
        farm.becomes("UP Ready");
        assertThat(farm.resource("module.mirror_" + address(mirror))).isEqualTo("up");
        ends(farm);
        ends(mirror);
    }

    private String address(Node node) {
        return node.host().address(servers.lab().lans().getFirst());
    }
}
