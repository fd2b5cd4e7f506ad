package safekit.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.quarantine.ManifestLine;
import safekit.core.replication.quarantine.QuarantineReason;
import safekit.linux.file.LowerTree;
import safekit.linux.file.PinnedPath;
import safekit.replication.quarantine.QuarantineRequest;
import safekit.replication.quarantine.Quarantines;
import safekit.replication.quarantine.Restorer;
import safekit.replication.secondary.FirstResyncQuarantine;
import safekit.replication.tree.HandleTree;

/** Before a first resync all files of the node are saved, or nothing is. */
class OwnFilesTest {
    @TempDir Path base;
    private Path data;
    private Quarantines all;

    @BeforeEach
    void makeDirectories() throws IOException {
        data = Files.createDirectory(base.resolve("data"));
        Files.createDirectories(data.resolve("lost+found"));
        all = new Quarantines(base.resolve("quarantine"));
    }

    private void save(BooleanSupplier cancelled) throws IOException {
        try (LowerTree lower = LowerTree.open(data)) {
            new FirstResyncQuarantine(new HandleTree(List.of(lower)), cancelled).save(this::order);
        }
    }

    private QuarantineRequest order(long fingerprint) {
        String reason = QuarantineReason.FIRST_RESYNC.text();
        var heading =
                new ManifestLine.Heading("2026-11-28T09:40:00Z", fingerprint, 0, true, reason);
        var root = new ManifestLine.Root(0, Bytes.copyOf("/db".getBytes(StandardCharsets.UTF_8)));
        return new QuarantineRequest(all, heading, List.of(root), _ -> {}, _ -> false, _ -> true);
    }

    @Test
    void all_files_can_be_restored_byte_for_byte() throws Exception {
        byte[] large = new byte[(17 << 20) + 5];
        new Random(1).nextBytes(large);
        Files.writeString(Files.createDirectories(data.resolve("a/b")).resolve("small"), "small");
        Files.write(data.resolve("large"), large);
        Files.writeString(data.resolve("next"), "follows the large file");
        Files.createFile(data.resolve("empty"));
        Files.createSymbolicLink(data.resolve("link"), Path.of("a/b/small"));
        save(() -> false);

        Path to = Files.createDirectory(base.resolve("restored"));
        try (PinnedPath pinned = PinnedPath.open(to)) {
            new Restorer(all, all.ids().getFirst(), pinned, line -> assertThat(line).isEmpty())
                    .restore();
        }
        var diff = new ProcessBuilder("diff", "-r", "--no-dereference", "" + data, to + "/db");
        assertThat(diff.inheritIO().start().waitFor()).isZero();
        assertThat(all.complete(all.ids().getFirst())).isTrue();
    }

    @Test
    void empty_directories_need_no_quarantine() throws IOException {
        save(() -> false);
        assertThat(all.directory()).doesNotExist();
    }

    @Test
    void files_are_saved_again_only_when_they_have_changed() throws IOException {
        Files.writeString(data.resolve("file"), "one");
        save(() -> false);
        save(() -> false);
        assertThat(all.ids()).hasSize(1);
        Files.writeString(data.resolve("file"), "another");
        save(() -> false);
        assertThat(all.ids()).hasSize(2);
    }

    @Test
    void a_copy_that_a_crash_cut_short_is_made_again() throws IOException {
        Files.writeString(data.resolve("file"), "one");
        save(() -> false);
        String id = all.ids().getFirst();
        Path manifest = all.directory().resolve(id).resolve("manifest");
        Files.write(manifest, Files.readAllLines(manifest).subList(0, 3));
        save(() -> false);
        assertThat(all.ids()).containsExactly(id);
        assertThat(all.read(id).bytes()).isEqualTo(3);
        assertThat(all.complete(id)).isTrue();
    }

    @Test
    void a_stop_ends_the_copy_and_leaves_no_partial_quarantine() throws IOException {
        Files.writeString(data.resolve("file"), "one");
        assertThatThrownBy(() -> save(() -> Files.exists(all.directory())))
                .hasMessageContaining("stopping");
        assertThat(all.ids()).isEmpty();
    }
}
