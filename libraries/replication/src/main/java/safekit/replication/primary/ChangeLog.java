package safekit.replication.primary;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.replication.ExtentTracker;
import safekit.core.replication.Extents;
import safekit.core.replication.FileId;
import safekit.core.replication.LogRecord;
import safekit.replication.log.ExtentFiles;
import safekit.replication.log.FineMaps;
import safekit.replication.settings.ReplicationSettings;

/**
 * Writes the extent log, and tracks its contents. When several threads wait for their records, one
 * of them writes for all (group commit), without the sender's lock. Everything else is guarded by
 * that lock.
 */
public final class ChangeLog implements IntentLog {
    /**
     * With this many extents in one log (16 GiB of data) the next checkpoint should come sooner.
     */
    private static final int CHECKPOINT_EXTENTS = 4096;

    private final ExtentFiles files;
    private final FineMaps fine;
    private final int extentSize;
    private final Consumer<String> failure;
    private final Runnable grown;
    private ExtentTracker tracker;
    private List<LogRecord> waiting = new ArrayList<>();
    private long requested;
    private long durable;
    private boolean writing;
    private boolean failed;
    private boolean degraded;

    /**
     * Opens the log of a module.
     *
     * @param grown called when a log lists many extents
     */
    public static ChangeLog of(
            ReplicationSettings settings, Consumer<String> failure, Runnable grown)
            throws IOException {
        int extentSize = settings.extentSize();
        var files = new ExtentFiles(settings.logs(), extentSize);
        var fine = new FineMaps(settings.logs(), extentSize);
        return new ChangeLog(files, fine, extentSize, failure, grown);
    }

    ChangeLog(
            ExtentFiles files,
            FineMaps fine,
            int extentSize,
            Consumer<String> failure,
            Runnable grown) {
        this.grown = grown;
        this.files = files;
        this.fine = fine;
        this.extentSize = extentSize;
        this.failure = failure;
        tracker = new ExtentTracker(extentSize, ExtentFiles.MAX_RECORDS, 0);
    }

    /** An action on the files of the log, for {@link #runLocked}. */
    public interface Action {
        void run() throws IOException;
    }

    /**
     * Runs the action with the sender's lock. An I/O error is passed to {@code failure}, not
     * thrown.
     */
    public void runLocked(Sender sender, Action action) {
        sender.locked(() -> {
            try {
                action.run();
            } catch (IOException broken) {
                failed = true;
                failure.accept("the extent log cannot be written: " + broken.getMessage());
            }
        });
    }

    @Override
    public void written(FileId file, long offset, long length) {
        fine.written(file.number(), file.generation(), offset, length);
    }

    @Override
    public ExtentTracker tracker() {
        return tracker;
    }

    /** Which blocks changed in the extents, while this node is alone. */
    public FineMaps fine() {
        return fine;
    }

    /**
     * Whether a record could not be made durable: changes wait until the generation record on the
     * disk says that the log is not complete.
     */
    @Override
    public boolean isBroken() {
        return failed && !degraded;
    }

    @Override
    public boolean isDegraded() {
        return degraded;
    }

    /**
     * Called when the generation record on the disk says that the log is not complete. Changes need
     * not be logged any more.
     */
    public void degrade() throws IOException {
        degraded = true;
        fine.end();
    }

    /**
     * Writes these records to the disk. Returns, with the lock, when they are there or when that
     * failed.
     */
    @Override
    public void append(List<LogRecord> records, Sender sender) {
        waiting.addAll(records);
        requested++;
        long ticket = requested;
        while (durable < ticket && !failed) {
            if (writing) {
                sender.changed.awaitUninterruptibly();
            } else {
                writeAll(sender);
            }
        }
    }

    private void writeAll(Sender sender) {
        long upTo = requested;
        List<LogRecord> batch = tracker.missing(waiting);
        waiting = new ArrayList<>();
        writing = true;
        boolean written = false;
        try {
            write(batch, sender);
            durable = failed ? durable : upTo;
            written = true;
        } finally {
            failed |= !written;
            writing = false;
            sender.changed.signalAll();
        }
    }

