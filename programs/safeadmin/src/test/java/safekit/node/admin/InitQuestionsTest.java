package safekit.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code init} asks, and which answers it refuses. */
class InitQuestionsTest {
    private static final int ASKS = 4;

    @TempDir Path directory;
    private TestNode node;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory);
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private void asks(String key, String... words) throws IOException {
        TestNode.Result result = node.run(words);
        assertThat(result.code()).as(result.toString()).isEqualTo(ASKS);
        assertThat(result.out()).startsWith(key + "\n");
    }

    private void refused(String why, String... words) throws IOException {
        TestNode.Result result = node.run(words);
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err()).contains(why);
    }

    @Test
    void without_a_cluster_it_asks_for_the_other_server_first() throws IOException {
        asks("node", "init", "check=on");
        asks("code", "init", "check=on", "node=127.0.0.2");
        asks("node", "init", "check=on", "node=127.0.0.1", "asked=node");
        asks("node", "init", "check=on", "node=10.0.0", "asked=node");
        refused("init needs --node: ", "init", "yes=on");
        refused("there is no file nothing.safe", "init", "check=on", "file=nothing.safe");
    }

    @Test
    void a_program_gets_the_questions_and_a_verdict_on_its_answers() throws IOException {
        assertThat(node.run("init questions", "output=json").out())
                .startsWith("{\"questions\":[{\"key\":\"node\"")
                .contains("\"key\":\"ip\"", "\"key\":\"directory\"");
        assertThat(node.run("init questions", "template=generic/mirror.safe").out())
                .contains("--directory");
        refused("is not the name of a template", "init questions", "template=/x.safe");
        refused("there is no file", "init questions", "template=../generic/mirror.safe");

        TestNode.Result verdict =
                node.run("init verify", "node=127.0.0.1", "module=db", "output=json");

        assertThat(verdict.code()).isEqualTo(1);
        assertThat(verdict.out())
                .contains("{\"errors\":{\"node\":\"127.0.0.1 is this server")
                .contains("\"unanswered\":[\"code\",\"ip\",\"directory\",\"services\"]");
    }

    @Test
    void an_answer_that_does_not_fit_is_refused() throws IOException {
        TestNode.ok(node.run("module install", "module=notes"));
        refused("the module notes exists and stays as it is", "init check", "module=notes");
        refused("'10.0.0' is not an IP address", "init check", "ip=10.0.0");
        refused("is in no network of this node", "init check", "ip=203.0.113.9");
        refused("add its interface: 203.0.113.9%INTERFACE", "init check", "ip=203.0.113.9");
        refused("has no interface 'none0'", "init check", "ip=203.0.113.9%none0");
        refused("mkdir -p /does/not", "init check", "directory=/does/not/exist");
        refused("is not a path", "init check", "directory=data");
        refused("overlaps with SafeKit's own", "init check", "directory=/");
        Path data = Files.createDirectory(directory.resolve("data"));
        Path link = Files.createSymbolicLink(directory.resolve("link"), data);
        refused("give " + data + " instead", "init check", "directory=" + link);
        TestNode.ok(node.run("init check", "directory=" + data, "module=new"));
    }
}
