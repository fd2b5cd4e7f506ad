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

    private record Time(long from, long connected, long understood, boolean restarted) {
        /** Until when two servers may begin. */
        long open() {
            return restarted ? understood : connected;
        }
    }

    private final List<Time> times = new ArrayList<>();

    /**
     * Must be called whenever the nodes may have lost or found each other. The time is that of
     * System.nanoTime.
     */
    void apart(long nanos) {
        if (times.isEmpty() || times.getLast().connected() != NOT_YET) {
            times.add(new Time(nanos, NOT_YET, NOT_YET, false));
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
                                Math.min(time.understood(), understood),
                                time.restarted()));
    }

    /**
     * Must be called when the application of one of two servers is restarted. The node keeps its
     * role, so the two that are seen afterwards are no new ones.
     */
    void restartsOneOfTwo() {
        if (!times.isEmpty()) {
            Time last = times.removeLast();
            times.add(new Time(last.from(), last.connected(), last.understood(), true));
        }
    }

    /**
     * How long two nodes served at once at most although they could hear each other.
     *
     * @param hearing what they need to notice each other after an isolation
     */
    Duration longestOverlap(List<Served> served, Duration hearing) {
        long longest = 0;
        for (Served one : served) {
            for (Served other : served) {
                if (one.host().compareTo(other.host()) < 0) {
                    long from = Math.max(one.fromNanos(), other.fromNanos());
                    long until = Math.min(one.untilNanos(), other.untilNanos());
                    longest = Math.max(longest, until - excusedUntil(from, hearing));
                }
            }
        }
        return Duration.ofNanos(longest);
    }

    /** Whether two nodes served at once after this moment, connected or not. */
    static boolean isSplit(List<Served> served, long after) {
        return served.stream()
                .anyMatch(
                        one ->
                                served.stream()
                                        .anyMatch(
                                                o ->
                                                        !o.host().equals(one.host())
                                                                && overlap(o, one) > after));
    }

    /** When the two ended to serve at once; 0 when they never did. */
    private static long overlap(Served one, Served other) {
        long from = Math.max(one.fromNanos(), other.fromNanos());
        long until = Math.min(one.untilNanos(), other.untilNanos());
        return until > from ? until : 0;
    }

    /** For an overlap that began at this moment: from when on it is an error. */
    private long excusedUntil(long from, Duration hearing) {
        return times.stream()
                .filter(time -> time.from() <= from && from <= time.open() + hearing.toNanos())
                .mapToLong(time -> time.understood() + hearing.toNanos())
                .max()
                .orElse(from);
    }
}