    private void write(List<LogRecord> batch, Sender sender) {
        if (batch.isEmpty()) {
            return;
        }
        int log = tracker.current();
        List<LogRecord> written;
        sender.lock.unlock();
        try {
            written = files.append(batch);
        } catch (IOException broken) {
            failed = true;
            failure.accept("the extent log cannot be written: " + broken.getMessage());
            return;
        } finally {
            sender.lock.lock();
        }
        int before = tracker.extents();
        tracker.logged(log, written);
        if (before < CHECKPOINT_EXTENTS && tracker.extents() >= CHECKPOINT_EXTENTS) {
            grown.run();
        }
    }

    /**
     * Called when this node becomes secondary. Nothing is logged from now on, so a new file may get
     * a path that the log lacks. The log must therefore never be continued, even if the next one
     * has the same number.
     */
    public void follow() throws IOException {
        tracker = new ExtentTracker(extentSize, ExtentFiles.MAX_RECORDS, 0);
        fine.end();
    }

    /**
     * Switches to the log with this number. That clears a failure of the previous log, on which the
     * generation record no longer relies.
     */
    public void track(int log, GenerationRecord own, Sender sender) throws IOException {
        while (writing) {
            sender.changed.awaitUninterruptibly();
        }
        if (log == tracker.current() && !failed) {
            return;
        }
        failed = true;
        if (!sender.isReplicating()) {
            fine.begin(own, log, olderRecords(own, log));
        }
        Extents content = files.exists(log) ? files.read(log) : new Extents();
        var next = new ExtentTracker(extentSize, ExtentFiles.MAX_RECORDS, log);
        next.logged(log, files.begin(log, content.records()));
        restore(next, log);
        tracker = next;
        failed = false;
        degraded = false;
        sender.changed.signalAll();
    }

    /**
     * Keeps the records of older logs in memory, but not more than one log may have. The others are
     * read from the files when they are needed.
     */
    private void restore(ExtentTracker next, int log) {
        int records = 0;
        for (int other : tracker.logs()) {
            Extents content = tracker.union(List.of(other));
            records += content.size();
            if (other != log && other != 0 && records <= ExtentFiles.MAX_RECORDS) {
                next.restore(other, content);
            }
        }
    }

    /**
     * The records of all logs but the new one, from memory and from the files that the generation
     * record names.
     */
    private Extents olderRecords(GenerationRecord own, int log) throws IOException {
        var numbers = new ArrayList<>(own.logs().all());
        numbers.remove(Integer.valueOf(log));
        Extents all = tracker.union(tracker.logs());
        add(all, union(numbers));
        return all;
    }

    /**
     * Adds the records of {@code more} to {@code all}. The total is limited to the size of one log,
     * because 24 full logs would not fit into memory.
     */
    private static void add(Extents all, Extents more) {
        all.addAll(more);
        if (all.size() > ExtentFiles.MAX_RECORDS) {
            all.addEverything();
        }
    }

    /** The records of these logs together, or "everything" when they are too many for one log. */
    public Extents union(List<Integer> logs) throws IOException {
        var all = new Extents();
        for (int log : logs) {
            boolean known = tracker.logs().contains(log);
            add(all, known ? tracker.union(List.of(log)) : files.read(log));
        }
        return all;
    }

    /**
     * Everything that this node may have changed alone, according to the logs of this generation
     * record.
     */
    public Extents localChanges(GenerationRecord own) throws IOException {
        Extents all = union(own.logs().changes());
        all.addAll(union(own.logs().activity()));
        return all;
    }

    /** Deletes all logs but these and the one that is being written. */
    public void retainOnly(List<Integer> logs) throws IOException {
        tracker.retainOnly(logs);
        files.retainOnly(logs);
    }

    /** Closes the file. */
    public void close() throws IOException {
        files.close();
    }
}
