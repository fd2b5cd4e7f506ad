package safekit.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.admin.web.account.NoPeers;
import safekit.node.home.Home;

class ReplicaListTest {
    @Test
    void only_an_administrator_sees_the_values_of_macros(@TempDir Path directory)
            throws IOException {
        var plan =
                new ReplicaPlan(
                        "db",
                        1,
                        "node3",
                        "/store",
                        true,
                        0,
                        48,
                        List.of(),
                        List.of("KEY=a=secret"));
        var home = new Home(directory.resolve("safe"), directory.resolve("var"));
        try (var entries = new SharedEntries(home, new NoPeers())) {
            entries.put("replica/db/plan", Json.write(plan));
        }
        try (var node = new TestNode(directory)) {
            assertThat(list(node, "ADMIN")).contains("KEY=a=secret");
            assertThat(list(node, "CONTROL")).contains("KEY=***").doesNotContain("secret");
            assertThat(list(node, "MONITOR")).contains("KEY=***").doesNotContain("secret");
        }
    }

    private static String list(TestNode node, String role) throws IOException {
        return node.run("replica list", "module=db", "output=json", "callerrole=" + role).out();
    }
}
