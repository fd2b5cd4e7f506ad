package safekit.node.admin.command;

import java.util.List;
import java.util.concurrent.locks.LockSupport;
import safekit.node.admin.warden.Records;
import safekit.node.local.Answer;
import safekit.node.store.LogEntry;

/**
 * The command {@code logview}: prints the last lines of a log, and then each new one until the
 * caller goes.
 */
final class LogFollower {
    private static final long POLL_NANOS = 500_000_000;

    private final Records records;
    private final String module;
    private final boolean verbose;

    LogFollower(Records records, String module, boolean verbose) {
        this.records = records;
        this.module = module;
        this.verbose = verbose;
    }

    void follow(int count, Answer answer) {
        long before = records.lastLine(module);
        long last = print(records.log(module, count, verbose), before, answer);
        while (!answer.isAbandoned()) {
            LockSupport.parkNanos(POLL_NANOS);
            last = print(records.logAfter(module, last, verbose), last, answer);
        }
    }

    /** Prints the lines. Returns the id of the last one, or {@code before} when there is none. */
    private static long print(List<LogEntry> lines, long before, Answer answer) {
        lines.forEach(line -> answer.line(line.print()));
        return lines.isEmpty() ? before : lines.getLast().id();
    }
}
