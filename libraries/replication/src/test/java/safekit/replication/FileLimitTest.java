package safekit.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.mirror.Event;

/** More files than the heap can track are refused, instead of ending the process. */
class FileLimitTest {
    private static final String PROPERTY = "safekit.maxfiles";
    private static final String REFUSAL = "more than 100 files";

    @BeforeEach
    void limit() {
        System.setProperty(PROPERTY, "100");
    }

    @AfterEach
    void unlimit() {
        System.clearProperty(PROPERTY);
    }

    @Test
    void the_primary_refuses_before_the_files_are_copied() throws IOException {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            make(pair.primary.directory, 101);
            pair.alone();
            CountDownLatch creating = pair.secondary.calls.hold("make");
            try {
                pair.beginCopy(GenerationComparison.Copy.EVERYTHING);
                Host.until(() -> pair.primary.noted(REFUSAL));
                // Wait before the release: afterwards, the secondary may hit its own limit first.
                pair.secondary.await(Event.StreamDown.class);
            } finally {
                creating.countDown();
            }
        }
    }

    @Test
    void the_limit_itself_is_replicated_and_the_secondary_refuses_one_more() throws IOException {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            make(pair.primary.directory, 100);
            Files.createLink(
                    pair.primary.directory.resolve("link"), pair.primary.directory.resolve("f1"));
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            Files.createFile(pair.primary.directory.resolve("more"));
            assertThat(pair.secondary.await(Event.ReplicationFailed.class).why()).contains(REFUSAL);
        }
    }

    private static void make(Path directory, int files) throws IOException {
        for (int i = 0; i < files; i++) {
            Files.createFile(directory.resolve("f" + i));
        }
    }
}
