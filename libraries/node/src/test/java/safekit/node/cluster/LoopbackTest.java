package safekit.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.config.Finding;
import safekit.core.config.cluster.ClusterReader;

class LoopbackTest {
    @TempDir private Path directory;

    private List<String> errors(String first, String second) throws IOException {
        Path hosts = directory.resolve("hosts");
        Files.writeString(hosts, "# own\n10.0.0.2 node2\n127.0.0.1\tlocalhost  here # installer\n");
        String xml =
                """
                <cluster><lans><lan name="all">
                <node name="node1" addr="%s"/>%s
                </lan></lans></cluster>
                """
                        .formatted(first, second);
        var config = ClusterReader.read("cluster.xml", xml).usable();
        return Loopback.check("cluster.xml", config, hosts).stream().map(Finding::text).toList();
    }

    @Test
    void loopback_name_is_refused_with_its_line_in_the_hosts_file() throws IOException {
        assertThat(errors("localhost", "<node name=\"node2\" addr=\"10.0.0.2\"/>"))
                .singleElement()
                .asString()
                .contains(
                        "localhost is an address of this machine's loopback: line 3 of "
                                + directory.resolve("hosts")
                                + " is '127.0.0.1\tlocalhost  here'");
        assertThat(errors("127.0.0.1", "<node name=\"node2\" addr=\"10.0.0.2\"/>")).hasSize(1);
    }

    @Test
    void one_machine_may_have_all_nodes_of_a_lan() throws IOException {
        assertThat(errors("127.0.0.1", "<node name=\"node2\" addr=\"127.0.0.2\"/>")).isEmpty();
        assertThat(errors("10.0.0.1", "<node name=\"node2\" addr=\"10.0.0.2\"/>")).isEmpty();
    }
}
