package safekit.replication.secondary;

import java.util.function.Consumer;
import safekit.core.replication.FileId;
import safekit.core.replication.FileSet;
import safekit.replication.settings.Report;

/** Counts what this node has received in the current resync. Used by the applier thread. */
final class ResyncTotals {
    private final long begun = System.nanoTime();

    /** Files that came in several pieces. A file that came as a whole is counted at once. */
    private final FileSet inPieces = new FileSet();

    private final Consumer<FileId> first;
    private long whole;
    private long bytes;

    /**
     * @param first called for each file when its first data arrives
     */
    ResyncTotals(Consumer<FileId> first) {
        this.first = first;
    }

    /** Counts copied data of a file. */
    void data(FileId file, int length) {
        bytes += length;
        if (!inPieces.contains(file)) {
            inPieces.add(file);
            first.accept(file);
        }
    }

    /** Counts a small file that came as a whole. */
    void whole(FileId file, int length) {
        bytes += length;
        if (length > 0 && !inPieces.contains(file)) {
            whole++;
            first.accept(file);
        }
    }

    /** The bytes, files and seconds of the resync so far. */
    Report.Statistics statistics() {
        double seconds = (System.nanoTime() - begun) / 1e9;
        return new Report.Statistics(bytes, whole + inPieces.size(), seconds);
    }
}
