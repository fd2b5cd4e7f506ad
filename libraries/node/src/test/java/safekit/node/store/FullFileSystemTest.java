package safekit.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.DriverManager;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.GenerationSlots;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.linux.file.SpaceReserve;
import safekit.node.disk.ProcessLock;
import safekit.node.local.LocalServer;

/** Uses the files of SAFEVAR on real file systems that have no free byte. */
@Tag("extended")
final class FullFileSystemTest {
    @TempDir Path place;

    @AfterEach
    void unmount() throws IOException {
        sh("umount var");
    }

    @ParameterizedTest
    @ValueSource(strings = {"btrfs", "xfs", "ext4", "ext4 -b 4096"})
    void only_new_log_lines_are_lost(String fileSystem) throws Exception {
        Path var = mount(fileSystem);
        SpaceReserve.cover(var);
        SpaceReserve.refill();
        Path file = var.resolve("log.db");
        Path closed = var.resolve("closed.db");
        try (var log = new ModuleLog(closed)) {
            write(log, "before");
        }
        try (var log = new ModuleLog(file)) {
            write(log, "before");
            fill();
            write(log, "x".repeat(7000));
            assertThat(log.problems("db")).hasSize(1);
            assertThat(texts(file)).containsExactly("before");
            assertThat(texts(closed)).containsExactly("before");

            // More rounds than the reserve has pieces, and another program takes what is left.
            for (int round = 0; round < 40; round++) {
                DurableFile.write(var.resolve("state"), "round " + round);
                sh("cat /dev/zero >>var/fill || true");
            }
            assertThat(var.resolve("state")).hasContent("round 39");
            try (var lock = ProcessLock.acquire(var.resolve("lock"), "holder");
                    var _ = LocalServer.openForRoot(var.resolve("socket"), (_, _) -> 0)) {
                assertThat(lock).isNotNull();
            }

            sh("rm var/fill && sync -f var");
            write(log, "after");
            assertThat(texts(file).get(1)).startsWith("1 lines of this log are lost");
            assertThat(texts(file)).hasSize(3).endsWith("after");
        }
    }

    @Test
    void the_generation_of_an_earlier_version_needs_no_reserve_on_btrfs() throws IOException {
        Path file = mount("btrfs").resolve("generation");
        GenerationRecord first = GenerationRecord.empty(1).first(11);
        FileTime written = FileTime.fromMillis(1_000_000);
        Files.setLastModifiedTime(Files.write(file, GenerationSlots.fresh(first)), written);

        try (var generations = GenerationFile.open(file, 1)) {
            assertThat(generations.generation()).isEqualTo(first);
            assertThat(Files.getLastModifiedTime(file)).isEqualTo(written);
            fill();
            generations.write(first.stale());
        }

        assertThat(GenerationFile.read(file)).isEqualTo(first.stale());
        assertThatThrownBy(() -> DurableFile.write(file.resolveSibling("other"), "text"))
                .hasMessageContaining("No space left");
    }

    @Test
    void a_generation_that_a_snapshot_shares_is_written_with_the_reserve() throws IOException {
        Path var = mount("btrfs");
        GenerationRecord first = GenerationRecord.empty(1).first(11);
        try (var generations = GenerationFile.open(var.resolve("generation"), first)) {
            sh("btrfs subvolume snapshot var var/snapshot");
            SpaceReserve.cover(var);
            SpaceReserve.refill();
            fill();
            generations.write(first.stale());
        }
        assertThat(GenerationFile.read(var.resolve("generation"))).isEqualTo(first.stale());
    }

    @Test
    void optional_writes_cannot_use_up_the_reserve() throws IOException {
        Path var = mount("btrfs");
        SpaceReserve.cover(var);
        SpaceReserve.refill();
        fill();
        Path note = var.resolve("note");
        SpaceReserve.Write outrun =
                () -> {
                    fill();
                    Files.writeString(note, "text");
                };
        assertThatThrownBy(() -> SpaceReserve.writeOptional(note, outrun))
                .hasMessageContaining("No space left");
        DurableFile.write(var.resolve("state"), "essential");
        assertThat(var.resolve("state")).hasContent("essential");
    }

    @Test
    void a_compressed_directory_can_hold_the_generation() throws IOException {
        Path file = mount("btrfs").resolve("generation");
        sh("chattr +c var");
        try (var generations = GenerationFile.open(file, 1)) {
            assertThat(GenerationFile.read(file)).isEqualTo(generations.generation());
        }
    }

    @Test
    void a_log_leaves_wal_mode_on_btrfs_once_the_earlier_version_has_closed_it() throws Exception {
        Path file = mount("btrfs").resolve("log.db");
        try (var earlier = DriverManager.getConnection("jdbc:sqlite:" + file);
                var statement = earlier.createStatement()) {
            statement.execute("PRAGMA journal_mode = WAL");
            statement.execute(ModuleLog.SCHEMA.getFirst());
            try (var log = new ModuleLog(file)) {
                write(log, "shared");
            }
        }
        try (var log = new ModuleLog(file)) {
            write(log, "alone");
            assertThat(FileTree.files(FileTree.parent(file))).containsExactly(file);
        }
        assertThat(texts(file)).containsExactly("shared", "alone");
    }

    @Test
    void a_reader_rolls_back_what_a_crash_has_interrupted() throws Exception {
        Path file = mount("btrfs").resolve("log.db");
        try (var log = new ModuleLog(file)) {
            write(log, "committed");
        }
        try (var writer = Sqlite.write(file, ModuleLog.SCHEMA)) {
            Sqlite.execute(writer, "PRAGMA cache_size = 1");
            Sqlite.execute(writer, "BEGIN");
            Sqlite.execute(writer, "UPDATE log SET text = hex(zeroblob(100000))");
            sh("cp var/log.db var/crashed.db && cp var/log.db-journal var/crashed.db-journal");
        }
        assertThat(texts(file.resolveSibling("crashed.db"))).containsExactly("committed");
    }

    private static void write(ModuleLog log, String text) {
        log.write(Message.PRINT_EVENT.line(text), 0);
        assertThat(log.flush(60_000)).isTrue();
    }

    private static List<String> texts(Path file) throws Exception {
        return ModuleLog.last(file, 10, true).stream().map(entry -> entry.line().text()).toList();
    }

    private Path mount(String fileSystem) throws IOException {
        int mebibytes = fileSystem.equals("xfs") ? 300 : 120;
        sh("truncate -s %dM image && mkfs.%s -q image".formatted(mebibytes, fileSystem));
        sh("mkdir var && mount -o loop image var");
        return place.resolve("var");
    }

    /** Allocates the space without writing it, which is much faster. */
    private void fill() throws IOException {
        sh(
                """
                touch var/fill
                for step in 16M 1M 64K 4K; do
                    while fallocate -o $(stat -c %s var/fill) -l $step var/fill; do :; done
                    sync -f var
                done
                cat /dev/zero >>var/fill; sync -f var\
                """);
    }

    private void sh(String script) throws IOException {
        var builder = new ProcessBuilder("sh", "-c", script).directory(place.toFile());
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue()).as("%s: %s", script, output).isZero();
    }
}
