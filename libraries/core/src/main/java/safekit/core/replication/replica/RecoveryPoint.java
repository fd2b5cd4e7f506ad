package safekit.core.replication.replica;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A crash-consistent state of a module's files on its replica.
 *
 * @param number orders the points, whatever the clocks say
 * @param epochMillis on the primary's clock
 * @param id the random number by which the pair knows it
 */
public record RecoveryPoint(long number, long epochMillis, long id) {
    private static final Pattern NAME =
            Pattern.compile("(\\d{1,18})-(\\d{1,18})-(\\p{XDigit}{16})");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    /** The id of a point that only an administrator deletes. The pair never knows such a point. */
    public static final long KEPT = ReplicaLog.NONE;

    public boolean isKept() {
        return id == KEPT;
    }

    public String directoryName() {
        return number + "-" + epochMillis + "-" + HexFormat.of().toHexDigits(id);
    }

    public static Optional<RecoveryPoint> parse(String directoryName) {
        Matcher name = NAME.matcher(directoryName);
        return name.matches()
                ? Optional.of(
                        new RecoveryPoint(
                                Long.parseLong(name.group(1)),
                                Long.parseLong(name.group(2)),
                                HexFormat.fromHexDigitsToLong(name.group(3))))
                : Optional.empty();
    }

    /** In ISO 8601. Administrators identify a point by it. */
    public String time() {
        return timeOf(epochMillis);
    }

    public static String secondOf(long epochMillis) {
        return Instant.ofEpochSecond(epochMillis / 1000).toString();
    }

    public static String timeOf(long epochMillis) {
        return TIME.format(Instant.ofEpochMilli(epochMillis));
    }
}
