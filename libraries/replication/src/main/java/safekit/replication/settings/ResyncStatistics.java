package safekit.replication.settings;

/**
 * The progress of a resync, on the primary.
 *
 * @param running whether one is running
 * @param bytesDone bytes that were compared or sent
 * @param bytesTotal -1 while the total is being counted
 * @param filesDone regular files that are complete
 * @param filesTotal -1 while the total is being counted
 * @param seconds since it began
 */
public record ResyncStatistics(
        boolean running,
        long bytesDone,
        long bytesTotal,
        long filesDone,
        long filesTotal,
        double seconds) {
    /** Stands for no resync. */
    public static final ResyncStatistics NONE = new ResyncStatistics(false, 0, 0, 0, 0, 0);

    /** A small file costs about as much as this many bytes. */
    private static final long FILE_COST = 64 << 10;

    /**
     * A resync with less work than this, in bytes, is too small to predict the speed of a large
     * one.
     */
    private static final long MIN_SAMPLE_BYTES = 64 << 20;

    private static double work(long files, long bytes) {
        return bytes + (double) FILE_COST * files;
    }

    private double fractionDone() {
        double total = work(filesTotal, bytesTotal);
        double done = work(filesDone, bytesDone);
        return total <= 0 ? 1 : Math.min(1, done / total);
    }

    /**
     * How many seconds a resync of this size would take at the speed of this one; -1 when this one
     * did too little to measure.
     */
    public double secondsFor(long files, long bytes) {
        double done = work(filesDone, bytesDone);
        return done < MIN_SAMPLE_BYTES || seconds <= 0 ? -1 : work(files, bytes) * seconds / done;
    }

    /** How many percent of the work are done; -1 while that is not known. */
    public int percent() {
        return bytesTotal < 0 ? -1 : running ? (int) Math.min(99, 100 * fractionDone()) : 100;
    }

    /** Seconds until the resync is done, at its speed up to now; -1 while that is not known. */
    public long secondsLeft() {
        if (!running) {
            return 0;
        }
        double part = fractionDone();
        return bytesTotal < 0 || part == 0 ? -1 : Math.round(seconds * (1 - part) / part);
    }
}
