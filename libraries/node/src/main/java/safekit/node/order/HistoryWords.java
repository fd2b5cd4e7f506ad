package safekit.node.order;

/** The requests of safeadmin about a module's history. Each follows the word {@link #HISTORY}. */
public final class HistoryWords {
    public static final String HISTORY = "history-feed";

    /**
     * With the store's node, whether that is this one, its port and the id of its key. The answer
     * is a {@code FeedStatus}.
     */
    public static final String FEED = "to";

    public static final String OFF = "off";

    /** Asks for a recovery point now. The answer is the number of that request. */
    public static final String POINT = "point";

    /**
     * With that number. The answer is the point's time in milliseconds, or 0 until it is stored.
     */
    public static final String STORED = "stored";

    /** The answer is the text of a {@link Rollback}. */
    public static final String ROLLBACK = "rollback";

    private HistoryWords() {}

    /**
     * How far the last rollback of a module process has come.
     *
     * @param id identifies the mount that waits for it. A patch must be offered under this id
     * @param error why it has failed
     */
    public record Rollback(Phase phase, long id, String error) {
        public static final Rollback NONE = new Rollback(Phase.NONE, 0, "");

        /** After {@code REFUSED} the files are unchanged, and after {@code FAILED} incomplete. */
        public enum Phase {
            NONE,
            WAITING,
            REFUSED,
            APPLYING,
            FAILED,
            DONE
        }

        public Rollback in(Phase next, String why) {
            return new Rollback(next, id, why);
        }

        public String print() {
            return phase + " " + id + " " + error;
        }

        public static Rollback parse(String text) {
            String[] words = text.strip().split(" ", 3);
            return new Rollback(
                    Phase.valueOf(words[0]),
                    Long.parseLong(words[1]),
                    words.length > 2 ? words[2] : "");
        }
    }
}
