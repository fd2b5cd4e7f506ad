package safekit.core.ha.failover;

import java.util.List;

/**
 * Evaluates the failover rules of a module whenever its resources or its state change, and tells
 * the state machine what the rules want. The state machine decides the rules of replication itself.
 * Not thread-safe.
 */
public final class RuleEvaluator {
    private final Wanted listener;
    private RuleSet rules;
    private FailoverMachine machine;
    private FailoverMachine.State state = FailoverMachine.State.INITIAL;
    private String waiting = "";
    private String awaited = "";
    private boolean forced;

    /** What the rules can tell the state machine. */
    public interface Wanted {
        /**
         * The next call of this interface is a consequence of this rule.
         *
         * @param resources the resources of this node that the rule looks at
         */
        void because(Verdict.Act rule, List<String> resources);

        /**
         * This rule holds the start in WAIT NotReady; an empty label means that no rule holds it
         * any longer.
         */
        void waitRule(String label);

        /**
         * The start waits for the first value of these resources; an empty text means that it waits
         * for none.
         */
        void untested(String awaited);

        /** A rule that sets {@code rfs.uptodate} has become true, or is no longer true. */
        default void forceUptodate(boolean holds) {}

        /** The running module must execute this action. */
        void act(RuleAction action, String label);
    }

    /** The rules of a module that starts. */
    public RuleEvaluator(RuleSet rules, Wanted listener) {
        this.rules = rules;
        this.listener = listener;
        machine = machine(rules);
    }

    private static FailoverMachine machine(RuleSet rules) {
        return new FailoverMachine(rules.without(DefaultRules.SPLIT_BRAIN));
    }

    /**
     * Replaces the rules. If a rule was true for a while and is also among the new ones, its time
     * continues.
     */
    public void reconfigure(RuleSet others) {
        rules = others;
        machine = machine(others);
    }

    /**
     * Evaluates the rules and tells what has changed.
     *
     * @param nowMillis the time of a monotonic clock
     * @param starting whether a rule may hold the module in WAIT
     * @param ready whether the module runs and is Ready
     * @param checkersOn false after {@code safekit checker off}
     */
    public void evaluate(
            long nowMillis,
            boolean starting,
            boolean ready,
            Resources resources,
            boolean checkersOn) {
        Situation situation = situation(starting, ready);
        FailoverMachine.Step step =
                machine.step(state, nowMillis, situation, checkersOn, resources);
        state = step.state();
        Verdict verdict = step.verdict();
        if (verdict instanceof Verdict.Act act) {
            reportCause(act, resources);
            if (act.action() == RuleAction.wakeup) {
                // Report untested resources first, so that they hold the start once the rule
                // releases it.
                verdict =
                        machine.step(state, nowMillis, Situation.STARTING, checkersOn, resources)
                                .verdict();
                reportAwaited(verdict);
            }
            apply(situation, act);
        }
        // After apply has reported the wait rule; otherwise nothing would hold the start in
        // between.
        reportAwaited(verdict);
        boolean forces =
                rules.assignments().stream().anyMatch(each -> each.condition().holds(resources));
        if (forces != forced) {
            forced = forces;
            listener.forceUptodate(forces);
        }
    }

    private void reportAwaited(Verdict verdict) {
        String awaits = verdict instanceof Verdict.Hold hold ? hold.awaitedNames() : "";
        if (!awaits.equals(awaited)) {
            awaited = awaits;
            listener.untested(awaits);
        }
    }

    /**
     * Names the resources of this node that the rule looks at: the latest change of one of them
     * explains what happens now.
     */
    private void reportCause(Verdict.Act act, Resources resources) {
        boolean wakes = act.action() == RuleAction.wakeup;
        List<String> names =
                rules.rules().stream()
                        .filter(rule ->
                                wakes
                                        ? rule.action() == RuleAction.wait
                                        : rule.label().equals(act.label()))
                        .flatMap(rule -> rule.condition().patterns().stream())
                        .filter(pattern -> !pattern.remote())
                        .flatMap(pattern -> resources.matching(pattern).keySet().stream())
                        .toList();
        listener.because(act, names);
    }

    private void apply(Situation situation, Verdict.Act act) {
        boolean wakes = act.action() == RuleAction.wakeup;
        boolean holds = situation == Situation.STARTING && act.action() == RuleAction.wait;
        if (wakes || holds) {
            waiting = wakes ? "" : act.label();
            listener.waitRule(waiting);
        } else {
            listener.act(act.action(), act.label());
        }
    }

    private Situation situation(boolean starting, boolean ready) {
        if (starting) {
            return waiting.isEmpty() ? Situation.STARTING : Situation.BLOCKED;
        }
        return ready ? Situation.RUNNING : Situation.IDLE;
    }
}
