package safekit.core.replication.replica;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How a node is getting on with sending to the replica.
 *
 * @param pointMillis the time of the newest recovery point that it knows of, or 0
 * @param percent the progress of a catch-up, or -1
 * @param congestion null while the link keeps up
 * @param error why the last session has ended; empty once a recovery point is stored
 */
public record FeedStatus(
        Phase phase, long pointMillis, int percent, @Nullable Congestion congestion, String error) {
    public static final FeedStatus IDLE = new FeedStatus(Phase.IDLE, 0, -1, null, "");

    /** {@code COMPARING} is a catch-up that examines all files. */
    public enum Phase {
        IDLE,
        CONNECTING,
        COMPARING,
        CATCHING_UP,
        STREAMING
    }

    /** In Mbit/s, after compression. */
    public record Congestion(long needed, long available) {}

    /** One line, for the answer of a module process. */
    public String print() {
        Congestion rates = Objects.requireNonNullElse(congestion, new Congestion(0, 0));
        return "%s %s %s %s %s %s"
                .formatted(phase, pointMillis, percent, rates.needed, rates.available, error);
    }

    public static FeedStatus parse(String line) {
        String[] words = line.split(" ", 6);
        var rates = new Congestion(Long.parseLong(words[3]), Long.parseLong(words[4].strip()));
        return new FeedStatus(
                Phase.valueOf(words[0]),
                Long.parseLong(words[1]),
                Integer.parseInt(words[2]),
                rates.needed == 0 ? null : rates,
                words.length > 5 ? words[5].strip() : "");
    }
}
