package safekit.node.admin.platform.link;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;

/**
 * The clocks of this node and of an invited one. They matter because a freshly installed node takes
 * its incarnations from its clock, and the other nodes reject any that is lower than those of its
 * predecessor (docs/protocol/heartbeat.md).
 */
public record ClockDifference(String node, Instant here, Instant there) {
    private static final Duration NOTICEABLE = Duration.ofMinutes(1);

    /** More than a wrong time zone, and than the margin of the cluster's certificates. */
    private static final Duration EXCESSIVE = Duration.ofDays(1);

    private static final String SET_CLOCK = "timedatectl set-ntp true";

    public boolean isNoticeable() {
        return size().compareTo(NOTICEABLE) > 0;
    }

    /**
     * @param replacesNode whether the cluster has had a node in this place
     */
    public void requireTolerable(boolean replacesNode) throws CommandFailed {
        if (size().compareTo(EXCESSIVE) > 0
                || (replacesNode && isNoticeable() && there.isBefore(here))) {
            throw new CommandFailed(Code.CONFLICT, describe())
                    .advise("run %s on the node whose clock is wrong, then try again", SET_CLOCK);
        }
    }

    public String warning() {
        return "%s: run %s on the node whose clock is wrong".formatted(describe(), SET_CLOCK);
    }

    private Duration size() {
        return Duration.between(here, there).abs();
    }

    private String describe() {
        return "the clock of %s is %s this node's (%s there, %s here)"
                .formatted(
                        node,
                        there.isBefore(here) ? "behind" : "ahead of",
                        there.truncatedTo(ChronoUnit.SECONDS),
                        here.truncatedTo(ChronoUnit.SECONDS));
    }
}
