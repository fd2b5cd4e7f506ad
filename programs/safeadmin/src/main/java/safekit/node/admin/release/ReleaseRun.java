package safekit.node.admin.release;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.ReleaseOperations;
import safekit.api.release.ReleaseFacts;
import safekit.api.release.ReleasePlan;
import safekit.core.base.ModuleState;
import safekit.core.ha.generation.GenerationSlots;
import safekit.core.ha.generation.ReplicaFacts;
import safekit.core.ha.release.ReleaseChoice;
import safekit.core.ha.release.ReleaseChoice.Accepted;
import safekit.core.ha.release.ReleaseNode;
import safekit.core.ha.release.ReleaseRules;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.release.ReleaseFeature.Task;

/**
 * Coordinates one release. The target comes last in each step: its stop causes no failover, it
 * starts the application only when the others are blocked, and it stores the choice until nothing
 * else is left to do.
 */
final class ReleaseRun {
    private static final Duration POLL = Duration.ofMillis(500);

    /** A pair that is ready in its former roles after this time has given the switchover up. */
    private static final Duration SWITCHOVER_BEGINS = Duration.ofSeconds(15);

    private final DaemonContext context;
    private final Call call;
    private final String module;
    private final ReleaseNodes nodes;
    private final Set<String> reported = new TreeSet<>();

    ReleaseRun(DaemonContext context, Call call) throws CommandFailed {
        this.context = context;
        this.call = call;
        module = Modules.valid(call.module());
        nodes = new ReleaseNodes(context, module, call);
    }

    ReleasePlan run() throws IOException, CommandFailed {
        ReleaseRules rules = survey();
        Accepted choice = choose(rules, wanted());
        List<String> order =
                names(rules).stream()
                        .sorted(Comparator.comparing(node -> node.equals(choice.target())))
                        .toList();
        if (rules.begun() == null) {
            nodes.shareRecord(order);
        }
        var steps = new ArrayList<ReleasePlan.NodeSteps>();
        for (String node : order) {
            steps.add(
                    new ReleasePlan.NodeSteps(
                            node, nodes.run(node, Task.PLAN, Json.write(choice)).lines().toList()));
        }
        boolean executes = !call.has(Common.DRY_RUN);
        if (executes) {
            if (!call.has(ReleaseOperations.YES)) {
                throw CommandFailed.invalid(
                        "module release needs --yes, or --dry-run for its plan");
            }
            stop(rules, choice, order);
            releaseApplication(choice, order);
        }
        var warnings = new ArrayList<>(choice.risks());
        if (!rules.unreachable().isEmpty()
                && choice.target() != null
                && order.contains(choice.target())) {
            warnings.add(
                    "if it returns, run there at once: safekit module release -m %s --to %s --force"
                            .formatted(module, choice.target()));
        }
        return new ReleasePlan(
                module, choice.target(), choice.switchover(), steps, warnings, executes);
    }

    private @Nullable String wanted() throws CommandFailed {
        String wanted = call.find(ReleaseOperations.TARGET);
        List<String> all = context.cluster().required().config().nodes();
        if (wanted != null && !all.contains(wanted)) {
            throw new CommandFailed(
                    Code.NOT_FOUND,
                    "the cluster has no node '%s', only %s"
                            .formatted(wanted, String.join(", ", all)));
        }
        return wanted;
    }

    private static List<String> names(ReleaseRules rules) {
        return rules.nodes().stream().map(ReleaseNode::name).toList();
    }

    private void stop(ReleaseRules planned, Accepted choice, List<String> order)
            throws IOException, CommandFailed {
        try {
            if (choice.switchover()) {
                switchOver(order.getFirst(), order.getLast());
            }
            for (String node : order) {
                nodes.run(node, Task.STOP, "");
                call.step("%s: %s has stopped".formatted(node, module));
            }
            // Only now is it final which copy is the newest.
            ReleaseRules stopped = survey();
            if (!names(stopped).equals(names(planned))
                    || choose(stopped, choice.target()).others() != choice.others()) {
                throw new CommandFailed(Code.CONFLICT, "its nodes have changed meanwhile");
            }
        } catch (CommandFailed failed) {
            throw new CommandFailed(
                            failed.problem().code(),
                            "the release of %s has not begun".formatted(module))
                    .because(failed.sentence())
                    .advise(
                            "\nIf the module has stopped, start it with %s",
                            "safekit module start -m " + module);
        }
    }

