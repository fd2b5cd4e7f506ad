package safekit.node.admin.replica;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.ChangeOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.ha.site.Step;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.supervision.ExclusiveWork;
import safekit.node.problem.ProblemBoard;

/** Runs the promotions or failbacks of one or several modules, on their replica. */
record Moves(Site site, ProblemBoard board) {
    /** The move of one module, which has changed nothing yet. */
    interface Planned {
        /** What the administrator agrees to. */
        String description();

        /** Whether the application may be down already, so that it should not wait for others. */
        boolean isUrgent();

        MoveRun begin() throws IOException, CommandFailed;

        void reportSuccess() throws IOException, CommandFailed;

        /** Says where the application is after a failure, and what to do. */
        void reportFailure() throws IOException;
    }

    interface Planner {
        Planned plan(ReplicaPlan plan, Call call) throws IOException, CommandFailed;
    }

    /**
     * @param calls the command for each module, in the order in which they start
     */
    void run(SequencedMap<ReplicaPlan, Call> calls, Planner planner, Call call)
            throws IOException, CommandFailed {
        locked(
                List.copyOf(calls.keySet()),
                () -> {
                    var moves = new LinkedHashMap<String, Planned>();
                    for (var each : calls.entrySet()) {
                        moves.put(
                                each.getKey().module(),
                                planner.plan(each.getKey(), each.getValue()));
                    }
                    if (call.has(Common.DRY_RUN)) {
                        call.step(describe(moves));
                        return;
                    }
                    CommandFailed.require(
                            call.has(ChangeOperations.YES),
                            "this moves the application: read the plan with --dry-run, then agree with --yes");
                    calls.keySet()
                            .forEach(
                                    plan ->
                                            board.raise(
                                                    key(plan),
                                                    plan.problem(ProblemCode.REPLICA_MOVING)));
                    try {
                        carryOut(moves, call);
                    } finally {
                        calls.keySet().forEach(plan -> board.clear(key(plan)));
                    }
                });
    }

    private static String key(ReplicaPlan plan) {
        return "the move of " + plan.module();
    }

    private void locked(List<ReplicaPlan> plans, ExclusiveWork work)
            throws IOException, CommandFailed {
        if (plans.isEmpty()) {
            work.run();
        } else {
            site.keeper()
                    .exclusively(
                            plans.getFirst().module(),
                            () -> locked(plans.subList(1, plans.size()), work));
        }
    }

    private static String describe(SequencedMap<String, Planned> moves) {
        if (moves.size() == 1) {
            return moves.firstEntry().getValue().description();
        }
        var lines = new ArrayList<String>();
        if (moves.values().stream()
                .allMatch(each -> each.description().startsWith(ReplicaOperations.LOSSLESS_PLAN))) {
            lines.add(ReplicaOperations.LOSSLESS_PLAN);
        }
        lines.add(
                "The modules are started in this order: %s."
                        .formatted(String.join(", ", moves.keySet())));
        moves.forEach(
                (module, each) ->
                        lines.add(
                                "\n"
                                        + module
                                        + ":\n"
                                        + each.description().indent(2).stripTrailing()));
        return String.join("\n", lines);
    }

    /**
     * A failure leaves the modules that have not moved yet where they are, unless they are urgent.
     */
    private static void carryOut(SequencedMap<String, Planned> moves, Call call)
            throws IOException, CommandFailed {
        var runs = new HashMap<String, MoveRun>();
        var failures = new LinkedHashMap<String, CommandFailed>();
        var skipped = new ArrayList<String>();
        for (Step.Action milestone : List.of(Step.Action.PREPARED, Step.Action.HANDED_OVER)) {
            for (var each :
                    (milestone == Step.Action.PREPARED ? moves : moves.reversed()).entrySet()) {
                String module = each.getKey();
                if (failures.containsKey(module) || skipped.contains(module)) {
                    continue;
                }
                if (!failures.isEmpty() && !each.getValue().isUrgent()) {
                    skipped.add(module);
                    Optional.ofNullable(runs.remove(module)).ifPresent(MoveRun::abort);
                    continue;
                }
                attempt(
                        module,
                        failures,
                        () -> {
                            if (!runs.containsKey(module)) {
                                runs.put(module, each.getValue().begin());
                            }
                            Objects.requireNonNull(runs.get(module)).until(milestone);
                        });
            }
        }
        for (var each : moves.entrySet()) {
            if (!failures.containsKey(each.getKey()) && !skipped.contains(each.getKey())) {
                attempt(
                        each.getKey(),
                        failures,
                        () -> {
                            Objects.requireNonNull(runs.get(each.getKey())).complete();
                            each.getValue().reportSuccess();
                        });
            }
        }
        for (String module : failures.keySet()) {
            Objects.requireNonNull(moves.get(module)).reportFailure();
        }
        if (!skipped.isEmpty()) {
            call.warn(
                    "Not moved, because another module has failed: " + String.join(", ", skipped));
        }
        if (!failures.isEmpty()) {
            CommandFailed last = failures.pollLastEntry().getValue();
            failures.values().forEach(each -> call.warn("Error: " + each.sentence()));
            throw last;
        }
    }

    private static void attempt(
            String module, Map<String, CommandFailed> failures, ExclusiveWork work) {
        try {
            work.run();
        } catch (CommandFailed failed) {
            failures.put(module, failed);
        } catch (IOException e) {
            failures.put(
                    module, new CommandFailed(Code.FAILED, module + ": " + Failures.reason(e)));
        }
    }
}
