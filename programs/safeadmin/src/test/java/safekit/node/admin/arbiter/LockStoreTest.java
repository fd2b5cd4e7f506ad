package safekit.node.admin.arbiter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.api.CommandFailed;
import safekit.core.ha.protection.Hold;
import safekit.core.ha.protection.LockAnswer;
import safekit.core.ha.protection.LockRequest;
import safekit.core.ha.protection.LockRequest.Steps;
import safekit.linux.file.FileTree;

class LockStoreTest {
    private static final String PAIR = "node1 node2";

    private Path directory;
    private LockStore store;
    private long now;

    @BeforeEach
    void open(@TempDir Path var) {
        directory = var.resolve("arbiter");
        store = new LockStore(directory, () -> now);
    }

    private LockAnswer ask(String module, int node) throws IOException, CommandFailed {
        return store.handle(
                module, PAIR, new LockRequest(LockRequest.Type.ASK, node, 2, 0, Steps.NONE));
    }

    /** Returns the epoch. */
    private long releasedByBoth(String module) throws IOException, CommandFailed {
        long epoch =
                store.handle(
                                module,
                                PAIR,
                                new LockRequest(LockRequest.Type.RELEASE, 0, 1, 0, Steps.NONE))
                        .epoch();
        store.handle(
                module, PAIR, new LockRequest(LockRequest.Type.RELEASE, 0, 1, epoch, Steps.NONE));
        store.handle(
                module, PAIR, new LockRequest(LockRequest.Type.RELEASE, 1, 1, epoch, Steps.NONE));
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

        store = new LockStore(directory, () -> now);

        assertThat(ask("db", 1)).isEqualTo(new LockAnswer(epoch, 2, Hold.FREE, Hold.HELD, 1, 0));
        assertThat(ask("web", 1).grants()).isTrue();
    }

    @Test
    void a_file_of_the_first_format_keeps_its_lock() throws Exception {
        Files.createDirectories(directory);
        Files.writeString(
                directory.resolve("db"), "SKAL1 7 HELD 5 4 FREE 0 3 node1 node2 8d1a5468\n");
        var refused = new LockAnswer(7, 4, Hold.FREE, Hold.HELD, 3, 0);
        var request = new LockRequest(LockRequest.Type.ASK, 1, 4, 7, Steps.NONE);

        assertThat(store.handle("db", PAIR, request)).isEqualTo(refused);
        assertThat(directory.resolve("db"))
                .content()
                .startsWith("SKAL2 7 HELD 5 4 FREE 0 3 0 0 node1");
        assertThat(new LockStore(directory).handle("db", PAIR, request)).isEqualTo(refused);
    }

    @Test
    void a_node_with_fewer_steps_than_its_peer_has_reported_gets_no_lock() throws Exception {
        long epoch = releasedByBoth("db");
        store.handle(
                "db",
                PAIR,
                new LockRequest(LockRequest.Type.RELEASE, 1, 1, epoch, new Steps(9, 50, true)));
        store = new LockStore(directory);

        LockAnswer answer =
                store.handle(
                        "db",
                        PAIR,
                        new LockRequest(
                                LockRequest.Type.ASK, 0, 2, epoch, new Steps(49, 3, false)));

        assertThat(answer).isEqualTo(new LockAnswer(epoch, 0, Hold.FREE, Hold.FREE, 1, 50));
    }

    @Test
    void a_grant_overwrites_the_file_in_place() throws Exception {
        releasedByBoth("db");
        Path file = directory.resolve("db");
        var before = Files.readAttributes(file, "unix:ino,size");

        assertThat(ask("db", 0).grants()).isTrue();

        assertThat(Files.readAttributes(file, "unix:ino,size")).isEqualTo(before);
    }

    @Test
    void a_damaged_file_gives_a_new_record() throws Exception {
        long epoch = releasedByBoth("db");
        ask("db", 0);
        Path file = directory.resolve("db");
        Files.writeString(file, Files.readString(file).replace("HELD", "FREE"));

        store = new LockStore(directory, () -> now);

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
                        "db",
                        "node2 node1",
                        new LockRequest(LockRequest.Type.ASK, 0, 2, epoch, Steps.NONE)),
                epoch);
    }

    @Test
    void a_disk_that_has_failed_is_noticed_without_a_change_and_grants_nothing() throws Exception {
        long epoch = releasedByBoth("db");
        var unchanged = new LockRequest(LockRequest.Type.RELEASE, 0, 1, epoch, Steps.NONE);
        Path file = directory.resolve("db");
        Path saved = Files.move(file, directory.resolve("saved"));
        Files.createDirectories(file.resolve("obstacle"));
        now += TimeUnit.SECONDS.toNanos(10);

        assertThatThrownBy(() -> store.handle("db", PAIR, unchanged))
                .hasMessageContaining("cannot store");
        assertThatThrownBy(() -> ask("db", 0)).isInstanceOf(IOException.class);
        assertThat(store.problems()).hasSize(1);

        FileTree.delete(file);
        Files.move(saved, file);
        assertThat(ask("db", 1).grants()).isTrue();
        assertThat(store.problems()).isEmpty();
    }

    @Test
    void a_path_is_not_a_module_name() {
        assertThatThrownBy(() -> ask("../db", 0)).isInstanceOf(CommandFailed.class);
        assertThatThrownBy(() -> store.forget("../db")).isInstanceOf(CommandFailed.class);
    }
}