    private void switchOver(String primary, String target) throws CommandFailed {
        nodes.switchOver(primary);
        Deadline begun = Deadline.after(SWITCHOVER_BEGINS);
        Poll.until(
                Deadline.UNLIMITED,
                POLL,
                () -> {
                    ReleaseFacts next = nodes.facts(target);
                    if (isPrimary(next)) {
                        return true;
                    }
                    if (next.state() == ModuleState.STOP
                            || (begun.hasPassed() && isPrimary(nodes.facts(primary)))) {
                        throw new CommandFailed(
                                        Code.FAILED,
                                        "the switchover to %s has failed".formatted(target))
                                .advise("%s shows why", "safekit status");
                    }
                    return false;
                });
        call.step("%s is now the primary".formatted(target));
    }

    private static boolean isPrimary(ReleaseFacts facts) {
        return facts.ready() && facts.state() != null && facts.state().serves();
    }

    private void releaseApplication(Accepted choice, List<String> order) throws CommandFailed {
        try {
            for (Task task : List.of(Task.COMMIT, Task.APPLY, Task.UNINSTALL)) {
                for (String node : order) {
                    nodes.run(node, task, Json.write(choice))
                            .lines()
                            .forEach(line -> call.step(node + ": " + line));
                }
            }
        } catch (CommandFailed failed) {
            String again =
                    "safekit module release -m "
                            + module
                            + (call.has(ReleaseOperations.KEEP_SETTINGS) ? " --keep-settings" : "")
                            + (call.has(ReleaseOperations.FORCE) ? " --force" : "");
            throw new CommandFailed(
                            failed.problem().code(),
                            "the release of %s is incomplete".formatted(module))
                    .because(failed.sentence())
                    .advise(
                            "\nFix the cause, and continue with %s\nFor other ways out, see removing.md in the manual.",
                            again);
        }
    }

    private Accepted choose(ReleaseRules rules, @Nullable String wanted) throws CommandFailed {
        return switch (rules.choose(wanted, call.has(ReleaseOperations.FORCE))) {
            case Accepted accepted -> accepted;
            case ReleaseChoice.Refused(String cause, String advice) ->
                    throw new CommandFailed(
                                    Code.CONFLICT,
                                    "the module %s cannot be released".formatted(module))
                            .because(cause)
                            .advise(advice);
        };
    }

    private ReleaseRules survey() throws IOException, CommandFailed {
        var found = new ArrayList<ReleaseNode>();
        var failures = new TreeMap<String, CommandFailed>();
        var members = new TreeSet<String>();
        boolean mirror = false;
        Accepted begun = null;
        for (String node : context.cluster().required().config().nodes()) {
            try {
                ReleaseFacts facts = nodes.facts(node);
                ModuleState state = facts.state();
                if (state != null) {
                    found.add(
                            new ReleaseNode(
                                    node,
                                    state,
                                    replica(node, found.size(), state, facts),
                                    facts.defect()));
                    members.addAll(facts.nodes());
                    mirror |= facts.mirror();
                    begun = facts.begun() != null ? facts.begun() : begun;
                }
            } catch (CommandFailed failed) {
                failures.put(node, failed);
            }
        }
        String own = context.cluster().required().ownNode();
        failures.keySet()
                .removeIf(node -> !found.isEmpty() && !members.contains(node) && !node.equals(own));
        for (var each : failures.entrySet()) {
            if (each.getKey().equals(own) || each.getValue().problem().code() != Code.FAILED) {
                throw each.getValue();
            }
            if (reported.add(each.getKey())) {
                call.warn("Note: " + each.getValue().sentence());
            }
        }
        if (found.isEmpty()) {
            throw new CommandFailed(
                            Code.NOT_FOUND,
                            "the module %s is not configured on any reachable node"
                                    .formatted(module))
                    .advise("%s lists the modules", "safekit cluster state");
        }
        return new ReleaseRules(module, mirror, found, List.copyOf(failures.keySet()), begun);
    }

    private static @Nullable ReplicaFacts replica(
            String node, int index, ModuleState state, ReleaseFacts facts) throws IOException {
        if (facts.generation() == null) {
            return null;
        }
        byte[] slot = Base64.getDecoder().decode(facts.generation());
        return switch (GenerationSlots.choose(slot, new byte[GenerationSlots.SLOT])) {
            case GenerationSlots.Newest read ->
                    new ReplicaFacts(
                            read.generation(),
                            state.serves(),
                            facts.bootHolds(),
                            true,
                            index,
                            node);
            case GenerationSlots.Unusable(String why) ->
                    throw new IOException(
                            "the generation record of %s cannot be read: %s".formatted(node, why));
        };
    }
}
