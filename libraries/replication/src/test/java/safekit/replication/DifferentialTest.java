package safekit.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.mirror.Event;
import safekit.core.replication.CommitWindow;

/**
 * Everything that an application can do, at random, in the mount and in a plain directory, by
 * several programs at once: the same results, and at checkpoints the same trees: mount, plain
 * directory, the directory below the mount and the secondary's. In between the secondary dies, the
 * primary dies in the middle of calls, the secondary takes over, or the two swap: what was answered
 * is there, and a call that was not answered was made or not.
 *
 * <p>Between two comparisons the primary has {@code commit="write"}, or {@code commit="sync"} with
 * the product's window or a tiny one. With "sync" a takeover follows a drain, as in a planned stop,
 * because otherwise answered changes may be lost: the simulator checks which.
 *
 * <p>{@code -Dfsx.operations} says how many operations (4,000; make soak: 1,000,000), {@code
 * -Dfsx.seed} repeats a run: what is done, and between which operations which fault comes; at which
 * call within it, the machine decides.
 */
@Tag("extended")
class DifferentialTest {
    private static final int WRITERS = 2;

    /** Operations of all testers between two comparisons of the trees. */
    private static final int CHUNK = 1_000;

    private static final int OPERATIONS = Integer.getInteger("fsx.operations", 4_000);

    private static final List<CommitWindow> WINDOWS =
            List.of(
                    CommitWindow.WRITE,
                    CommitWindow.SYNC,
                    CommitWindow.WRITE,
                    new CommitWindow(32 << 10, 1_000_000));

    private final long seed = Long.getLong("fsx.seed", System.nanoTime() % 1_000_000);
    private final Random random = new Random(seed);
    private CommitWindow window = CommitWindow.WRITE;

    @Test
    void mount_plain_directory_lower_directory_and_secondary_are_the_same() throws Exception {
        System.out.println("differential test: -Dfsx.seed=" + seed);
        var options = seed % 2 == 0 ? Host.Options.RECEIPT : Host.Options.DISK;
        try (var pair = new Pair(options);
                var testers = new Testers(seed, WRITERS)) {
            Path base = pair.base;
            Files.setPosixFilePermissions(base, PosixFilePermissions.fromString("rwxr-xr-x"));
            Path plain = Files.createDirectory(base.resolve("plain"));
            try (var _ = new Bind(base, 0);
                    var _ = new Bind(base, 1)) {
                pair.alone();
                testers.make(pair.primary.directory, plain);
                testers.at(pair.primary.directory, plain);
                run(testers);
                pair.copy(GenerationComparison.Copy.EVERYTHING);
                for (int done = CHUNK; done < OPERATIONS; done += CHUNK) {
                    act(pair, testers, plain);
                    assertSame(pair, testers, plain);
                }
                testers.closeFiles();
                assertSame(pair, testers, plain);
            }
        } catch (AssertionError failed) {
            throw new AssertionError("-Dfsx.seed=" + seed + ": " + failed.getMessage(), failed);
        }
    }

    private static void run(Testers testers) throws IOException {
        testers.run(CHUNK / WRITERS);
    }

    private void act(Pair pair, Testers testers, Path plain) throws IOException {
        window = WINDOWS.get(random.nextInt(WINDOWS.size()));
        pair.primary.commit(window);
        switch (random.nextInt(12)) {
            case 0, 1 -> {
                testers.begin(CHUNK / WRITERS);
                pair.loseSecondary();
                pair.copy(GenerationComparison.Copy.EVERYTHING);
                var _ = testers.answers();
            }
            case 2, 3 -> {
                List<String> answers = crash(pair, testers);
                pair.crashPrimary();
                goOn(pair, testers, plain, answers);
            }
            case 4, 5, 6 -> {
                List<String> answers = crash(pair, testers);
                if (window.answersEarly()) {
                    pair.primary.replication.drain(1, pair.generation(pair.primaryLogs));
                    pair.primary.await(Event.Drained.class);
                }
                pair.takeOver();
                goOn(pair, testers, plain, answers);
            }
            case 7 -> {
                pair.part();
                run(testers);
                pair.copy(GenerationComparison.Copy.SENDER_CHANGES);
            }
            case 8 -> {
                testers.begin(CHUNK / WRITERS);
                pair.checkpoint();
                var _ = testers.answers();
            }
            case 9 -> swap(pair, testers, plain);
            default -> run(testers);
        }
    }

    private void swap(Pair pair, Testers testers, Path plain) throws IOException {
        testers.run(CHUNK / WRITERS / 2);
        testers.closeFiles();
        pair.swap();
        pair.primary.commit(window);
        testers.at(pair.primary.directory, plain);
        testers.run(CHUNK / WRITERS / 2);
    }

    /**
     * The server ends in the middle of calls, most of the time. The dead mount stays until the
     * programs have met it: without it they would go on in the directory below, which nobody
     * replicates.
     */
    private List<String> crash(Pair pair, Testers testers) throws IOException {
        testers.begin(CHUNK / WRITERS);
        long until = System.nanoTime() + random.nextInt(400) * 1_000_000L;
        Host.until(() -> System.nanoTime() > until);
        pair.primary.abortMounts();
        return testers.answers();
    }

    private void goOn(Pair pair, Testers testers, Path plain, List<String> answers)
            throws IOException {
        pair.primary.commit(window);
        testers.at(pair.primary.directory, plain);
        testers.resume(answers);
        testers.begin(CHUNK / WRITERS / 2);
        pair.copy(GenerationComparison.Copy.EVERYTHING);
        var _ = testers.answers();
    }

    private static void assertSame(Pair pair, Testers testers, Path plain) throws IOException {
        pair.quiesce();
        String compared =
                testers.compare(
                        plain,
                        pair.primary.directory,
                        Bind.of(pair.base, pair.primary.node),
                        Bind.of(pair.base, pair.secondary.node));
        assertThat(compared).startsWith("equal");
        pair.primary.replication.reopen();
    }

    /** The directory of a node below its mount, in another place. */
    private record Bind(Path base, int node) implements AutoCloseable {
        Bind {
            Path lower = of(base, node);
            Path data = base.resolve("data" + node);
            try {
                Files.createDirectory(lower);
            } catch (IOException failed) {
                throw new java.io.UncheckedIOException(failed);
            }
            run("mount", "--bind", data.toString(), lower.toString());
            run("mount", "--make-private", lower.toString());
        }

        static Path of(Path base, int node) {
            return base.resolve("lower" + node);
        }

        private static void run(String... command) {
            try {
                var process = new ProcessBuilder(command).inheritIO().start();
                assertThat(process.waitFor()).as(String.join(" ", command)).isZero();
            } catch (IOException | InterruptedException failed) {
                throw new AssertionError(failed);
            }
        }

        @Override
        public void close() {
            run("umount", of(base, node).toString());
        }
    }
}
