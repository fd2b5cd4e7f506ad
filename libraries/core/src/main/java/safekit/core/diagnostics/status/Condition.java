package safekit.core.diagnostics.status;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Obstacle;
import safekit.core.base.Substate;
import safekit.core.ha.failover.DefaultRules;
import safekit.core.ha.generation.ClientUse;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.protection.Protection;

/**
 * What a node reports about one of its modules at this moment.
 *
 * @param copy how good the data in its replicated directories is
 * @param percent the progress of a resync, or -1. The primary measures and sends it; a {@link
 *     Verdict} has it in the condition of the secondary
 * @param rule the failover rule that holds the module in WAIT; for a stopped module, a label for
 *     the cause of the stop; or an empty text
 * @param end how the module was stopped
 * @param why the last error of a module that ended by itself; for a waiting module, what keeps it
 *     from running the application; or an empty text
 * @param commit null if the module is stopped or replicates nothing
 * @param protection null unless the module is a running mirror
 * @param use by clients, since the nodes of a mirror separated
 */
public record Condition(
        DisplayState state,
        Copy copy,
        int percent,
        String rule,
        End end,
        String why,
        @Nullable CommitState commit,
        @Nullable ProtectionState protection,
        ClientUse use) {
    // Labels of a stopped module, in place of a rule.
    static final String SHUTDOWN = "shutdown";
    static final String START_REFUSED = "start_refused";

    /** With {@link DefaultRules#BUILT_IN}, the rules under which a mirror waits for its peer. */
    private static final Set<String> PEER_RULES =
            Set.of(
                    "failover_off",
                    "peer_refused",
                    Protection.ARBITER_RULE,
                    Protection.FENCING_RULE,
                    Protection.WITNESS_RULE,
                    Protection.SPLIT_BRAIN_RULE,
                    Protection.PEER_SILENT_RULE,
                    Protection.CHANGED_RULE,
                    Protection.RESTORED_RULE);

    private static final int LONGEST_WHY = 130;
    private static final DisplayState STOPPED =
            new DisplayState(ModuleState.STOP, Substate.NotReady);

    /** How good the data in a node's replicated directories is. */
    public enum Copy {
        /** The module replicates nothing. */
        NONE,
        /** The node was never paired and never primary. */
        NEW,
        /** No node has newer data. */
        GOOD,
        /**
         * The data was the same as on the other node when they were disconnected; the other node
         * may have newer data now.
         */
        SAME,
        /** The other node has newer data. */
        OLD,
        /** A resync was interrupted, so the data is a mixture of old and new. */
        MIXED
    }

    /** How a module was stopped. */
    public enum End {
        /** The module runs. */
        RUNS,
        /** An administrator stopped the module. */
        ORDERED,
        /** The module ended without a command. */
        BY_ITSELF,
        /** The module has not run since it was installed. */
        NEVER_RAN
    }

    /**
     * How good the data is that a generation record describes.
     *
     * @param uptodate whether the module runs and says that its data is the newest
     */
    public static Copy copy(GenerationRecord generation, boolean uptodate) {
        if (generation.id() == 0) {
            return Copy.NEW;
        } else if (!generation.consistent()) {
            return Copy.MIXED;
        } else if (uptodate) {
            return Copy.GOOD;
        }
        return switch (generation.standing()) {
            case SOLE -> Copy.GOOD;
            case SHARED -> Copy.SAME;
            case STALE -> Copy.OLD;
        };
    }

    /** The condition of a module that runs. */
    public static Condition running(DisplayState state, Copy copy, int percent, String rule) {
        return new Condition(state, copy, percent, rule, End.RUNS, "", null, null, ClientUse.NONE);
    }

    /** Adds the cause, such as an occupied virtual IP address, for which a mirror waits. */
    public Condition withObstacle(Obstacle obstacle) {
        return new Condition(
                state, copy, percent, rule, end, obstacle.why(), commit, protection, use);
    }

    public Condition withCommit(@Nullable CommitState now) {
        return new Condition(state, copy, percent, rule, end, why, now, protection, use);
    }

    public Condition withProtection(ProtectionState now) {
        return new Condition(state, copy, percent, rule, end, why, commit, now, use);
    }

    public Condition withUse(ClientUse now) {
        return new Condition(state, copy, percent, rule, end, why, commit, protection, now);
    }

    /** Whether the node still shows its role, but may not continue without its lost peer. */
    public boolean isBlocked() {
        return (rule.equals(Protection.WITNESS_RULE) || rule.equals(Protection.ARBITER_RULE))
                && (is(ModuleState.PRIM) || is(ModuleState.SECOND));
    }

    /** What holds a waiting node whatever its peer does; null if nothing does. */
    public @Nullable String localHold() {
        if (!is(ModuleState.WAIT)
                || rule.isEmpty()
                || PEER_RULES.contains(rule)
                || DefaultRules.BUILT_IN.contains(rule)) {
            return null;
        }
        return switch (rule) {
            case DiskProblems.RULE -> "its disk hangs";
            case StaleState.KILLED -> "its module process was killed and has not exited yet";
            default -> "the failover rule %s holds it".formatted(rule);
        };
    }

    boolean hasObstacle() {
        return is(ModuleState.WAIT) && state.substate() == Substate.NotReady && !why.isEmpty();
    }

    Condition withPercent(int progress) {
        return new Condition(state, copy, progress, rule, end, why, commit, protection, use);
    }

    /** The condition of a module without a process. */
    public static Condition stopped(Copy copy, End end, String why) {
        return new Condition(STOPPED, copy, -1, "", end, why, null, null, ClientUse.NONE);
    }

    /** The condition of a module that was stopped by a shutdown of all modules or of safeadmin. */
    public static Condition shutDown(Copy copy) {
        return new Condition(
                STOPPED, copy, -1, SHUTDOWN, End.ORDERED, "", null, null, ClientUse.NONE);
    }

    /** The condition of a module that safeadmin tries to start and cannot, for this reason. */
    public static Condition startRefused(Copy copy, String why) {
        return new Condition(
                STOPPED, copy, -1, START_REFUSED, End.BY_ITSELF, why, null, null, ClientUse.NONE);
    }

    /** The condition as a text for the other nodes; {@link #parse} reads it. */
    public String print() {
        String plain = why.replaceAll("\\p{Cntrl}+", " ");
        return "state=%s;copy=%s;percent=%d;rule=%s;end=%s;%s%s%swhy=%s"
                .formatted(
                        state,
                        copy,
                        percent,
                        rule,
                        end,
                        commit == null ? "" : commit.print(),
                        protection == null ? "" : protection.print(),
                        UseText.print(use),
                        plain.substring(0, Math.min(LONGEST_WHY, plain.length())));
    }

    /**
     * Reads the text of {@link #print}. Returns null when a node of another version sends something
     * else; words that are new are skipped.
     */
    public static @Nullable Condition parse(String text) {
        Map<String, String> words = new LinkedHashMap<>();
        int from = 0;
        while (from < text.length()) {
            int sign = text.indexOf('=', from);
            boolean last = text.startsWith("why=", from);
            int end = last ? -1 : text.indexOf(';', from);
            int stop = end < 0 ? text.length() : end;
            if (sign < 0 || sign > stop) {
                return null;
            }
            words.put(text.substring(from, sign), text.substring(sign + 1, stop));
            from = stop + 1;
        }
        try {
            String[] state = words.getOrDefault("state", "").split(" ", -1);
            return new Condition(
                    new DisplayState(ModuleState.valueOf(state[0]), Substate.valueOf(state[1])),
                    Copy.valueOf(words.getOrDefault("copy", "NONE")),
                    Integer.parseInt(words.getOrDefault("percent", "-1")),
                    words.getOrDefault("rule", ""),
                    End.valueOf(words.getOrDefault("end", "RUNS")),
                    words.getOrDefault("why", ""),
                    CommitState.parse(words),
                    ProtectionState.parse(words),
                    UseText.parse(words.get("use")));
        } catch (RuntimeException unknown) {
            return null;
        }
    }

    public boolean is(ModuleState wanted) {
        return state.state() == wanted;
    }

    public boolean isReady() {
        return state.isReady();
    }
}
