package safekit.node.admin.platform.supervision;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import safekit.linux.concurrent.Deadline;

/**
 * Tells a process that starts slowly from one that hangs. A JVM that starts keeps touching new
 * memory, whether it is short of CPU or waits for a slow disk; one that is blocked or spins does
 * not. So progress is measured in page faults, and in resident pages, because a transparent huge
 * page takes only one fault. Not thread-safe.
 */
final class StartProgress {
    /** No start is waited for longer than this. */
    private static final Duration LONGEST_START = Duration.ofHours(1);

    /** An idle JVM causes a page fault now and then; fewer than this are not progress. */
    private static final long LEAST_PAGES = 16;

    /** Positions in /proc/PID/stat, counted from the field after the name. */
    private static final int MINOR_FAULTS = 7;

    private static final int MAJOR_FAULTS = 9;
    private static final int RESIDENT_PAGES = 21;

    private final Path stat;
    private final Deadline deadline = Deadline.after(LONGEST_START);
    private long faults;
    private long resident;

    StartProgress(long pid) {
        stat = Path.of("/proc", Long.toString(pid), "stat");
    }

    /** Whether the start has made progress since this last returned true. */
    boolean advanced() {
        if (deadline.hasPassed()) {
            return false;
        }
        String line;
        try {
            line = Files.readString(stat, StandardCharsets.ISO_8859_1);
        } catch (IOException ended) {
            return false;
        }
        String[] fields = line.substring(line.lastIndexOf(')') + 2).split(" ", -1);
        long now = Long.parseLong(fields[MINOR_FAULTS]) + Long.parseLong(fields[MAJOR_FAULTS]);
        long pages = Long.parseLong(fields[RESIDENT_PAGES]);
        if (Math.max(now - faults, pages - resident) < LEAST_PAGES) {
            return false;
        }
        faults = now;
        resident = pages;
        return true;
    }
}
