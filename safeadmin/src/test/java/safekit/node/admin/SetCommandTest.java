package safekit.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SetCommandTest {
    @TempDir private Path directory;
    private TestNode node;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory);
        node.configureMirror("3000");
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    @Test
    void nobody_can_set_what_safekit_maintains() throws IOException {
        for (String own :
                List.of(
                        "arbiter.state",
                        "arbiter.lock",
                        "fencing.state",
                        "heartbeat.default",
                        "heart.failovers",
                        "rfs.uptodate",
                        "splitbrain.uptodate",
                        "cluster.others",
                        "farm.web_0")) {
            assertThat(refusal("ADMIN", own, "up")).contains(own + " is maintained by SafeKit");
        }
        TestNode.ok(set("CONTROL", "rfs.syncat", "up"));
        TestNode.ok(set("CONTROL", "custom.queue", "up"));
    }

    @Test
    void only_admin_can_override_a_built_in_checker() throws IOException {
        for (String checked : List.of("tcp.web", "proc.httpd", "splitbrain.router")) {
            assertThat(refusal("CONTROL", checked, "up")).contains("needs the role Admin");
            TestNode.ok(set("ADMIN", checked, "up"));
        }
    }

    @Test
    void names_and_values_are_limited() throws IOException {
        TestNode.ok(set("CONTROL", "c".repeat(64) + "." + "i".repeat(200), "v".repeat(1000)));
        assertThat(refusal("ADMIN", "c".repeat(65) + ".i", "up")).contains("at most 64");
        assertThat(refusal("ADMIN", "c." + "i".repeat(201), "up")).contains("at most 200");
        assertThat(refusal("ADMIN", "custom.i", "v".repeat(1001))).contains("at most 1000");
        assertThat(refusal("ADMIN", "custom.i", "up\narbiter.state up")).contains("single line");
    }

    private String refusal(String role, String resource, String value) throws IOException {
        TestNode.Result result = set(role, resource, value);
        assertThat(result.code()).as(resource).isOne();
        return result.err();
    }

    private TestNode.Result set(String role, String resource, String value) throws IOException {
        return node.run(
                "set",
                "module=mirror",
                "resource=" + resource,
                "value=" + value,
                "callerrole=" + role);
    }
}
