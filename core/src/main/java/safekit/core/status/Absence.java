package safekit.core.status;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;

/** Explains why a module does not do its part on a node, and what to type there. */
final class Absence {
    /** The failover rules of SafeKit in words. A user's own rules appear by their labels. */
    private static final Map<String, String> RULES =
            Map.of(
                    "failover_off",
                    "failover is off (safekit failover off), so it takes over only by an order",
                    "splitbrain_failure",
                    "its witness does not answer, so it may be the one that is cut off",
                    "degraded_server",
                    "the other node serves without replication",
                    "rfs_nosync_wait",
                    "it gave its role away by swap nosync and waits for the command second",
                    "rfs_syncat_wait",
                    "it waits for the time at which it is synchronized",
                    "rfs_notuptodate_server",
                    "the other node may have newer data",
                    DiskProblems.RULE,
                    "its disk hangs",
                    StaleState.KILLED,
                    "its process was killed and has not exited yet");

    private Absence() {}

    static boolean isMeant(Condition.End end) {
        return end == Condition.End.ORDERED || end == Condition.End.NEVER_RAN;
    }

    /** Whether the node reports by itself why it takes no part, so that nothing need be added. */
    static boolean explainsItself(Condition condition) {
        return condition.rule().equals(DiskProblems.RULE)
                || condition.rule().equals(StaleState.KILLED);
    }

    static Matter of(Judgement.Seen seen, String node, Condition condition, Matter.Level level) {
        if (condition.is(ModuleState.STOP)) {
            return stopped(seen, node, condition, level);
        }
        if (explainsItself(condition)) {
            return seen.matter(level, "%s waits".formatted(node), waitsFor(condition));
        }
        if (condition.state().substate() == Substate.Transient) {
            return seen.matter(
                    level,
                    "%s is on its way: %s".formatted(node, condition.shown()),
                    "Its scripts run, or it asks the other node.",
                    seen.step(node, "waitstart"));
        }
        return seen.matter(
                level, "%s waits".formatted(node), waitsFor(condition), seen.step(node, "why"));
    }

    private static Matter stopped(
            Judgement.Seen seen, String node, Condition condition, Matter.Level level) {
        return switch (condition.end()) {
            case NEVER_RAN ->
                    seen.matter(
                            level,
                            "%s never ran it".formatted(node),
                            "It is configured there and was not started yet.",
                            seen.step(node, "start"));
            case ORDERED ->
                    seen.matter(
                            level,
                            "%s does not run it".formatted(node),
                            stopCause(condition).orElse("An administrator stopped it there."),
                            seen.step(node, "start"));
            default ->
                    seen.matter(
                            level,
                            "%s does not run it".formatted(node),
                            stopCause(condition)
                                    .orElse(
                                            condition.why().isEmpty()
                                                    ? "It ended by itself; its log says why."
                                                    : "It ended by itself: "
                                                            + sentence(condition.why())),
                            seen.step(node, "log"),
                            seen.step(node, "start"));
        };
    }

    /** The cause of a stop that {@link Condition#end} alone would describe wrongly. */
    static Optional<String> stopCause(Condition condition) {
        if (condition.rule().equals(Condition.START_REFUSED)) {
            return Optional.of(
                    "Its automatic start was refused and is retried: " + sentence(condition.why()));
        }
        if (condition.rule().equals(Condition.SHUTDOWN)) {
            return Optional.of(
                    "It was stopped by a shutdown: a reboot, a restart or upgrade of safeadmin, or safekit shutdown.");
        }
        // The module is not meant to run, but its last run did not end with a stop command.
        boolean unordered = condition.end() == Condition.End.ORDERED && !condition.why().isEmpty();
        return unordered ? Optional.of("It ended: " + sentence(condition.why())) : Optional.empty();
    }

    /** A sentence about what a module in WAIT NotReady waits for. */
    static String waitsFor(Condition condition) {
        String rule = condition.rule();
        return rule.isEmpty()
                ? "Its log says what it waits for."
                : RULES.containsKey(rule)
                        ? capital(RULES.getOrDefault(rule, "")) + "."
                        : "The failover rule %s keeps it.".formatted(rule);
    }

    /** Reports nodes of an older version: they say that they have the module, but not its state. */
    static void mute(Judgement.Seen seen, List<Matter> found) {
        for (String node : seen.mute()) {
            found.add(
                    seen.matter(
                            Matter.Level.ATTENTION,
                            "%s does not tell how it is there".formatted(node),
                            "Its SafeKit is of an older version, or has just started.",
                            seen.step(node, "state")));
        }
    }

    static String sentence(String words) {
        return words.endsWith(".") ? words : words + ".";
    }

    private static String capital(String words) {
        return Character.toUpperCase(words.charAt(0)) + words.substring(1);
    }
}
