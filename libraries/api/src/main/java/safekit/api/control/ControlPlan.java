package safekit.api.control;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.Condition.Copy;

/**
 * The order in which a module is started or stopped on all its nodes.
 *
 * @param nodes the reachable nodes that have the module
 * @param unreachable the nodes that may have the module but cannot be asked
 * @param strict whether a failure on one node must end the whole operation
 */
public record ControlPlan(List<String> nodes, List<String> unreachable, boolean strict) {

    /**
     * What is known of a module.
     *
     * @param conditions by node, in the order of the cluster
     * @param unreachable all nodes of the cluster that have not answered
     * @param importing the node that has copied a source and not yet taken over from it
     */
    public record Situation(
            String module,
            Mode mode,
            Map<String, Condition> conditions,
            List<String> unreachable,
            @Nullable String importing) {
        public Situation(
                String module,
                Mode mode,
                Map<String, Condition> conditions,
                List<String> unreachable) {
            this(module, mode, conditions, unreachable, null);
        }

        /** The node whose import the next start cuts over. Null if another one has newer data. */
        public @Nullable String cuttingOver() {
            return importing != null
                            && where(ControlPlan::serves).isEmpty()
                            && where(each -> each.copy() == Copy.GOOD).stream()
                                    .allMatch(importing::equals)
                    ? importing
                    : null;
        }

        public boolean isMirror() {
            return mode == Mode.MIRROR;
        }

        public boolean isReplicated() {
            return isMirror() && !where(each -> each.copy() != Copy.NONE).isEmpty();
        }

        /** Whether no reachable node has ever been primary or had a copy of the data. */
        public boolean isNew() {
            return where(each -> each.copy() != Copy.NEW || serves(each)).isEmpty();
        }

        public Condition of(String node) {
            return Objects.requireNonNull(conditions.get(node));
        }

        /** A module in a transition may be stopping. Then start waits for the end of that. */
        public boolean needsStart(String node) {
            return of(node).is(ModuleState.STOP)
                    || of(node).state().substate() == Substate.Transient;
        }

        /**
         * The primary of a mirror, or else the only node that can become it; null if that is
         * unknown.
         */
        public @Nullable String newest() {
            List<String> primaries = where(ControlPlan::serves);
            List<String> found =
                    primaries.isEmpty() ? where(each -> each.copy() == Copy.GOOD) : primaries;
            return found.size() == 1 ? found.getFirst() : null;
        }

        /** Fails unless the node is reachable and has the module. */
        public void require(String node) throws CommandFailed {
            if (!conditions.containsKey(node)) {
                throw new CommandFailed(
                                Problem.Code.NOT_FOUND,
                                "'%s' is not a reachable node of %s".formatted(node, module))
                        .because(
                                "the module was found on "
                                        + String.join(" and ", conditions.keySet()));
            }
        }

        /** A mirror has two nodes, so once both have answered, the others do not matter. */
        public List<String> missing() {
            return isMirror() && conditions.size() >= 2 ? List.of() : unreachable;
        }

        public List<String> where(Predicate<Condition> test) {
            return conditions.keySet().stream()
                    .filter(node -> test.test(conditions.get(node)))
                    .toList();
        }

        /** The nodes that pass the test come first. */
        private ControlPlan plan(Predicate<Condition> first) {
            var nodes = new ArrayList<>(conditions.keySet());
            if (isMirror()) {
                nodes.sort(Comparator.comparing(node -> !first.test(conditions.get(node))));
            }
            return new ControlPlan(nodes, missing(), isMirror());
        }
    }

    /** The primary of a mirror stops last, so that no node is left to take over from it. */
    public static ControlPlan stop(Situation known) throws CommandFailed {
        List<String> primaries = known.where(each -> each.state().state() == ModuleState.PRIM);
        if (!primaries.isEmpty() && !known.missing().isEmpty()) {
            throw new CommandFailed(
                            Problem.Code.UNREACHABLE, known.module() + " has not been stopped")
                    .because(
                            "%s is unreachable, and the secondary would take over"
                                    .formatted(String.join(", ", known.missing())))
                    .advise(
                            "run %s on the secondary first, or try again when the primary is ALONE",
                            "safekit stop -m " + known.module());
        }
        return known.plan(each -> !serves(each));
    }

