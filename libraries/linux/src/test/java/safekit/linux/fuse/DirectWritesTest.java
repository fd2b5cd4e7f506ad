package safekit.linux.fuse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import safekit.linux.sys.Errno;

/** Files that are opened with O_DIRECT, on a real mount. */
class DirectWritesTest {
    private record Held(Change.Kind kind, Reply reply) {}

    /** Leaves the replies to writes and syncs to the test. */
    private static final class Holder implements ChangeSink {
        final LinkedBlockingQueue<Held> held = new LinkedBlockingQueue<>();

        @Override
        public int before(Change change) {
            return 0;
        }

        @Override
        public void after(Change change, int errno, Reply reply) {
            if (change.kind == Change.Kind.WRITE || change.kind == Change.Kind.SYNC) {
                held.add(new Held(change.kind, reply));
            } else {
                reply.send();
            }
        }

        Reply next(Change.Kind kind) throws InterruptedException {
            Held next = held.poll(120, TimeUnit.SECONDS);
            assertThat(next).as("a %s", kind).isNotNull();
            assertThat(next.kind()).isEqualTo(kind);
            return next.reply();
        }
    }

    private final Holder holder = new Holder();

    @BeforeEach
    void needsParallelDirectWrites() {
        String release = System.getProperty("os.version").replaceAll("[^0-9.].*", "");
        assumeThat(Version.parse(release)).isGreaterThanOrEqualTo(Version.parse("6.6"));
    }

    @Test
    void several_writes_to_one_file_are_in_flight_at_once() throws Exception {
        try (var served = ServedDirectory.with(holder)) {
            var program = run(served, "parallel");
            Reply first = holder.next(Change.Kind.WRITE);
            holder.next(Change.Kind.WRITE).send();
            first.send();
            assertThat(program.get(120, TimeUnit.SECONDS)).isEqualTo("ab\n");
        }
    }

    @Test
    void a_synchronous_write_fails_with_its_sync() throws Exception {
        try (var served = ServedDirectory.with(holder)) {
            var program = run(served, "synchronous");
            holder.next(Change.Kind.WRITE).send();
            holder.next(Change.Kind.SYNC).fail(Errno.EIO);
            assertThat(program.get(120, TimeUnit.SECONDS)).isEqualTo("EIO\n");
        }
    }

    @Test
    void a_synchronous_write_waits_for_the_write_after_its_sync() throws Exception {
        try (var served = ServedDirectory.with(holder)) {
            var program = run(served, "synchronous");
            Reply write = holder.next(Change.Kind.WRITE);
            holder.next(Change.Kind.SYNC).send();
            write.fail(Errno.EIO);
            assertThat(program.get(120, TimeUnit.SECONDS)).isEqualTo("EIO\n");
        }
    }

    @Test
    void other_descriptors_and_mappings_see_direct_writes() throws IOException {
        try (var served = ServedDirectory.with(new PassthroughSink())) {
            Path file = Files.write(served.mounted.resolve("f"), new byte[8192]);
            assertThat(served.python("direct.py", "mixed", file.toString())).isEqualTo("abcd\n");
        }
    }

    private static Future<String> run(ServedDirectory served, String what) {
        String file = served.mounted.resolve("f").toString();
        var program = new FutureTask<>(() -> served.python("direct.py", what, file));
        Thread.ofPlatform().daemon().start(program);
        return program;
    }
}
