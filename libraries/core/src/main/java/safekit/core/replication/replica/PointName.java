package safekit.core.replication.replica;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A name that exempts a recovery point from thinning.
 *
 * @param number that of the point
 * @param expiresMillis 0 for never
 */
public record PointName(String name, long number, long expiresMillis) {
    public static final int DEFAULT_DAYS = 30;

    /** How long the points last that SafeKit names by itself. */
    public static final int AUTOMATIC_DAYS = 7;

    public static final int MAX_UPGRADES = 50;

    private static final Pattern UPGRADE = Pattern.compile("before-upgrade-\\d+");
    private static final Pattern VALID = Pattern.compile("[A-Za-z][A-Za-z0-9._-]{0,63}");

    /** A name begins with a letter, so that no time can be taken for one. */
    public static boolean isValid(String name) {
        return VALID.matcher(name).matches();
    }

    /** Whether root in a whole server could have caused this name. */
    public static boolean isOfUpgrade(String name) {
        return UPGRADE.matcher(name).matches();
    }

    /** Whether another such name would be one too many. Older ones never give way to it. */
    public static boolean exceedsLimit(String name, List<PointName> names) {
        return isOfUpgrade(name)
                && names.stream().filter(each -> isOfUpgrade(each.name)).count() >= MAX_UPGRADES;
    }

    /** The next of the names before-upgrade-1, before-upgrade-2 and so on. */
    public static String next(String prefix, List<PointName> names) {
        long last =
                names.stream()
                        .map(PointName::name)
                        .filter(each -> each.matches(Pattern.quote(prefix) + "-\\d{1,9}"))
                        .mapToLong(each -> Long.parseLong(each.substring(prefix.length() + 1)))
                        .max()
                        .orElse(0);
        return prefix + "-" + (last + 1);
    }

    /**
     * Both this node's clock and the primary's, which dates the points, must have passed the end.
     *
     * @param points the newest first
     */
    public boolean hasExpired(List<RecoveryPoint> points, long nowMillis) {
        return expiresMillis != 0
                && !points.isEmpty()
                && Math.min(nowMillis, points.getFirst().epochMillis()) > expiresMillis;
    }
}
