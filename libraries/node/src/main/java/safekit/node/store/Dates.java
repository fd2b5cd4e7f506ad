package safekit.node.store;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import safekit.core.base.LocalTimestamp;

/**
 * Converts the dates in the databases, microseconds since 1970, to the time zone of this machine.
 */
public final class Dates {

    private Dates() {}

    /** The current date in microseconds since 1970. */
    public static long nowMicros() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    }

    /** The current time, with the precision of the databases. */
    public static Instant now() {
        return instant(nowMicros());
    }

    public static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    public static LocalTimestamp local(long micros) {
        ZonedDateTime time = instant(micros).atZone(ZoneId.systemDefault());
        return new LocalTimestamp(
                time.getYear(),
                time.getMonthValue(),
                time.getDayOfMonth(),
                time.getHour(),
                time.getMinute(),
                time.getSecond(),
                time.getNano() / 1000);
    }

    /** A date as lists of resources show it: {@code 2021-08-06 08:40:20}. */
    public static String toSecond(long micros) {
        return local(micros).withMicroseconds().substring(0, 19);
    }
}
