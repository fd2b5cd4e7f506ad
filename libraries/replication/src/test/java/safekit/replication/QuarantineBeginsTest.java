package safekit.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.mirror.Event;
import safekit.core.replication.quarantine.Manifest;
import safekit.core.replication.quarantine.ManifestLine;
import safekit.replication.quarantine.QuarantineRequest;
import safekit.replication.quarantine.Quarantines;

/** A quarantine that could not begin neither stops the resync nor loses what it is for. */
@Timeout(600)
class QuarantineBeginsTest {
    private static final Host.Options IMPATIENT =
            new Host.Options(true, TimeUnit.SECONDS.toNanos(5), 0);

    /** Both changed a file below a directory while they were parted. */
    private static Quarantines parted(Pair pair) throws IOException {
        pair.alone();
        Files.createDirectory(pair.primary.directory.resolve("d"));
        pair.copy(GenerationComparison.Copy.EVERYTHING);
        pair.part();
        Path loser = pair.secondary.directory;
        pair.secondaryServes(() -> Files.writeString(loser.resolve("d/file"), "the loser's"));
        Files.writeString(pair.primary.directory.resolve("d/file"), "of the other one");
        var all = new Quarantines(pair.base.resolve("quarantine"));
        var heading = new ManifestLine.Heading("2026-11-28T09:40:00Z", 0x10, 0x20, false, "a test");
        pair.order =
                Optional.of(
                        new QuarantineRequest(
                                all, heading, List.of(), _ -> {}, _ -> false, _ -> true));
        return all;
    }

    private static void assertKept(Quarantines all) throws IOException {
        assertThat(all.ids()).hasSize(1);
        Manifest manifest = all.read(all.ids().getFirst());
        assertThat(manifest.complete()).isTrue();
        assertThat(manifest.bytes()).isEqualTo("the loser's".length());
    }

    /** The power went when the directory was made: there is no manifest, or no line in it. */
    @ParameterizedTest
    @ValueSource(strings = {"none", "", "safekit quar"})
    void one_without_its_first_line_begins_anew(String manifest) throws IOException {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            Quarantines all = parted(pair);
            Path left = all.directory().resolve("20261128T094000Z-0000000000000010");
            Files.createDirectories(left);
            if (!manifest.equals("none")) {
                Files.writeString(left.resolve("manifest"), manifest);
            }
            pair.copy(GenerationComparison.Copy.ALL_CHANGES);
            pair.quiesce();
            assertKept(all);
        }
    }

    @Test
    @Tag("extended") // The resyncs that succeed must meet the short locktimeout too.
    void nothing_is_overwritten_while_it_is_not_known_what_to_keep() throws IOException {
        try (var pair = new Pair(IMPATIENT)) {
            Quarantines all = parted(pair);
            pair.secondary.calls.failNext("path");
            pair.beginCopy(GenerationComparison.Copy.ALL_CHANGES);
            pair.secondary.await(Event.ReplicationFailed.class);
            pair.primary.await(Event.StreamDown.class);
            assertThat(pair.primary.heard(Event.Copied.class)).isFalse();
            pair.primary.replication.endSession();
            pair.copy(GenerationComparison.Copy.ALL_CHANGES);
            pair.quiesce();
            assertKept(all);
        }
    }
}
