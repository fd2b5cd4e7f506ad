package safekit.node.order;

import java.util.List;
import safekit.core.replication.backup.BackupPlan;

/** The requests about a backup that safeadmin sends to a module process. */
public final class BackupRequests {
    public static final String BEGIN = "backup-begin";

    /**
     * Followed by the id. The answer is a {@link State}, or the reason why the backup was aborted.
     */
    public static final String STATE = "backup-state";

    /** The answer lists the directories that the last command has not read. */
    public static final String UNREAD = "backup-unread";

    /** The answer names the program for which the last command needed a spool, if it did. */
    public static final String SPOOLED = "backup-spooled";

    private BackupRequests() {}

    /** What the replicated files are doing. */
    public enum State {
        /** The snapshot is being mounted or removed. */
        BUSY,
        FROZEN,
        ENDED
    }

    /**
     * @param pid the process that runs the command
     * @param drill whether the command is an isolated drill
     */
    public record Begin(int id, int pid, int spoolMib, int seconds, boolean drill) {
        /** A spool always has a limit, because a failover must apply it. */
        public int limitOfSpoolMib() {
            return spoolMib == BackupPlan.NO_LIMIT_MIB ? 1024 : spoolMib;
        }

        public String[] words() {
            // The process of the previous release expects both limits.
            return new String[] {
                BEGIN,
                "" + id,
                "" + pid,
                "" + limitOfSpoolMib(),
                "" + seconds,
                drill ? "1" : "0",
                "" + spoolMib
            };
        }

        public static Begin parse(List<String> words) {
            int[] numbers = words.stream().skip(1).mapToInt(Integer::parseInt).toArray();
            return new Begin(numbers[0], numbers[1], numbers[5], numbers[3], numbers[4] == 1);
        }
    }
}
