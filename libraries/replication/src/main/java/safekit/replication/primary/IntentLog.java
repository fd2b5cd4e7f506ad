package safekit.replication.primary;

import java.util.List;
import safekit.core.replication.ExtentTracker;
import safekit.core.replication.FileId;
import safekit.core.replication.LogRecord;

/** Where {@link Primary} records a change before it is made. Guarded by the sender's lock. */
public interface IntentLog {
    ExtentTracker tracker();

    /** Whether changes must wait, because a record could not be made durable. */
    default boolean isBroken() {
        return false;
    }

    /** Whether changes are made without being logged. */
    default boolean isDegraded() {
        return true;
    }

    /** Returns, with the lock, when the records are durable or that has failed. */
    default void append(List<LogRecord> records, Sender sender) {}

    /** Notes the exact range of a write. */
    default void written(FileId file, long offset, long length) {}

    /** A log that needs no records, because it already says that everything may differ. */
    static IntentLog none(int extentSize) {
        var tracker = new ExtentTracker(extentSize, 1, 0);
        tracker.logged(0, List.of(new LogRecord.Everything()));
        return () -> tracker;
    }
}
