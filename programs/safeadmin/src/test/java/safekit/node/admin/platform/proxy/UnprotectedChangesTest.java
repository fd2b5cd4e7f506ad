package safekit.node.admin.platform.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.ha.generation.Boot;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.PairRole;

/** Changes that were made without a write protection are found by the change times of files. */
class UnprotectedChangesTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final GenerationRecord ALONE = GenerationRecord.empty(1).first(7);
    private static final GenerationRecord STOPPED = ALONE.stopped(PairRole.PRIM, true);
    private static final GenerationRecord PAIRED =
            ALONE.sending(1).offering(8, new Boot(5, 0)).pairedAsPrimary("node2", new Boot(5, 0));

    @TempDir Path directory;
    private Path file;

    @BeforeEach
    void tree() throws IOException {
        file = Files.createDirectories(directory.resolve("a/b")).resolve("file");
        Files.writeString(file, "content");
    }

    private Optional<Path> change(GenerationRecord generation, Instant written, Duration patience)
            throws IOException {
        return UnprotectedChanges.change(generation, written, List.of(directory), patience);
    }

    private Instant changedAt() throws IOException {
        return ((FileTime) Files.getAttribute(file, "unix:ctime")).toInstant();
    }

    @Test
    void a_file_that_changed_after_an_orderly_stop_is_found() throws IOException {
        assertThat(change(STOPPED, changedAt().minusNanos(1), PATIENCE)).isPresent();
        assertThat(change(STOPPED, changedAt(), PATIENCE)).isEmpty();
    }

    @Test
    void what_a_pair_wrote_until_it_lost_its_power_is_no_change_from_outside() throws IOException {
        assertThat(change(PAIRED, changedAt().minusSeconds(10), PATIENCE)).isEmpty();
        assertThat(change(PAIRED, changedAt().minusSeconds(13), PATIENCE)).isPresent();
    }

    @Test
    void nothing_is_said_of_a_node_that_lost_its_power_alone() throws IOException {
        assertThat(change(ALONE, Instant.EPOCH, PATIENCE)).isEmpty();
    }
}
