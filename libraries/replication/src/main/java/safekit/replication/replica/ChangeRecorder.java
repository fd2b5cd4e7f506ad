package safekit.replication.replica;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.replication.Entry;
import safekit.core.replication.Extents;
import safekit.core.replication.FileId;
import safekit.core.replication.FineMap;
import safekit.core.replication.LogRecord;
import safekit.core.replication.ResyncPlan;
import safekit.core.replication.replica.ReplicaLog;
import safekit.replication.log.ExtentFiles;
import safekit.replication.resync.SenderLogs;

/**
 * Keeps this node's {@link ReplicaLog}. Without a replica, a call costs one volatile read.
 * Thread-safe.
 */
final class ChangeRecorder implements SenderLogs {
    /** A longer range is recorded as "up to the end of the file". */
    private static final int MAX_RANGE_EXTENTS = 1024;

    private final ReplicaLog log = new ReplicaLog(ExtentFiles.MAX_RECORDS);
    private final int extentSize;
    private volatile boolean recording;

    ChangeRecorder(int extentSize) {
        this.extentSize = extentSize;
    }

    boolean isRecording() {
        return recording;
    }

    void written(FileId file, long offset, long length) {
        if (recording) {
            long first = offset / extentSize;
            long count = (offset + Math.max(length, 1) - 1) / extentSize - first + 1;
            add(
                    count > MAX_RANGE_EXTENTS
                            ? new LogRecord.Tail(file, first)
                            : new LogRecord.Data(file, first, count));
        }
    }

    void resized(FileId file, long size) {
        if (recording) {
            add(new LogRecord.Tail(file, size / extentSize));
        }
    }

    void attributesChanged(FileId file) {
        if (recording) {
            add(new LogRecord.AttributesOf(file));
        }
    }

    void nameChanged(Entry name) {
        if (recording) {
            add(new LogRecord.NameOf(name));
        }
    }

    /** Lets a catch-up repeat the rename instead of copying the file. */
    void moved(FileId file, Entry from, Entry to) {
        add(new LogRecord.Node(file, from));
        add(new LogRecord.Node(file, to));
    }

    /** The next catch-up compares everything. */
    void forget() {
        add(new LogRecord.Everything());
    }

    private synchronized void add(LogRecord change) {
        log.add(change);
        recording = log.isRecording();
    }

    synchronized void begin(long point) {
        log.begin(point);
        recording = true;
    }

    synchronized void confirm(long point) {
        log.confirm(point);
    }

    synchronized long base() {
        return log.base();
    }

    /** Whether the base has everything. */
    synchronized boolean isUnchanged() {
        return log.isUnchanged();
    }

    synchronized Extents changes() {
        return log.changes();
    }

    @Override
    public ResyncPlan.NodeLogs read(GenerationComparison.Copy copy) {
        return new ResyncPlan.NodeLogs(changes(), new Extents());
    }

    @Override
    public void append(List<LogRecord> records) {
        records.forEach(this::add);
    }

    @Override
    public @Nullable FineMap fineMap() {
        return null;
    }
}
