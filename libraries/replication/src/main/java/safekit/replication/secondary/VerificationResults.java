package safekit.replication.secondary;

import java.util.ArrayList;
import java.util.List;
import safekit.replication.settings.ResyncSize;
import safekit.replication.settings.ResyncStatistics;
import safekit.replication.settings.Verification;
import safekit.replication.settings.Verification.Difference;
import safekit.replication.settings.Verification.Phase;

/**
 * Collects the results of a verification on the secondary, which has requested it. All differences
 * are counted, and the first ones are kept with their descriptions. Thread-safe.
 */
public final class VerificationResults {
    private static final int MAX_STORED = 10_000;

    private final List<Difference> differences = new ArrayList<>();
    private Phase phase = Phase.NONE;
    private boolean slow;
    private long number;
    private long count;
    private long files;
    private long bytes;
    private long begunNanos;
    private String problem = "";

    /** Begins a verification. Returns its number, or 0 while another one runs. */
    public synchronized long begin(boolean slowly) {
        if (phase == Phase.RUNNING) {
            return 0;
        }
        phase = Phase.RUNNING;
        slow = slowly;
        differences.clear();
        count = 0;
        files = 0;
        bytes = 0;
        problem = "";
        begunNanos = System.nanoTime();
        return ++number;
    }

    /**
     * Counts what has been compared so far. {@link #done} replaces it with the primary's numbers.
     */
    public synchronized void compared(long moreFiles, long moreBytes) {
        if (phase == Phase.RUNNING) {
            files += moreFiles;
            bytes += moreBytes;
        }
    }

    /** How far the verification has come, given the size of all the data. */
    public synchronized ResyncStatistics progress(ResyncSize total) {
        boolean known = total.done() && total.problem().isEmpty();
        return new ResyncStatistics(
                phase == Phase.RUNNING,
                bytes,
                known ? total.bytes() : -1,
                files,
                known ? total.files() : -1,
                (System.nanoTime() - begunNanos) / 1e9);
    }

    /**
     * Ends a slow verification, which must not keep a backup waiting. Returns whether another runs.
     */
    synchronized boolean blocksFreeze() {
        if (slow) {
            done(number, 0, 0, "a backup or a drill has interrupted it");
        }
        return phase == Phase.RUNNING;
    }

    public synchronized void add(Difference difference) {
        if (phase == Phase.RUNNING) {
            count++;
            if (differences.size() < MAX_STORED) {
                differences.add(difference);
            }
        }
    }

    /** Called when the primary has compared everything for this verification. */
    public synchronized void done(long request, long allFiles, long allBytes, String why) {
        if (request == number && phase == Phase.RUNNING) {
            phase = Phase.DONE;
            files = allFiles;
            bytes = allBytes;
            problem = why;
        }
    }

    /** Called when the session has ended, so that the verification cannot continue. */
    public synchronized void abort() {
        done(number, 0, 0, "the nodes were disconnected");
    }

    /** What the verification has found so far, with the differences from this number on. */
    public synchronized Verification view(int from) {
        int first = Math.clamp(from, 0, differences.size());
        List<Difference> some = differences.subList(first, differences.size());
        return new Verification(phase, some, count, files, bytes, problem);
    }
}
