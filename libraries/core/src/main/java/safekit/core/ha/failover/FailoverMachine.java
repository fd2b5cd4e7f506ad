package safekit.core.ha.failover;

import java.util.Comparator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.base.Check;

/**
 * Decides which failover rule of a module acts, and when. Among all rules that are true the
 * strongest action wins, see {@link RuleAction}; of equal actions the first in the file. A running
 * module acts only after the same rule has won at every evaluation for {@code handle_time}.
 *
 * <p>Example with the defaults, an evaluation every 5 s and {@code handle_time} 15 s, and the rule
 * {@code t_web: if (tcp.web == down) then restart();}
 *
 * <pre>
 *  0 s  tcp.web is down: t_web is the candidate
 *  5 s  still down
 * 10 s  still down
 * 15 s  still down: Action restart from failover rule t_web
 * </pre>
 *
 * <p>If tcp.web is up at 10 s, or a rule with a stronger action is true then, the 15 s start over.
 * A module that starts does not wait so long: a wait rule that is true holds it in WAIT NotReady at
 * once, and when no wait rule is true any longer it continues at once.
 *
 * <p>Times are milliseconds of a monotonic clock.
 */
public final class FailoverMachine {
    private static final Verdict NOTHING = new Verdict.Nothing();

    /** Sorts rules with the strongest action first; equal ones stay in the order of the file. */
    private static final Comparator<Rule> PRIORITY = Comparator.comparing(Rule::action);

    private final RuleSet rules;
    private final long periodMillis;
    private final long handleMillis;

    /** What the machine remembers between two evaluations. */
    public sealed interface State {
        /** The state before the first evaluation, which is due at once. */
        State INITIAL = new Idle(Long.MIN_VALUE);

        /**
         * When the next evaluation is due. An earlier call of {@link #step} decides only what has
         * no delay.
         */
        long nextMillis();
    }

    /** No rule was true at the last evaluation. */
    public record Idle(long nextMillis) implements State {}

    /** This rule won at the last evaluation, and at all others since {@code sinceMillis}. */
    public record Pending(long nextMillis, RuleAction action, String label, long sinceMillis)
            implements State {
        boolean isFor(Rule rule) {
            return action == rule.action() && label.equals(rule.label());
        }
    }

    /** The memory after an evaluation, and what the machine wants. */
    public record Step(State state, Verdict verdict) {}

    /** A machine for these rules. {@code handle_time} must be a multiple of {@code period}. */
    public FailoverMachine(RuleSet rules) {
        this.rules = rules;
        this.periodMillis = rules.period().toMillis();
        this.handleMillis = rules.handleTime().toMillis();
        Check.that(periodMillis > 0, "failover period is positive");
        Check.that(handleMillis % periodMillis == 0, "handle_time is a multiple of period");
    }

    /**
     * Evaluates the rules. Call it when {@link State#nextMillis} is reached, and also whenever a
     * resource or the situation changes, because a module that starts waits and goes on without
     * delay.
     *
     * @param checkersOn false after {@code safekit checker off}
     */
    public Step step(
            State state,
            long nowMillis,
            Situation situation,
            boolean checkersOn,
            Resources resources) {
        return switch (situation) {
            case IDLE -> after(nowMillis, NOTHING);
            case STARTING -> after(nowMillis, starting(checkersOn, resources));
            case BLOCKED -> blocked(state, nowMillis, checkersOn, resources);
            case RUNNING -> delayed(state, nowMillis, trueRules(checkersOn, resources), resources);
        };
    }

    private Verdict starting(boolean checkersOn, Resources resources) {
        var waiting = strongest(trueRules(checkersOn, resources).filter(FailoverMachine::waits));
        if (waiting != null) {
            return act(waiting, 0, resources);
        }
        if (!checkersOn) {
            // No checker runs that could give a resource its first value: do not wait for one.
            return NOTHING;
        }
        return enabledRules(checkersOn)
                .filter(FailoverMachine::waits)
                .map(rule -> new Verdict.Hold(rule.label(), rules.awaited(rule, resources)))
                .filter(hold -> !hold.awaited().isEmpty())
                .<Verdict>map(hold -> hold)
                .findFirst()
                .orElse(NOTHING);
    }

    private Step blocked(State state, long nowMillis, boolean checkersOn, Resources resources) {
        if (trueRules(checkersOn, resources).noneMatch(FailoverMachine::waits)) {
            return after(
                    nowMillis,
                    new Verdict.Act(
                            RuleAction.wakeup, Verdict.WAKEUP_LABEL, "no wait rule is true"));
        }
        var stops =
                trueRules(checkersOn, resources).filter(rule -> rule.action() == RuleAction.stop);
        return delayed(state, nowMillis, stops, resources);
    }

    private Step delayed(State state, long nowMillis, Stream<Rule> trueRules, Resources resources) {
        if (nowMillis < state.nextMillis()) {
            return new Step(state, NOTHING);
        }
        var rule = strongest(trueRules);
        if (rule == null) {
            return after(nowMillis, NOTHING);
        }
        var sinceMillis = stableSince(state, nowMillis, rule);
        var stableMillis = nowMillis - sinceMillis;
        if (stableMillis >= handleMillis) {
            return after(nowMillis, act(rule, stableMillis, resources));
        }
        var pending =
                new Pending(nowMillis + periodMillis, rule.action(), rule.label(), sinceMillis);
        return new Step(pending, NOTHING);
    }

    /**
     * Since when this rule has won without a break. The time starts over when another rule won
     * before, and also when the evaluation comes more than a period late: then this node was paused
     * and cannot know whether the rule was true meanwhile.
     */
    private long stableSince(State state, long nowMillis, Rule rule) {
        return state instanceof Pending pending
                        && pending.isFor(rule)
                        && nowMillis - pending.nextMillis() <= periodMillis
                ? pending.sinceMillis()
                : nowMillis;
    }

    private Step after(long nowMillis, Verdict verdict) {
        return new Step(new Idle(nowMillis + periodMillis), verdict);
    }

    private Stream<Rule> enabledRules(boolean checkersOn) {
        return rules.rules().stream().filter(rule -> rule.enabled(checkersOn));
    }

    private Stream<Rule> trueRules(boolean checkersOn, Resources resources) {
        return enabledRules(checkersOn).filter(rule -> rule.condition().holds(resources));
    }

    private static @Nullable Rule strongest(Stream<Rule> rules) {
        return rules.sorted(PRIORITY).findFirst().orElse(null);
    }

    private static boolean waits(Rule rule) {
        return rule.action() == RuleAction.wait;
    }

    private static Verdict.Act act(Rule rule, long stableMillis, Resources resources) {
        var values =
                rule.condition().patterns().stream()
                        .flatMap(pattern -> values(pattern, resources))
                        .distinct()
                        .collect(Collectors.joining(", "));
        var reason = "%s is true for %d ms: %s".formatted(rule.condition(), stableMillis, values);
        return new Verdict.Act(rule.action(), rule.label(), reason);
    }

    private static Stream<String> values(ResourcePattern pattern, Resources resources) {
        var side = pattern.remote() ? "remote." : "";
        var matching = resources.matching(pattern);
        if (matching.isEmpty()) {
            return Stream.of("no " + pattern);
        }
        return matching.entrySet().stream()
                .map(entry -> side + entry.getKey() + "=" + entry.getValue());
    }
}