    /**
     * The node of a mirror that has the up-to-date data starts first. If both have the same data,
     * the modules themselves choose the previous primary.
     */
    public static ControlPlan start(Situation known) throws CommandFailed {
        if (!known.isReplicated() || !known.where(ControlPlan::serves).isEmpty()) {
            return known.plan(ControlPlan::serves);
        }
        int newest = known.where(each -> each.copy() == Copy.GOOD).size();
        if (newest == 1) {
            return known.plan(each -> each.copy() == Copy.GOOD);
        }
        if (newest == 0
                && known.conditions().size() > 1
                && !known.where(each -> each.copy() == Copy.SAME).isEmpty()) {
            return known.plan(each -> each.copy() == Copy.SAME);
        }
        throw unknownPrimary(known, newest);
    }

    /** The first start of a mirror, or what is left of it. It never overrules newer data. */
    public static ControlPlan startFrom(String source, Situation known) throws CommandFailed {
        known.require(source);
        requireNoImportElsewhere(source, known);
        if (known.cuttingOver() != null) {
            requireCutover(source, known);
        }
        if (known.isNew() && !known.missing().isEmpty()) {
            throw unknownPrimary(known, 0);
        }
        if (!known.isNew() && !source.equals(known.newest()) && known.cuttingOver() == null) {
            throw new CommandFailed(
                            Problem.Code.CONFLICT,
                            "--source is only for the first start, and %s has run before"
                                    .formatted(known.module()))
                    .advise(
                            "%s starts it with the newest data",
                            "safekit module start -m " + known.module());
        }
        var nodes = new ArrayList<>(known.conditions().keySet());
        nodes.sort(Comparator.comparing(node -> !node.equals(source)));
        return new ControlPlan(nodes, known.missing(), true);
    }

    /** Fails if another node has a pending import, whose copy this primary would replace. */
    public static void requireNoImportElsewhere(String primary, Situation known)
            throws CommandFailed {
        String importing = known.cuttingOver();
        if (importing != null && !importing.equals(primary)) {
            throw new CommandFailed(
                            Problem.Code.CONFLICT,
                            "%s cannot be the first primary of %s"
                                    .formatted(primary, known.module()))
                    .because(importing + " has the imported data")
                    .advise("start it with %s", "safekit module start -m " + known.module());
        }
    }

    /**
     * Fails unless the node can become primary after the cutover of its import, which stops the
     * source and overwrites the data.
     */
    public static void requireCutover(String node, Situation known) throws CommandFailed {
        String start = "safekit module start -m " + known.module();
        String refusal = "the cutover of %s cannot begin".formatted(known.module());
        if (!known.missing().isEmpty()) {
            throw new CommandFailed(Problem.Code.UNREACHABLE, refusal)
                    .because(String.join(", ", known.missing()) + " is unreachable")
                    .advise("start that node, then run %s", start);
        }
        for (String other : known.where(each -> serves(each) || each.copy() == Copy.GOOD)) {
            if (!other.equals(node)) {
                throw new CommandFailed(Problem.Code.CONFLICT, refusal)
                        .because(other + " has been primary since the import began")
                        .advise("%s starts the module with the data of that node", start);
            }
        }
    }

    private static CommandFailed unknownPrimary(Situation known, int newest) {
        String module = known.module();
        var refusal =
                new CommandFailed(
                        Problem.Code.CONFLICT,
                        "it is not known which node has the up-to-date data of " + module);
        String[] keep =
                known.conditions().keySet().stream()
                        .map(node -> "safekit keep %s -m %s".formatted(node, module))
                        .toArray(String[]::new);
        String start = "safekit module start -m " + module;
        if (!known.missing().isEmpty()) {
            return refusal.because(String.join(", ", known.missing()) + " is unreachable")
                    .advise(
                            "start that node and try again or, if it will not come back, run %s",
                            keep[0]);
        }
        if (known.isNew()) {
            String[] choices =
                    known.conditions().keySet().stream()
                            .map(node -> start + " --source " + node)
                            .toArray(String[]::new);
            return refusal.because("this is its first start")
                    .advise(
                            "name the node whose data is copied to the other one:"
                                    + "\n    %s".repeat(choices.length),
                            choices);
        }
        if (newest > 1) {
            return refusal.because("both nodes have been primary on their own")
                    .advise(
                            "name the node whose data you want to keep:"
                                    + "\n    %s".repeat(keep.length),
                            keep);
        }
        return refusal.because("no node has complete and current data")
                .advise("%s shows the options", "safekit status");
    }

    private static boolean serves(Condition condition) {
        return condition.state().state().serves();
    }
}
