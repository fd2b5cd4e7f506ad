package safekit.core.diagnostics.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.diagnostics.problem.Text;

class EncryptionChecksTest {
    private static NodeFacts node(String name, boolean data, boolean settings, boolean safevar) {
        return new NodeFacts(
                name,
                List.of(
                        new Fact.Disk("/data", data),
                        new Fact.Disk("/etc/db", settings),
                        new Fact.Disk("/var/safekit", safevar)));
    }

    private static List<String> weaker(List<String> allowed, NodeFacts... nodes) {
        return new EncryptionChecks("db", List.of("/data", "/etc/db"), allowed)
                .compare(List.of(nodes)).stream()
                        .map(each ->
                                each.node()
                                        + " "
                                        + each.parameters()
                                                .getOrDefault("paths", Text.empty())
                                                .english())
                        .toList();
    }

    @Test
    void each_place_that_gets_encrypted_data_must_be_encrypted() {
        NodeFacts first = node("node1", true, false, true);
        var replica = new NodeFacts("node3", List.of(new Fact.Disk("/store", false)));
        assertThat(weaker(List.of(), first, node("node2", true, false, true))).isEmpty();
        assertThat(weaker(List.of(), first, node("node2", false, false, false), replica))
                .containsExactly("node2 /data, /var/safekit", "node3 /store");
        assertThat(weaker(List.of(), node("node1", true, false, false)))
                .containsExactly("node1 /var/safekit");
        assertThat(weaker(List.of("node2"), first, node("node2", false, false, false), replica))
                .containsExactly("node3 /store");
    }

    @Test
    void unencrypted_data_may_be_copied_anywhere() {
        assertThat(
                        weaker(
                                List.of(),
                                node("node1", false, false, true),
                                node("node2", false, false, false)))
                .isEmpty();
    }
}
