package safekit.api.replica;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;
import safekit.core.replication.replica.DrillResult;
import safekit.core.replication.replica.FeedStatus;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.core.replication.replica.ScrubResult;

/**
 * The state of a module's replica.
 *
 * @param state {@code idle} (no node runs the application), {@code connecting}, {@code comparing}
 *     (all files), {@code catching_up}, {@code streaming}, {@code promoted} or {@code unknown}
 * @param ageSeconds of the newest recovery point that the primary knows; null if it knows none
 * @param percent the progress of a catch-up; null if unknown
 * @param error why the last attempt has failed, while the state is {@code connecting}
 * @param drilled when its last drill has passed; null if there was none, or if it has failed
 * @param scrubbed when its store was last scrubbed; null if never
 * @param promoted when the application has moved to it; null while the pair owns the application
 * @param addresses those that clients must use since then
 * @param takeover when it was last promoted without a primary; null if never
 */
public record ReplicaState(
        String module,
        String node,
        String state,
        @Nullable Long ageSeconds,
        @Nullable Integer percent,
        @Nullable String error,
        @Nullable String drilled,
        @Nullable String scrubbed,
        @Nullable String promoted,
        @Nullable List<String> addresses,
        @Nullable String takeover)
        implements Result {
    public static ReplicaState of(ReplicaPlan plan, FeedStatus feed, long nowMillis) {
        return new ReplicaState(
                plan.module(),
                plan.node(),
                feed.phase().name().toLowerCase(Locale.ROOT),
                feed.pointMillis() == 0 ? null : Math.max(0, nowMillis - feed.pointMillis()) / 1000,
                feed.percent() < 0 ? null : feed.percent(),
                feed.phase() != FeedStatus.Phase.CONNECTING || feed.error().isEmpty()
                        ? null
                        : feed.error(),
                null,
                null,
                null,
                null,
                null);
    }

    public static ReplicaState of(ReplicaPlan plan, String state) {
        return new ReplicaState(
                plan.module(), plan.node(), state, null, null, null, null, null, null, null, null);
    }

    public ReplicaState with(@Nullable DrillResult drill, ScrubResult scrub) {
        return new ReplicaState(
                module,
                node,
                state,
                ageSeconds,
                percent,
                error,
                drill == null || !drill.failure().isEmpty()
                        ? null
                        : RecoveryPoint.secondOf(drill.epochMillis()),
                scrub.epochMillis() == 0 ? null : RecoveryPoint.secondOf(scrub.epochMillis()),
                promoted,
                addresses,
                takeover);
    }

    /**
     * @param clientAddresses those of the application at the replica's site
     * @param marks the newest first
     */
    public ReplicaState withMoves(
            @Nullable Promotion promotion,
            List<String> clientAddresses,
            List<ReplicaStore.Mark> marks) {
        String since =
                promotion == null || promotion.returned()
                        ? null
                        : RecoveryPoint.timeOf(promotion.epochMillis());
        return new ReplicaState(
                module,
                node,
                state,
                ageSeconds,
                percent,
                error,
                drilled,
                scrubbed,
                since,
                since == null ? null : clientAddresses,
                marks.stream()
                        .filter(each -> each.kind().equals(ReplicaStore.Mark.TAKEOVER))
                        .map(ReplicaStore.Mark::time)
                        .findFirst()
                        .orElse(null));
    }

    public String sentence() {
        String words =
                switch (state) {
                    case "streaming" -> "is receiving";
                    case "connecting" -> "is not connected" + (error == null ? "" : ": " + error);
                    case "comparing" -> "is comparing and copying all files";
                    case "catching_up" -> "is catching up";
                    case "promoted" ->
                            "is promoted"
                                    + (addresses == null
                                            ? ""
                                            : ", and clients must use "
                                                    + String.join(", ", addresses));
                    case "idle" -> "has no primary to receive from";
                    default -> "is in an unknown state";
                };
        return "%s: the replica on %s %s%s.%s%s%s"
                .formatted(
                        module,
                        node,
                        words,
                        percent == null ? "" : " (" + percent + "%)",
                        ageSeconds == null
                                ? ""
                                : " Its newest recovery point is %s old."
                                        .formatted(age(ageSeconds)),
                        drilled == null ? "" : " Drill passed %.10s.".formatted(drilled),
                        scrubbed == null ? "" : " Scrubbed %.10s.".formatted(scrubbed));
    }

    public static String age(long seconds) {
        if (seconds < 120) {
            return seconds + " s";
        }
        return seconds < 7200 ? seconds / 60 + " min" : seconds / 3600 + " h";
    }

    @Override
    public void print(Printer out) {
        out.line(sentence());
    }
}
