package safekit.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.mirror.Event;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Entry;
import safekit.core.replication.Extents;
import safekit.core.replication.FileId;
import safekit.core.replication.LogRecord;
import safekit.core.replication.Name;
import safekit.core.replication.Operation;
import safekit.core.replication.quarantine.Manifest;
import safekit.core.replication.quarantine.ManifestLine;
import safekit.linux.file.LowerTree;
import safekit.linux.file.PinnedPath;
import safekit.replication.quarantine.QuarantineRequest;
import safekit.replication.quarantine.Quarantines;
import safekit.replication.quarantine.Restorer;
import safekit.replication.secondary.ObservedTree;
import safekit.replication.secondary.OverwriteListener;
import safekit.replication.secondary.Quarantine;
import safekit.replication.tree.HandleTree;
import safekit.replication.tree.TreeAccess;

/** What the loser of a split brain had changed is kept, byte for byte, before it is overwritten. */
@Timeout(180)
@Tag("extended")
class QuarantineTest {
    private static final long OWN = 0x10;
    private static final int LARGE = 80 << 20;

    private final List<LogLine> told = new ArrayList<>();
    private boolean discards;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void every_version_that_only_the_loser_had_can_be_restored(long seed) throws IOException {
        for (boolean byFile : new boolean[] {false, true}) {
            try (var pair = new Pair(Host.Options.RECEIPT)) {
                parted(pair, seed);
                Path loser = pair.secondary.directory;
                Map<String, String> common = contents(loser);
                pair.secondaryServes(() -> changes(loser, seed + 100));
                Map<String, String> lost = contents(loser);
                changes(pair.primary.directory, seed + 200);

                overwrite(pair, byFile);
                Map<String, String> now = contents(loser);
                Map<String, String> restored = contents(restored(pair));
                lost.entrySet().removeIf(one -> one.getValue().equals(common.get(one.getKey())));
                lost.entrySet().removeIf(one -> one.getValue().equals(now.get(one.getKey())));
                assertThat(lost).isNotEmpty();
                assertThat(restored).as("seed %d", seed).containsAllEntriesOf(lost);
            }
        }
    }

