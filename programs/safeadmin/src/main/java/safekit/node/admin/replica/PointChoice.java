package safekit.node.admin.replica;

import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ReplicaOperations;
import safekit.core.replication.replica.PointTimes;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.replica.store.PointStore;

/** Finds the recovery point that an administrator means. */
public final class PointChoice {
    private static final Pattern AGO = Pattern.compile("-?(\\d{1,6}) ?(s|m|min|h|d)( ago)?");
    private static final Pattern TYPED =
            Pattern.compile(
                    "(?:(\\d{4}-\\d\\d-\\d\\d)[ T]+)?(\\d\\d?):(\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?) ?(Z|UTC|[+-][\\d:]+)?");

    private PointChoice() {}

    /**
     * Also takes the forms in which logs and databases print a time. A time without a date is
     * today's.
     */
    static Instant parse(String typed, ZonedDateTime now) throws CommandFailed {
        String text = typed.strip();
        Matcher ago = AGO.matcher(text);
        if (ago.matches()) {
            ChronoUnit unit =
                    switch (ago.group(2)) {
                        case "s" -> ChronoUnit.SECONDS;
                        case "h" -> ChronoUnit.HOURS;
                        case "d" -> ChronoUnit.DAYS;
                        default -> ChronoUnit.MINUTES;
                    };
            return now.toInstant().minus(Long.parseLong(ago.group(1)), unit);
        }
        Matcher time = TYPED.matcher(text);
        var invalid =
                CommandFailed.invalid("'%s' is not a time".formatted(text))
                        .advise(
                                "write it as 14:05, \"2027-01-03 14:05:30\", with Z for UTC, or as 20m for 20 minutes ago");
        if (!time.matches()) {
            throw invalid;
        }
        try {
            ZoneId zone = time.group(4) == null ? now.getZone() : ZoneId.of(time.group(4));
            LocalDate day =
                    time.group(1) == null
                            ? now.withZoneSameInstant(zone).toLocalDate()
                            : LocalDate.parse(time.group(1));
            return day.atTime(
                            LocalTime.parse("00:" + time.group(3))
                                    .withHour(Integer.parseInt(time.group(2))))
                    .atZone(zone)
                    .toInstant();
        } catch (DateTimeException e) {
            throw invalid.because(String.valueOf(e.getMessage()));
        }
    }

    /** A time in the future is most likely meant for another day or time zone. */
    public static Instant past(String typed) throws CommandFailed {
        ZonedDateTime now = ZonedDateTime.now(ZoneId.systemDefault());
        Instant time = parse(typed, now);
        CommandFailed.require(
                !time.isAfter(now.toInstant().plusSeconds(60)),
                "%s is in the future: it is %s on this node"
                        .formatted(typed, now.truncatedTo(ChronoUnit.SECONDS).toOffsetDateTime()));
        return time;
    }

    /**
     * @param times of all points, the newest first
     */
    static String time(List<String> times, Call call) throws CommandFailed {
        return time(times, call, "replica", "replica list");
    }

    /**
     * @param store what has the points
     * @param listing the command that shows them
     */
    public static String time(List<String> times, Call call, String store, String listing)
            throws CommandFailed {
        Stream<String> matching = times.stream();
        String wanted = "yet";
        if (call.has(ReplicaOperations.POINT)) {
            matching = matching.filter(call.get(ReplicaOperations.POINT)::equals);
            wanted = "of " + call.get(ReplicaOperations.POINT) + " any more";
        } else if (call.has(ReplicaOperations.AT)) {
            Instant limit = past(call.get(ReplicaOperations.AT));
            matching =
                    PointTimes.upTo(
                            limit.toEpochMilli(), times, each -> Instant.parse(each).toEpochMilli())
                            .stream();
            wanted = "up to " + limit;
        }
        var missing =
                new CommandFailed(
                        Code.NOT_FOUND,
                        "the %s of %s has no recovery point %s"
                                .formatted(store, call.module(), wanted));
        return matching.findFirst()
                .orElseThrow(() ->
                        missing.advise(
                                "%s shows what it has",
                                "safekit %s -m %s".formatted(listing, call.module())));
    }

    static RecoveryPoint in(PointStore store, Call call) throws IOException, CommandFailed {
        List<RecoveryPoint> points = store.points();
        List<String> times = points.stream().map(RecoveryPoint::time).toList();
        return points.get(times.indexOf(time(times, call)));
    }
}
