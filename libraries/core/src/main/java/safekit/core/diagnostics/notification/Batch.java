package safekit.core.diagnostics.notification;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The next message for a target.
 *
 * @param events in their order; repeated log lines are merged into their last occurrence
 * @param dueMillis when it is to be sent
 */
public record Batch(List<Notification> events, long dueMillis) {
    /** After so many messages in {@link #FLOOD_WINDOW_MILLIS}, people get one a minute. */
    public static final int FLOOD_MESSAGES = 10;

    private static final long FLOOD_WINDOW_MILLIS = 600_000;
    private static final long FLOOD_PAUSE_MILLIS = 60_000;

    /** In a larger batch, identical lines are merged even if others lie between them. */
    private static final int FLOOD_EVENTS = 50;

    private static final int MAX_ROWS = 500;

    /** Modules that fail over together get into one message. */
    private static final long URGENT_DELAY_MILLIS = 2000;

    private static final long STARTUP_MILLIS = 30_000;

    /**
     * @param pending the undelivered events that the target selects, at least one
     * @param sentMillis when the last messages were sent, oldest first
     */
    public static Batch next(
            Target target, List<Notification> pending, List<Long> sentMillis, long nowMillis) {
        long delay = target.delaySeconds() * 1000L;
        long first = pending.getFirst().epochMillis();
        long due = first > nowMillis ? nowMillis : first + delay; // The clock was set back.
        for (Notification each : pending) {
            if (each.urgent()) {
                due = Math.min(due, each.epochMillis() + URGENT_DELAY_MILLIS);
            }
        }
        if (!target.forPeople()) {
            return new Batch(List.of(mergeNeighbors(pending).getFirst()), due);
        }
        long recent =
                sentMillis.stream()
                        .filter(time -> time <= nowMillis && nowMillis - time < FLOOD_WINDOW_MILLIS)
                        .count();
        if (recent >= FLOOD_MESSAGES) {
            due = Math.max(due, sentMillis.getLast() + FLOOD_PAUSE_MILLIS);
        }
        return new Batch(
                pending.size() > FLOOD_EVENTS ? mergeAll(pending) : mergeNeighbors(pending), due);
    }

    private static List<Notification> mergeNeighbors(List<Notification> events) {
        var merged = new ArrayList<Notification>();
        for (Notification each : events) {
            boolean repeats =
                    !merged.isEmpty() && identity(merged.getLast()).equals(identity(each));
            merged.add(repeats ? each.withCount(merged.removeLast().count() + 1) : each);
        }
        return merged;
    }

    private static List<Notification> mergeAll(List<Notification> events) {
        Map<Object, Integer> counts = new HashMap<>();
        int taken = 0;
        while (taken < events.size() && counts.size() < MAX_ROWS) {
            counts.merge(identity(events.get(taken++)), 1, Integer::sum);
        }
        var merged = new ArrayList<Notification>();
        for (Notification each : events.subList(0, taken).reversed()) {
            Integer count = counts.remove(identity(each));
            if (count != null) {
                merged.addFirst(each.withCount(count));
            }
        }
        return merged;
    }

    private static Object identity(Notification event) {
        Notification.Log log = event.log();
        return log == null ? event : List.of(event.module(), log.key(), event.text());
    }

    /**
     * Events from before a reboot wait until the node has heard from the others, because their
     * message also reports the present state.
     */
    public long dueAfterStart(long startedMillis, long nowMillis) {
        boolean waits =
                nowMillis >= startedMillis
                        && events.getFirst().epochMillis() < startedMillis
                        && events.stream()
                                .noneMatch(each ->
                                        each.urgent() && each.epochMillis() >= startedMillis);
        return waits ? Math.max(dueMillis, startedMillis + STARTUP_MILLIS) : dueMillis;
    }

    /** The event up to which the queue is delivered once this message is. */
    public Notification last() {
        return events.getLast();
    }
}