    @Test
    void a_large_file_is_kept_whole_without_its_holes() throws IOException {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            Path large = pair.primary.directory.resolve("large");
            pair.alone();
            Files.write(large, random(1, 2 * Host.EXTENT));
            write(large, LARGE, "the end");
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            pair.part();
            Path losers = pair.secondary.directory.resolve("large");
            pair.secondaryServes(() -> write(losers, 5L * Host.EXTENT + 10, "the loser was here"));
            Map<String, String> lost = contents(pair.secondary.directory);
            write(large, 0, "and the winner there");

            overwrite(pair, false);
            assertThat(contents(restored(pair))).isEqualTo(lost);
            Quarantines all = quarantines(pair);
            Manifest manifest = all.read(all.ids().getFirst());
            assertThat(manifest.bytes()).isLessThan(LARGE / 4);
            assertThat(manifest.complete()).isTrue();
            assertThat(told).extracting(LogLine::text).hasSize(2);
        }
    }

    @Test
    void an_interrupted_resync_goes_on_in_the_same_quarantine() throws IOException {
        try (var pair = new Pair(new Host.Options(false, 20_000_000_000L, 4 << 20))) {
            pair.alone();
            byte[] common = new byte[4 * Host.EXTENT];
            write(pair.primary.directory, common, 4);
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            pair.part();
            Path loser = pair.secondary.directory;
            pair.secondaryServes(() -> write(loser, random(1, common.length), 4));
            Map<String, String> lost = contents(loser);
            write(pair.primary.directory, random(2, common.length), 4);

            var begun = new AtomicBoolean();
            var closing = new AtomicBoolean();
            Thread closes = Thread.currentThread();
            Consumer<LogLine> onlyWhileItsEndIsAwaited =
                    _ -> {
                        begun.set(true);
                        Host.until(() ->
                                closing.get() && closes.getState() == Thread.State.TIMED_WAITING);
                    };
            pair.order = order(quarantines(pair), false, onlyWhileItsEndIsAwaited);
            pair.beginCopy(GenerationComparison.Copy.ALL_CHANGES);
            Host.until(begun::get);
            closing.set(true);
            pair.loseSecondary();
            assertThat(kept(pair)).isLessThan(4);
            Manifest left = quarantines(pair).read(quarantines(pair).ids().getFirst());
            assertThat(left.kept().keySet()).as("nobody still works on it").allMatch(left::whole);
            overwrite(pair, false);
            assertThat(quarantines(pair).ids()).hasSize(1);
            assertThat(contents(restored(pair))).isEqualTo(lost);
        }
    }

    private static int kept(Pair pair) {
        try {
            Quarantines all = quarantines(pair);
            return all.ids().isEmpty() ? 0 : all.read(all.ids().getFirst()).kept().size();
        } catch (IOException notYet) {
            return 0; // It is being begun.
        }
    }

    private static void write(Path directory, byte[] content, int files) throws IOException {
        for (int file = 0; file < files; file++) {
            Files.write(directory.resolve("file" + file), content);
        }
    }

    private static byte[] random(long seed, int length) {
        byte[] bytes = new byte[length];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    @Test
    void nothing_is_kept_when_the_loser_changed_nothing_that_is_overwritten() throws IOException {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            parted(pair, 9);
            changes(pair.primary.directory, 10);
            overwrite(pair, false);
            assertThat(quarantines(pair).ids()).isEmpty();
            assertThat(told).isEmpty();
        }
    }

    /** What the loser made is found by its name only, and the winner goes on moving names. */
    @ParameterizedTest
    @CsvSource({
        "/d,   /e,   REPLACE,  /e/x",
        "/d/x, /y,   REPLACE,  /y",
        "/d,   /both, EXCHANGE, /both/x",
        "/both, /d,  EXCHANGE, /both/x"
    })
    void what_the_winner_moves_meanwhile_is_kept(
            String from, String to, Operation.Rename.How how, String kept, @TempDir Path base)
            throws IOException {
        for (String name : List.of("d", "both")) {
            Files.createDirectories(base.resolve("data").resolve(name));
            Files.writeString(base.resolve("data").resolve(name).resolve("x"), name);
        }
        var tree = new HandleTree(List.of(LowerTree.open(base.resolve("data"))));
        var own = new Extents();
        own.add(new LogRecord.NameOf(entry(tree, "/d/x")));
        var all = new Quarantines(base.resolve("quarantine"));
        QuarantineRequest order = order(all, false, told::add).orElseThrow();
        OverwriteListener keeper = Quarantine.of(order, tree, own, Host.EXTENT);
        var overwritten = new ObservedTree(tree, keeper);
        overwritten.rename(entry(tree, from), entry(tree, to), how);
        for (String file : contents(base.resolve("data")).keySet()) {
            overwritten.unlink(entry(tree, "/" + file));
        }
        keeper.resyncEnded();
        Manifest manifest = all.read(all.ids().getFirst());
        assertThat(manifest.kept().values())
                .extracting(one -> Quarantines.path(manifest, one))
                .containsExactly("/first" + kept);
    }

    private static Entry entry(TreeAccess tree, String path) throws IOException {
        Path file = Path.of(path);
        FileId parent = FileId.root(0);
        for (int i = 0; i < file.getNameCount() - 1; i++) {
            parent = tree.lookup(parent, Name.of("" + file.getName(i))).orElseThrow().id();
        }
        return new Entry(parent, Name.of("" + file.getFileName()));
    }

    @Test
    void attributes_are_restored_and_names_that_the_loser_removed_are_listed() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            pair.alone();
            for (String name : List.of("file", "gone", "moved", "replaced")) {
                Files.writeString(pair.primary.directory.resolve(name), "both");
            }
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            pair.part();
            Path loser = pair.secondary.directory;
            pair.secondaryServes(() -> {
                attribute(loser.resolve("file"), "the loser's");
                Files.delete(loser.resolve("gone"));
                Files.move(loser.resolve("moved"), loser.resolve("here"));
                Files.delete(loser.resolve("replaced"));
                Files.writeString(loser.resolve("replaced"), "the loser's");
            });
            overwrite(pair, false);
            Quarantines all = quarantines(pair);
            Manifest manifest = all.read(all.ids().getFirst());
            assertThat(manifest.removed())
                    .extracting(name -> Quarantines.path(manifest, name))
                    .containsExactlyInAnyOrder("/first/gone", "/first/moved");
            Path restored = restored(pair);
            assertThat(Files.getAttribute(restored.resolve("file"), "user:note"))
                    .isEqualTo("the loser's".getBytes(StandardCharsets.UTF_8));
            assertThat(Files.readString(restored.resolve("file"))).isEqualTo("both");
            assertThat(Files.readString(restored.resolve("replaced"))).isEqualTo("the loser's");
        }
    }

    private static void attribute(Path file, String value) throws IOException {
        Files.setAttribute(
                file,
                "user:note",
                java.nio.ByteBuffer.wrap(value.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void a_full_quarantine_stops_the_resync_until_there_is_room() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            Path quarantine = Files.createDirectory(pair.base.resolve("quarantine"));
            run("mount", "-t", "tmpfs", "-o", "size=4m", "tmpfs", "" + quarantine);
            try {
                bothWrite(pair, 6);
                Map<String, String> own = contents(pair.secondary.directory);
                assertThat(failedResync(pair)).contains("half of the free space");

                run("mount", "-o", "remount,size=32m", "" + quarantine);
                overwrite(pair, false);
                Trees.equal(pair, "after the copy");
                assertThat(contents(restored(pair))).isEqualTo(own);
            } finally {
                run("umount", "" + quarantine);
            }
        }
    }

    @Test
    void a_quarantine_that_cannot_be_written_stops_the_resync() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            Files.writeString(pair.base.resolve("quarantine"), "no directory");
            bothWrite(pair, 3);
            Map<String, String> own = contents(pair.secondary.directory);
            assertThat(failedResync(pair)).contains("cannot be written");
            assertThat(contents(pair.secondary.directory)).isEqualTo(own);
        }
    }

    private String failedResync(Pair pair) throws IOException {
        pair.order = order(pair, false);
        pair.beginCopy(GenerationComparison.Copy.ALL_CHANGES);
        String why = pair.secondary.await(Event.ReplicationFailed.class).why();
        pair.loseSecondary();
        return why;
    }

    @Test
    void with_consent_what_does_not_fit_is_overwritten() throws Exception {
        discards = true;
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            Path quarantine = Files.createDirectory(pair.base.resolve("quarantine"));
            run("mount", "-t", "tmpfs", "-o", "size=4m", "tmpfs", "" + quarantine);
            try {
                bothWrite(pair, 6);
                overwrite(pair, false);
                Manifest manifest = quarantines(pair).read(quarantines(pair).ids().getFirst());
                assertThat(manifest.bytes()).isEqualTo(Host.EXTENT);
                assertThat(manifest.lostBytes()).isEqualTo(5L * Host.EXTENT);
                assertThat(manifest.complete()).isTrue();
                assertThat(told)
                        .extracting(LogLine::key)
                        .containsExactly(
                                Message.QUARANTINE_BEGUN.key(),
                                Message.QUARANTINE_FULL.key(),
                                Message.QUARANTINE_ENDED.key());
                Trees.equal(pair, "after the copy");
            } finally {
                run("umount", "" + quarantine);
            }
        }
    }

    @Test
    void with_consent_a_quarantine_that_cannot_be_written_is_given_up() throws Exception {
        discards = true;
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            Files.writeString(pair.base.resolve("quarantine"), "no directory");
            bothWrite(pair, 3);
            overwrite(pair, false);
            assertThat(told)
                    .extracting(LogLine::key)
                    .containsExactly(Message.QUARANTINE_FAILED.key());
            Trees.equal(pair, "after the copy");
        }
    }

    @Test
    void a_file_that_cannot_be_read_is_told_and_the_others_are_kept() throws IOException {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            bothWrite(pair, 3);
            pair.secondary.calls.failNext("read");
            overwrite(pair, false);
            Manifest manifest = quarantines(pair).read(quarantines(pair).ids().getFirst());
            assertThat(manifest.bytes()).isEqualTo(2L * Host.EXTENT);
            assertThat(manifest.lostBytes()).isEqualTo(Host.EXTENT);
            assertThat(told)
                    .extracting(LogLine::key)
                    .containsExactly(
                            Message.QUARANTINE_BEGUN.key(),
                            Message.QUARANTINE_UNREADABLE.key(),
                            Message.QUARANTINE_ENDED.key());
        }
    }

    /** Both change files of one extent each while they are parted. */
    private static void bothWrite(Pair pair, int files) throws IOException {
        pair.alone();
        write(pair.primary.directory, new byte[Host.EXTENT], files);
        pair.copy(GenerationComparison.Copy.EVERYTHING);
        pair.part();
        Path loser = pair.secondary.directory;
        pair.secondaryServes(() -> write(loser, random(1, Host.EXTENT), files));
        write(pair.primary.directory, random(2, Host.EXTENT), files);
    }

    private static void run(String... command) throws Exception {
        assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
    }

    // ---- the story

    private static void parted(Pair pair, long seed) throws IOException {
        pair.alone();
        changes(pair.primary.directory, seed);
        pair.copy(GenerationComparison.Copy.EVERYTHING);
        pair.part();
    }

    private static void changes(Path directory, long seed) throws IOException {
        var application = new Application(directory, seed, 5);
        for (int step = 0; step < 60; step++) {
            application.step();
        }
    }

    private static void write(Path file, long at, String text) throws IOException {
        try (var channel = java.nio.channels.FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(java.nio.ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)), at);
        }
    }

    private void overwrite(Pair pair, boolean byFile) throws IOException {
        pair.order = order(pair, byFile).map(each -> each.withMayOverwrite(_ -> discards));
        pair.copy(
                byFile
                        ? GenerationComparison.Copy.EVERYTHING
                        : GenerationComparison.Copy.ALL_CHANGES);
        pair.quiesce();
    }

    private Optional<QuarantineRequest> order(Pair pair, boolean byFile) {
        return order(quarantines(pair), byFile, told::add);
    }

    private static Optional<QuarantineRequest> order(
            Quarantines all, boolean byFile, Consumer<LogLine> tell) {
        var heading = new ManifestLine.Heading("2026-11-28T09:40:00Z", OWN, 0x20, byFile, "a test");
        var roots = List.of(root(0, "/first"), root(1, "/second"));
        return Optional.of(new QuarantineRequest(all, heading, roots, tell, _ -> false, _ -> true));
    }

    private static ManifestLine.Root root(int directory, String path) {
        return new ManifestLine.Root(
                directory, Bytes.copyOf(path.getBytes(StandardCharsets.UTF_8)));
    }

    private static Quarantines quarantines(Pair pair) {
        return new Quarantines(pair.base.resolve("quarantine"));
    }

    /** Where the first replicated directory is restored. */
    private static Path restored(Pair pair) throws IOException {
        Quarantines all = quarantines(pair);
        Path to = Files.createDirectory(pair.base.resolve("restored"));
        try (PinnedPath pinned = PinnedPath.open(to)) {
            for (String id : all.ids()) {
                new Restorer(all, id, pinned, line -> assertThat(line).doesNotContain("only"))
                        .restore();
            }
        }
        return to.resolve("first");
    }

    /** Files by their paths. */
    private static Map<String, String> contents(Path directory) throws IOException {
        var all = new TreeMap<String, String>();
        if (!Files.exists(directory)) {
            return all;
        }
        try (Stream<Path> below = Files.walk(directory)) {
            for (Path file : below.toList()) {
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    String text = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
                    String shown = text.length() + " bytes, hash " + text.hashCode();
                    all.put(directory.relativize(file).toString(), shown);
                }
            }
        }
        return all;
    }
}
