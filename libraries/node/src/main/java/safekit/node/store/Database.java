package safekit.node.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteErrorCode;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.linux.file.FileTree;

/**
 * An SQLite file, written by one thread. A change is lost when the queue is full or the database
 * refuses it. Lost changes are counted, and the file reports their number as soon as it can be
 * written again. A corrupt file is renamed to {@code *.corrupt}, and a new one is begun.
 * Thread-safe.
 */
final class Database implements AutoCloseable {
    /** At most so many changes wait for the writing thread; more are lost. */
    static final int QUEUE = 10_000;

    /** The suffix of a corrupt file that was put aside. */
    static final String CORRUPT = ".corrupt";

    private static final int BATCH = 500;
    private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final long RETRY_MILLIS = 1000;
    private static final long PROBE_MILLIS = 2000;

    private final Path file;
    private final List<String> schema;
    private final Cleaning cleaning;
    private final Losses losses;
    private final ArrayBlockingQueue<Change> queue = new ArrayBlockingQueue<>(QUEUE);

    /** Changes that were lost and that the file does not show yet. */
    private final AtomicLong lost = new AtomicLong();

    private volatile String whyLost = "too much at once";
    private volatile @Nullable String failure;
    private final Thread writer;
    private volatile boolean closing;
    private @Nullable Connection connection;
    private long cleanedAt;

    /** A change that the writing thread applies. */
    interface Change {
        /** Makes the change inside a transaction. */
        void apply(Connection connection) throws SQLException;
    }

    /**
     * Removes rows that are too old or too many. It runs once an hour while the database is open.
     */
    interface Cleaning extends Change {}

    /** Writes to the database how many changes were lost, with the next one that succeeds. */
    interface Losses {
        /** For a database that does not show what it lost. */
        Losses IGNORED = (_, _, _) -> {};

        /** Reports that so many changes were lost for this reason. */
        void report(Connection connection, long changes, String why) throws SQLException;
    }

    /** A change that does nothing: when it is reached, all changes before it are done. */
    private record Mark(CountDownLatch reached) implements Change {
        @Override
        public void apply(Connection connection) {}
    }

    /** Opens the file for writing. Never fails: changes that cannot be written are counted. */
    Database(Path file, List<String> schema, Cleaning cleaning, Losses losses) {
        this.file = file;
        this.schema = schema;
        this.cleaning = cleaning;
        this.losses = losses;
        cleanedAt = System.nanoTime() - HOUR_NANOS;
        writer = Threads.start("store " + file.getFileName(), this::run);
    }

    /** The problem for {@code safekit status} while the file cannot be written, else nothing. */
    List<Problem> problems(String module) {
        String cause = failure;
        if (cause == null) {
            return List.of();
        }
        String directory = "'" + FileTree.parent(file).toString().replace("'", "'\\''") + "'";
        String inspect = "findmnt -o TARGET,OPTIONS,AVAIL,USE% -T " + directory;
        return List.of(
                ProblemCode.LOG_UNWRITABLE
                        .here()
                        .in(module)
                        .about(file)
                        .with("error", cause)
                        .fixedBy(Fix.run(inspect)));
    }

    /** Fails with the cause if the file exists and cannot be read. */
    static void requireReadable(Path file) throws IOException {
        if (Files.exists(file)) {
            try (Connection connection = Sqlite.read(file);
                    Statement statement = connection.createStatement()) {
                statement.execute("SELECT count(*) FROM sqlite_master");
            } catch (SQLException e) {
                throw new IOException(file + " cannot be read: " + e.getMessage(), e);
            }
        }
    }

    /** Queues a change; returns at once. */
    public void offer(Change change) {
        if (closing || !queue.offer(change)) {
            lost.incrementAndGet();
        }
    }

    /** Waits until all changes offered before are written or lost. False when it takes longer. */
    public boolean flush(long timeoutMillis) {
        var mark = new Mark(new CountDownLatch(1));
        return Interrupts.orElse(
                () ->
                        queue.offer(mark, timeoutMillis, TimeUnit.MILLISECONDS)
                                && mark.reached.await(timeoutMillis, TimeUnit.MILLISECONDS),
                false);
    }

