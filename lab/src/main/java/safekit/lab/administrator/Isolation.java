package safekit.lab.administrator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import safekit.lab.observe.Watch.Served;

/**
 * Records when nothing connected the nodes. Only in these times may both begin to serve. They must
 * end that as soon as they understand each other, which they cannot while their keys differ.
 */
final class Isolation {
    private static final long NOT_YET = Long.MAX_VALUE / 2;

    private record Time(long from, long connected, long understood) {}

    private record Overlap(long from, long until) {}

    private final List<Time> times = new ArrayList<>();
    private final List<Long> roleEnds = new ArrayList<>();

    /**
     * Must be called whenever the nodes may have lost or found each other. The time is that of
     * System.nanoTime.
     */
    void apart(long nanos) {
        if (times.isEmpty() || times.getLast().connected() != NOT_YET) {
            times.add(new Time(nanos, NOT_YET, NOT_YET));
        }
    }

    /** As {@link #apart}, when something connects the nodes. */
    void connected(long nanos, boolean keysDiffer) {
        long understood = keysDiffer ? NOT_YET : nanos;
        times.replaceAll(
                time ->
                        new Time(
                                time.from(),
                                Math.min(time.connected(), nanos),
                                Math.min(time.understood(), understood)));
    }

    /** Must be called before a node stops its module. Serving after that is a new beginning. */
    void endsRole(long nanos) {
        roleEnds.add(nanos);
    }

    /**
     * How long two nodes served at once at most although they could hear each other. While both
     * keep their roles, a gap does not end a split brain: the application may have been restarted,
     * or too busy to answer.
     *
     * @param hearing what they need to notice each other after an isolation
     */
    Duration longestOverlap(List<Served> served, Duration hearing) {
        List<Overlap> overlaps = overlaps(served);
        long longest = 0;
        for (Overlap one : overlaps) {
            long excused =
                    overlaps.stream()
                            .filter(earlier -> goesOnIn(earlier, one))
                            .mapToLong(earlier -> excusedUntil(earlier.from(), hearing))
                            .reduce(one.from(), Math::max);
            longest = Math.max(longest, one.until() - excused);
        }
        return Duration.ofNanos(longest);
    }

    private boolean goesOnIn(Overlap earlier, Overlap later) {
        return earlier.from() <= later.from()
                && roleEnds.stream().noneMatch(end -> earlier.from() < end && end <= later.from());
    }

    private static List<Overlap> overlaps(List<Served> served) {
        var overlaps = new ArrayList<Overlap>();
        for (Served one : served) {
            for (Served other : served) {
                long from = Math.max(one.fromNanos(), other.fromNanos());
                long until = Math.min(one.untilNanos(), other.untilNanos());
                if (one.host().compareTo(other.host()) < 0 && until > from) {
                    overlaps.add(new Overlap(from, until));
                }
            }
        }
        return overlaps;
    }

    /** Whether two nodes served at once after this moment, connected or not. */
    static boolean isSplit(List<Served> served, long after) {
        return overlaps(served).stream().anyMatch(overlap -> overlap.until() > after);
    }

    /** For an overlap that began at this moment: from when on it is an error. */
    private long excusedUntil(long from, Duration hearing) {
        return times.stream()
                .filter(time -> time.from() <= from && from <= time.connected() + hearing.toNanos())
                .mapToLong(time -> time.understood() + hearing.toNanos())
                .max()
                .orElse(from);
    }
}
