package safekit.replication;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.generation.Logs;
import safekit.replication.settings.Report;

/** What got a new name while the secondary was away is there already: its data do not travel. */
class MovedFilesTest {
    private static final int SIZE = 3 << 20;

    private static void write(Path file, long seed) throws IOException {
        byte[] data = new byte[SIZE];
        new Random(seed).nextBytes(data);
        Files.write(file, data);
    }

    private static void move(Path directory, String from, String to) throws IOException {
        Files.move(directory.resolve(from), directory.resolve(to), REPLACE_EXISTING);
    }

    private static Pair pair() throws IOException {
        var pair = new Pair(Host.Options.RECEIPT);
        Path data = pair.primary.directory;
        pair.alone();
        Files.createDirectories(data.resolve("old/below"));
        write(data.resolve("old/below/file"), 1);
        write(data.resolve("large"), 2);
        for (int i = 0; i < 3; i++) {
            write(data.resolve("log." + i), 10 + i);
        }
        pair.copy(GenerationComparison.Copy.EVERYTHING);
        return pair;
    }

    @Test
    void a_new_name_needs_no_data() throws Exception {
        try (var pair = pair()) {
            Path data = pair.primary.directory;
            pair.part();
            Files.createDirectories(data.resolve("new"));
            move(data, "large", "new/larger");
            move(data, "old", "new/directory");
            move(data, "log.1", "log.2");
            move(data, "log.0", "log.1");
            Files.writeString(data.resolve("log.0"), "fresh");
            pair.copy(GenerationComparison.Copy.SENDER_CHANGES);
            pair.quiesce();
            Trees.equal(pair, "after the renames");
            Report.Sent sent = pair.primary.copies.getLast();
            assertThat(sent.everything()).isFalse();
            assertThat(sent.bytes()).isLessThan(100);
        }
    }

    /** What the log of a pair names may be on both disks already. */
    @Test
    void a_file_that_the_secondary_has_under_its_new_name_stays_there() throws Exception {
        try (var pair = pair()) {
            Path data = pair.primary.directory;
            pair.checkpoint();
            pair.onlyNewLogs();
            move(data, "large", "larger");
            move(data, "old", "older");
            pair.quiesce();
            pair.primary.replication.reopen();
            pair.loseSecondary();
            var activity = pair.primaryLogs.changes();
            pair.primaryLogs = new Logs(activity, activity);
            pair.copyActivities();
            pair.quiesce();
            Trees.equal(pair, "after the renames");
            assertThat(pair.primary.copies.getLast().bytes()).isZero();
        }
    }

    /** In a circle one of them has to travel. */
    @Test
    void two_files_that_exchanged_their_names_become_equal() throws Exception {
        try (var pair = pair()) {
            Path data = pair.primary.directory;
            pair.part();
            move(data, "log.0", "between");
            move(data, "log.1", "log.0");
            move(data, "between", "log.1");
            pair.copy(GenerationComparison.Copy.SENDER_CHANGES);
            pair.quiesce();
            Trees.equal(pair, "after the exchange");
            assertThat(pair.primary.copies.getLast().bytes()).isLessThanOrEqualTo(SIZE);
        }
    }
}
