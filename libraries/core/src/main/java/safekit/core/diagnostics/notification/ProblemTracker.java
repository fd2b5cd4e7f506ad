package safekit.core.diagnostics.notification;

import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.notification.StatusView.Observed;
import safekit.core.diagnostics.problem.ProblemCode.Trait;
import safekit.core.diagnostics.problem.ProblemCodec;
import safekit.core.diagnostics.status.ProblemPayload;
import safekit.core.diagnostics.status.Verdict;

/**
 * Decides when a problem is reported as opened, still open and resolved. Every node tracks all
 * problems, but only one reports each, and that one also reports its end.
 */
public final class ProblemTracker {
    private static final Duration CRITICAL_GRACE = Duration.ofSeconds(5);
    private static final Duration GRACE = Duration.ofMinutes(1);

    private static final Duration PROGRESS_GRACE = Duration.ofHours(1);
    private static final Duration REMINDER_INTERVAL = Duration.ofDays(1);

    /** The nodes' reports do not arrive together, so a problem can be absent for a moment. */
    private static final Duration SETTLE = Duration.ofSeconds(3);

    /**
     * A problem that is present, or whose end is not reported yet. Times are milliseconds.
     *
     * @param since when it appeared, or when it was last reported
     * @param reporter the node that has reported it; empty until then
     * @param reported what this node has reported; null if it has not
     * @param urgent whether it was reported at once, so that its end is too
     * @param absentSince 0 while it is present
     */
    public record Tracked(
            String key,
            long since,
            String reporter,
            @Nullable ProblemPayload reported,
            boolean urgent,
            long absentSince) {

        private Tracked absent(long time) {
            return new Tracked(key, since, reporter, reported, urgent, time);
        }
    }

    public record Step(List<Tracked> tracked, List<Notification> events) {}

    private final StatusView status;
    private final List<Observed> observed;
    private final OffsetDateTime time;
    private final long now;
    private final Set<String> alarmed;
    private final boolean starting;
    private final List<Notification> events = new ArrayList<>();

    private ProblemTracker(
            StatusView status, OffsetDateTime time, Set<String> alarmed, boolean starting) {
        this.status = status;
        this.observed = status.problems();
        this.time = time;
        this.now = time.toInstant().toEpochMilli();
        this.alarmed = alarmed;
        this.starting = starting;
    }

    /**
     * @param alarmed the modules that have just failed over to this node or lost their secondary;
     *     their problems go into the same message
     * @param starting whether safeadmin has only just started, and so knows too little
     */
    public static Step step(
            List<Tracked> before,
            StatusView status,
            OffsetDateTime time,
            Set<String> alarmed,
            boolean starting) {
        return new ProblemTracker(status, time, alarmed, starting).step(before);
    }

    private Step step(List<Tracked> before) {
        Map<String, Tracked> gone = new LinkedHashMap<>();
        before.stream().map(this::rekeyed).forEach(each -> gone.put(each.key(), each));
        var tracked = new ArrayList<Tracked>();
        var unsettled = new ArrayList<String>();
        for (Observed each : observed) {
            Tracked known = gone.remove(each.key());
            var fresh = new Tracked(each.key(), now, "", null, false, 0);
            Tracked next = present(known == null ? fresh : known.absent(0), each);
            tracked.add(next);
            if (next.reporter().isEmpty()
                    && !each.problem().module().isEmpty()
                    && !each.problem().has(Trait.REQUESTED)) {
                unsettled.add(each.problem().module());
            }
        }
        for (Tracked each : gone.values()) {
            if (each.absentSince() == 0 || isOnHold(each, unsettled)) {
                tracked.add(each.absent(now));
            } else if (!hasLasted(each.absentSince(), SETTLE)) {
                tracked.add(each);
            } else if (each.reported() != null) {
                emit(Notification.RESOLVED, each.reported(), each.urgent());
            }
        }
        return new Step(tracked, events);
    }

    /**
     * Moves a reported problem to its current key if that has changed without news: it is no longer
     * critical, or an earlier version has stored it without a code.
     */
    private Tracked rekeyed(Tracked stored) {
        ProblemPayload reported = stored.reported();
        if (reported == null) {
            return stored;
        }
        for (Observed each : observed) {
            if (continues(reported, each.problem())) {
                return new Tracked(
                        each.key(),
                        stored.since,
                        stored.reporter,
                        each.problem(),
                        stored.urgent,
                        0);
            }
        }
        return stored;
    }

    private static boolean continues(ProblemPayload reported, ProblemPayload current) {
        String id = reported.id();
        if (id == null) {
            return ProblemCodec.withoutNumbers(reported.headline())
                    .equals(ProblemCodec.withoutNumbers(current.headline()));
        }
        return id.equals(current.id()) && reported.critical() && !current.critical();
    }

    /**
     * A node that returns passes through several problems, such as a start and a resync. The end of
     * the first one waits for them, so that one message reports that the pair is back.
     */
    private boolean isOnHold(Tracked gone, List<String> unsettled) {
        ProblemPayload reported = gone.reported();
        if (reported == null) {
            return false;
        }
        return status.persists(reported)
                || (starting && !gone.urgent())
                || unsettled.contains(reported.module())
                || (gone.key().startsWith(StatusView.UNREACHABLE) && !unsettled.isEmpty());
    }

    private Tracked present(Tracked known, Observed seen) {
        boolean alarm =
                !seen.problem().has(Trait.TRANSIENT)
                        && !seen.problem().has(Trait.REQUESTED)
                        && (alarmed.contains(seen.problem().module())
                                || (!alarmed.isEmpty()
                                        && seen.key().startsWith(StatusView.UNREACHABLE)));
        if (known.reporter().isEmpty()) {
            boolean due = alarm || (!starting && hasLasted(known.since(), grace(seen)));
            return due ? report(Notification.OPENED, known, seen, alarm) : known;
        }
        if (starting) {
            return known;
        }
        // The reporter may have died before its message was sent, and cannot report the end.
        if (!status.reachable().contains(known.reporter()) && known.reported() == null) {
            return report(Notification.OPENED, known, seen, alarm);
        }
        return hasLasted(known.since(), REMINDER_INTERVAL)
                ? report(Notification.REMINDER, known, seen, false)
                : known;
    }

    private static Duration grace(Observed seen) {
        ProblemPayload worst = seen.worst();
        if (seen.problem().has(Trait.TRANSIENT)) {
            return seen.problem().critical() ? Verdict.TRANSITION_GRACE : PROGRESS_GRACE;
        }
        if (worst.has(Trait.REQUESTED)) {
            return worst.critical() ? Verdict.TRANSITION_GRACE : REMINDER_INTERVAL;
        }
        return worst.critical() && !worst.has(Trait.TRANSIENT) ? CRITICAL_GRACE : GRACE;
    }

    private Tracked report(String type, Tracked known, Observed seen, boolean alarm) {
        if (!seen.reporter().equals(status.report().self())) {
            return new Tracked(
                    seen.key(), now, seen.reporter(), known.reported(), known.urgent(), 0);
        }
        boolean urgent = alarm || seen.worst().critical();
        emit(type, seen.problem(), urgent);
        return new Tracked(
                seen.key(), now, seen.reporter(), seen.problem(), urgent || known.urgent(), 0);
    }

    private void emit(String type, ProblemPayload problem, boolean urgent) {
        events.add(Notification.ofProblem(type, time, status.report().self(), problem, urgent));
    }

    /** A clock that was set back must not postpone anything by as much. */
    private boolean hasLasted(long since, Duration duration) {
        return Math.abs(now - since) >= duration.toMillis();
    }
}
