package safekit.core.ha.maintenance;

import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.core.base.LineFormat;
import safekit.core.base.WallClock;

/**
 * The last {@code safekit maintenance on} or {@code off} of a module. Every node announces the one
 * that it has stored and adopts a newer one from any other node. That is also how a node that was
 * off learns of it.
 *
 * @param serial higher is newer: the time of the command in milliseconds, but always above the
 *     serial that it replaces, so that a clock which is behind does no harm
 * @param since when the command was given, in seconds since 1970
 * @param until the planned end, in seconds since 1970
 */
public record Window(
        long serial, boolean on, long since, long until, String author, String reason) {
    /** The window of a module that was never in maintenance. */
    public static final Window NONE = new Window(0, false, 0, 0, "", "");

    /** The most characters of a reason. */
    public static final int REASON_LENGTH = 200;

    /**
     * The planned end that marks a repair: 9999-12-31. Earlier versions pass such a window on
     * unchanged and treat it as maintenance, so they do not take over either.
     */
    private static final long NEVER = 253_402_214_400L;

    private static final int AUTHOR_LENGTH = 80;
    private static final long LONGEST_SECONDS = 366L * 86_400;
    private static final Pattern DURATION =
            Pattern.compile(
                    "(?:(\\d{1,6})d)?(?:(\\d{1,6})h)?(?:(\\d{1,6})m(?:in)?)?(?:(\\d{1,6})s)?");
    private static final LineFormat<Window> LINE =
            new LineFormat<>(
                    Window.class,
                    "%s;%s;%s;%s;%s;%s",
                    "\\d{1,18}",
                    "on|off",
                    "\\d{1,12}",
                    "\\d{1,12}",
                    "[^;]*",
                    ".*");

    /** The text breaks ties, so that all nodes choose the same of two concurrent commands. */
    private static final Comparator<Window> AGE =
            Comparator.comparingLong(Window::serial).thenComparing(Window::print);

    public Window {
        author = oneLine(author, AUTHOR_LENGTH).replace(';', ',');
        reason = oneLine(reason, REASON_LENGTH);
    }

    private static String oneLine(String text, int length) {
        var line = new StringBuilder();
        text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]+", " ")
                .codePoints()
                .limit(length)
                .forEach(line::appendCodePoint);
        return line.toString().strip();
    }

    /** The seconds of a duration such as {@code 2h} or {@code 1h30m}; null unless 1 s to a year. */
    public static @Nullable Long seconds(String duration) {
        Matcher parts = DURATION.matcher(duration.strip());
        if (!parts.matches()) {
            return null;
        }
        long[] units = {86_400, 3600, 60, 1};
        long seconds = 0;
        for (int i = 0; i < units.length; i++) {
            String number = parts.group(i + 1);
            seconds += number == null ? 0 : Long.parseLong(number) * units[i];
        }
        return seconds > 0 && seconds <= LONGEST_SECONDS ? seconds : null;
    }

    /** The window after {@code maintenance on}. Extending one keeps its reason by default. */
    public Window opened(long nowMillis, long seconds, String by, String why) {
        long now = nowMillis / 1000;
        String kept = why.isBlank() && on ? reason : why;
        return new Window(Math.max(serial + 1, nowMillis), true, now, now + seconds, by, kept);
    }

    /** The window after {@code safekit repair}, in which the application is not started. */
    public Window openedForRepair(long nowMillis, String by) {
        return isRepair()
                ? this
                : opened(nowMillis, NEVER - nowMillis / 1000, by, "safekit repair");
    }

    public boolean isRepair() {
        return on && until == NEVER;
    }

    /** The window after {@code maintenance off}. */
    public Window closed(long nowMillis, String by) {
        return new Window(Math.max(serial + 1, nowMillis), false, nowMillis / 1000, 0, by, "");
    }

    /**
     * The window after it has ended by itself. It is only just newer than this one, so that it
     * loses against an extension which this node has not heard of yet.
     */
    public Window expired() {
        return new Window(serial + 1, false, until, 0, "safeadmin", "");
    }

    /**
     * Whether maintenance is still on after its planned end. One that a wrong clock has begun in
     * the future must not keep failover off until then.
     */
    public boolean isOverdue(long nowMillis) {
        return on
                && (nowMillis / 1000 >= until
                        || (!isRepair() && WallClock.isFuture(since * 1000, nowMillis)));
    }

    /** The newer of the two windows. */
    public Window newest(Window other) {
        return AGE.compare(this, other) >= 0 ? this : other;
    }

    /** One line, for the disk and for the other nodes. */
    public String print() {
        return LINE.print(this);
    }

    /** Reads the line of {@link #print}; null if it is none. */
    public static @Nullable Window parse(String line) {
        return LINE.parse(line.strip());
    }
}
