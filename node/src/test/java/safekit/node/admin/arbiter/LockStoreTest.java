package safekit.node.admin.arbiter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.api.CommandFailed;
import safekit.core.protection.Hold;
import safekit.core.protection.LockAnswer;
import safekit.core.protection.LockRequest;
import safekit.node.disk.FileTree;

class LockStoreTest {
    private static final String PAIR = "node1 node2";

    private Path directory;
    private LockStore store;

    @BeforeEach
    void open(@TempDir Path var) {
        directory = var.resolve("arbiter");
        store = new LockStore(directory);
    }

    private LockAnswer ask(String module, int node) throws IOException, CommandFailed {
        return store.handle(module, PAIR, new LockRequest(LockRequest.Type.ASK, node, 2, 0));
    }

    /** Returns the epoch. */
    private long releasedByBoth(String module) throws IOException, CommandFailed {
        long epoch =
                store.handle(module, PAIR, new LockRequest(LockRequest.Type.RELEASE, 0, 1, 0))
                        .epoch();
        store.handle(module, PAIR, new LockRequest(LockRequest.Type.RELEASE, 0, 1, epoch));
        store.handle(module, PAIR, new LockRequest(LockRequest.Type.RELEASE, 1, 1, epoch));
        return epoch;
    }

    private static void assertNewRecord(LockAnswer answer, long formerEpoch) {
        assertThat(answer.epoch()).isNotEqualTo(formerEpoch).isPositive();
        assertThat(answer.shown()).isEqualTo("unconfirmed");
        assertThat(answer.grants()).isFalse();
    }

    @Test
    void a_grant_survives_a_restart_and_concerns_one_module() throws Exception {
        long epoch = releasedByBoth("db");
        releasedByBoth("web");
        assertThat(ask("db", 0).grants()).isTrue();

        store = new LockStore(directory);

        assertThat(ask("db", 1)).isEqualTo(new LockAnswer(epoch, 2, Hold.FREE, Hold.HELD, 1));
        assertThat(ask("web", 1).grants()).isTrue();
    }

    @Test
    void a_file_of_the_first_format_is_read() {
        String line = "SKAL1 7 HELD 5 4 FREE 0 3 node1 node2 8d1a5468\n";
        StoredLock stored = Objects.requireNonNull(StoredLock.parse(line));

        assertThat(stored.lock().first().request()).isEqualTo(5);
        assertThat(stored.pair()).isEqualTo(PAIR);
    }

    @Test
    void a_damaged_file_gives_a_new_record() throws Exception {
        long epoch = releasedByBoth("db");
        ask("db", 0);
        Path file = directory.resolve("db");
        Files.writeString(file, Files.readString(file).replace("HELD", "FREE"));

        store = new LockStore(directory);

        assertNewRecord(ask("db", 1), epoch);
    }

    @Test
    void a_forgotten_lock_gives_a_new_record() throws Exception {
        long epoch = releasedByBoth("db");

        store.forget("db");
        store.forget("db");

        assertThat(directory).isEmptyDirectory();
        assertNewRecord(ask("db", 1), epoch);
    }

    @Test
    void nodes_in_another_order_do_not_inherit_the_lock() throws Exception {
        long epoch = releasedByBoth("db");
        ask("db", 0);

        assertNewRecord(
                store.handle(
                        "db", "node2 node1", new LockRequest(LockRequest.Type.ASK, 0, 2, epoch)),
                epoch);
    }

    @Test
    void nothing_is_granted_that_cannot_be_stored() throws Exception {
        releasedByBoth("db");
        Path obstacle = directory.resolve(".db.new");
        Files.createDirectories(obstacle.resolve("full"));

        assertThatThrownBy(() -> ask("db", 0)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> ask("db", 0)).isInstanceOf(IOException.class);

        FileTree.delete(obstacle);
        assertThat(ask("db", 1).grants()).isTrue();
    }

    @Test
    void a_path_is_not_a_module_name() {
        assertThatThrownBy(() -> ask("../db", 0)).isInstanceOf(CommandFailed.class);
        assertThatThrownBy(() -> store.forget("../db")).isInstanceOf(CommandFailed.class);
    }
}
