package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.lab.acceptance.WithArbiter.awaitStatus;
import static safekit.lab.acceptance.WithBackups.sh;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import safekit.lab.host.Await;
import safekit.lab.host.Lab;
import safekit.lab.host.Outcome;
import safekit.lab.notes.NotesClient;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;
import safekit.lab.product.Pair;

/** A pair with a replica. Each test ends with all of them in sync. */
@Tag("lab")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class WithReplica {
    static final Duration PROGRESS = Duration.ofMinutes(2);

    Pair pair;
    Node node1;
    Node node2;
    Node replica;
    String address;

    @RegisterExtension final FailureReport report = new FailureReport(() -> pair.nodes());

    NotesModule module() {
        return NotesModule.quick();
    }

    @BeforeAll
    void open() {
        pair = Pair.openWithThird(module(), Lab.open(4L << 30, "default", "private"));
        node1 = pair.node1();
        node2 = pair.node2();
        replica = pair.third();
        address = pair.lab().lans().getFirst().address(201);
    }

    @AfterAll
    void close() {
        if (pair != null) {
            pair.close();
        }
    }

    @BeforeEach
    void add_the_replica() {
        pair.paired();
        command(node1, "add node3 --size 1 --address " + address);
        write(node1, "first");
    }

    @AfterEach
    void all_is_well() {
        pair.converges();
        write(pair.primary(), "last");
        assertThat(restored("")).isEqualTo("last");
        pair.becomesEqual();
        command(node1, "prune --kept");
        List.of(node1, replica).forEach(node -> awaitStatus(node, "All is well."));
    }

    static Outcome attempt(Node node, String words) {
        return node.host()
                .exec(
                        PROGRESS.multipliedBy(2),
                        "sh",
                        "-c",
                        "echo yes | safekit/safekit replica " + words + " -m notes");
    }

    static String command(Node node, String words) {
        return attempt(node, words).orThrow().out();
    }

    /** Returns the time of a recovery point that has the text. */
    String write(Node primary, String text) {
        sh(primary, "printf %s >replicated/file".formatted(text));
        Instant written = Instant.now();
        Await.until(
                "a new recovery point exists",
                PROGRESS,
                () -> Instant.parse(newest()).isAfter(written));
        return newest();
    }

    String newest() {
        return attempt(replica, "list")
                .out()
                .lines()
                .filter(line -> line.matches("\\d{4}-.*Z"))
                .findFirst()
                .orElse(Instant.EPOCH.toString());
    }

    String restored(String options) {
        sh(node2, "rm -rf old");
        command(node2, "restore --to old " + options);
        return sh(node2, "cat old$PWD/replicated/file");
    }

    static String content(Node node) {
        return sh(node, "cat replicated/file");
    }

    NotesClient clientOfReplica() {
        return new NotesClient(
                pair.lab().client().network(),
                new InetSocketAddress(address, NotesModule.PORT),
                Duration.ofMillis(20));
    }
}