    /** Writes the queued changes, for two seconds at most, and closes the file. */
    @Override
    public void close() {
        boolean written = flush(2000);
        closing = true;
        writer.interrupt();
        if (written) {
            Interrupts.run(() -> writer.join(2000));
        }
    }

    private void run() {
        Interrupts.run(this::writeUntilClosed);
        disconnect();
    }

    private void writeUntilClosed() throws InterruptedException {
        while (!closing) {
            var batch = new ArrayList<Change>();
            Change next =
                    failure == null
                            ? queue.take()
                            : queue.poll(PROBE_MILLIS, TimeUnit.MILLISECONDS);
            if (next != null) {
                batch.add(next);
            }
            queue.drainTo(batch, BATCH - 1);
            write(batch);
            reached(batch);
        }
    }

    private static void reached(List<Change> batch) {
        for (Change change : batch) {
            if (change instanceof Mark mark) {
                mark.reached.countDown();
            }
        }
    }

    private void write(List<Change> batch) throws InterruptedException {
        try {
            apply(batch);
        } catch (SQLException e) {
            abort(e);
            if (Sqlite.corrupt(e) && putAside()) {
                again(batch);
            } else {
                lost(batch, e);
            }
        }
    }

    private void again(List<Change> batch) throws InterruptedException {
        try {
            apply(batch);
        } catch (SQLException e) {
            abort(e);
            lost(batch, e);
        }
    }

    private void lost(List<Change> batch, SQLException why) throws InterruptedException {
        whyLost = "" + why.getMessage();
        failure = whyLost;
        lost.addAndGet(batch.stream().filter(change -> !(change instanceof Mark)).count());
        reached(batch);
        if (queue.isEmpty() && !closing) {
            Poll.sleep(Duration.ofMillis(RETRY_MILLIS));
        }
    }

    /**
     * Waits in a system call while the file system is frozen. SQLite would wait in a page fault on
     * its mapped WAL index, where the kernel may hold the lock of the address space: the process
     * could then start no thread. The directory is touched because closing a descriptor of the file
     * would release SQLite's locks. If that fails, the write that follows reports the cause.
     */
    static void awaitThaw(Path file) {
        FileTree.awaitThaw(FileTree.parent(file));
    }

    private void apply(List<Change> batch) throws SQLException {
        awaitThaw(file);
        Connection open = connected();
        Sqlite.execute(open, "BEGIN");
        if (failure != null) {
            // A real write that changes nothing: it shows whether the failure has ended.
            Sqlite.execute(open, "PRAGMA user_version = 0");
        }
        long unreported = lost.get();
        if (unreported > 0) {
            losses.report(open, unreported, whyLost);
        }
        for (Change change : batch) {
            change.apply(open);
        }
        if (System.nanoTime() - cleanedAt >= HOUR_NANOS) {
            cleanedAt = System.nanoTime();
            cleaning.apply(open);
        }
        Sqlite.execute(open, "COMMIT");
        lost.addAndGet(-unreported);
        failure = null;
    }

    private Connection connected() throws SQLException {
        Connection open = connection;
        if (open == null) {
            open = Sqlite.write(file, schema);
            connection = open;
        }
        return open;
    }

    /** On a full disk the connection stays open, because readers need its WAL index. */
    private void abort(SQLException cause) {
        Connection open = connection;
        if (open == null || Sqlite.kind(cause) != SQLiteErrorCode.SQLITE_FULL.code) {
            disconnect();
            return;
        }
        try {
            // SQLite may have rolled back by itself, and a savepoint is allowed either way.
            Sqlite.execute(open, "SAVEPOINT aborted");
            Sqlite.execute(open, "ROLLBACK");
        } catch (SQLException unusable) {
            disconnect();
        }
    }

    private void disconnect() {
        Connection open = connection;
        connection = null;
        if (open != null) {
            try {
                open.close();
            } catch (SQLException e) {
                whyLost = "" + e.getMessage();
            }
        }
    }

    private boolean putAside() {
        try {
            Files.move(
                    file,
                    file.resolveSibling(file.getFileName() + CORRUPT),
                    StandardCopyOption.REPLACE_EXISTING);
            Sqlite.deleteJournals(file);
            return true;
        } catch (NoSuchFileException gone) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
