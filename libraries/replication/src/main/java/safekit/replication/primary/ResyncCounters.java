package safekit.replication.primary;

import safekit.replication.settings.Report;

/** Counts what a resync has done so far, on the primary. Guarded by the sender's lock. */
public final class ResyncCounters {
    private long bytes;
    private long files;
    private long compared;
    private long bytesDone;
    private long filesDone;

    /** Counts data that was sent. */
    public void sent(int length) {
        bytes += length;
    }

    /** Counts a file of which the first data was sent. */
    public void fileStarted() {
        files++;
    }

    /** Counts data that was compared by its hashes for the first time. */
    public void compared(long length) {
        compared += length;
    }

    /** Counts data that was sent, or that the secondary already has. */
    public void bytesCompleted(long length) {
        bytesDone += length;
    }

    /** Counts a file that is complete. */
    public void fileCompleted() {
        filesDone++;
    }

    /** The totals of the resync, for the module's log. */
    public Report.Sent sent(boolean everything) {
        return new Report.Sent(bytes, files, compared, everything);
    }

    /** Bytes that need no more work, whether they were sent or not. */
    public long bytesDone() {
        return bytesDone;
    }

    /** How many files are complete. */
    public long filesDone() {
        return filesDone;
    }
}
