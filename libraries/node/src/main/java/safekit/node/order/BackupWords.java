package safekit.node.order;

import java.util.List;

/** The requests about a backup that safeadmin sends to a module process. */
public final class BackupWords {
    public static final String BEGIN = "backup-begin";

    /**
     * Followed by the id. The answer is a {@link State}, or the reason why the backup was aborted.
     */
    public static final String STATE = "backup-state";

    /** The answer lists the directories that the last command has not read. */
    public static final String UNREAD = "backup-unread";

    private BackupWords() {}

    /** What the replicated files are doing. */
    public enum State {
        /** The snapshot is being mounted or removed. */
        BUSY,
        FROZEN,
        ENDED
    }

    /**
     * @param pid the process that runs the command
     * @param drill whether the command is an isolated drill; earlier releases ignore it
     */
    public record Begin(int id, int pid, int spoolMib, int seconds, boolean drill) {
        public String[] words() {
            return new String[] {
                BEGIN, "" + id, "" + pid, "" + spoolMib, "" + seconds, drill ? "1" : "0"
            };
        }

        public static Begin parse(List<String> words) {
            int[] numbers = words.stream().skip(1).mapToInt(Integer::parseInt).toArray();
            return new Begin(
                    numbers[0],
                    numbers[1],
                    numbers[2],
                    numbers[3],
                    numbers.length > 4 && numbers[4] == 1);
        }
    }
}
