package safekit.node.admin.replica;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
        locked(List.copyOf(calls.keySet()), () -> runLocked(calls, planner, call));
    }

    private void runLocked(SequencedMap<ReplicaPlan, Call> calls, Planner planner, Call call)
            throws IOException, CommandFailed {
        var urgent = new LinkedHashMap<String, Planned>();
        var planned = new LinkedHashMap<String, Planned>();
        var failures = new LinkedHashMap<String, CommandFailed>();
        for (var each : calls.entrySet()) {
            String module = each.getKey().module();
            attempt(
                    module,
                    failures,
                    () -> {
                        Planned move = planner.plan(each.getKey(), each.getValue());
                        (move.isUrgent() ? urgent : planned).put(module, move);
                    });
        }
        if (!failures.isEmpty()) {
            skip(planned.keySet(), call);
            planned.clear();
        }
        if (urgent.isEmpty() && planned.isEmpty()) {
            fail(failures, call);
        }
        if (call.has(Common.DRY_RUN)) {
            var all = new LinkedHashMap<>(urgent);
            all.putAll(planned);
            call.step(
                    calls.size() == 1
                            ? all.firstEntry().getValue().description()
                            : describe(all, failures));
            return;
        }
        CommandFailed.require(
                call.has(ChangeOperations.YES),
                "this moves the application: read the plan with --dry-run, then agree with --yes");
        calls.keySet()
                .forEach(plan -> board.raise(key(plan), plan.problem(ProblemCode.REPLICA_MOVING)));
        try {
            for (var each : urgent.entrySet()) {
                carryOut(
                        new LinkedHashMap<>(Map.of(each.getKey(), each.getValue())),
                        failures,
                        call);
            }
            carryOut(planned, failures, call);
        } finally {
            calls.keySet().forEach(plan -> board.clear(key(plan)));
        }
        fail(failures, call);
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

    private static String describe(
            SequencedMap<String, Planned> moves, Map<String, CommandFailed> failures) {
        var lines = new ArrayList<String>();
        if (moves.values().stream()
                .allMatch(each -> each.description().startsWith(ReplicaOperations.LOSSLESS_PLAN))) {
            lines.add(ReplicaOperations.LOSSLESS_PLAN);
        }
        lines.add(
                "The modules are started in this order: %s."
                        .formatted(String.join(", ", moves.keySet())));
        moves.forEach((module, each) ->
                lines.add("\n" + module + ":\n" + each.description().indent(2).stripTrailing()));
        failures.forEach((module, each) ->
                lines.add("\n%s is left out: %s".formatted(module, each.sentence())));
        return String.join("\n", lines);
    }

    /**
     * All are stopped before the first one starts. After a failure, no further one leaves its site.
     */
    private static void carryOut(
            SequencedMap<String, Planned> moves, Map<String, CommandFailed> failures, Call call)
            throws IOException {
        var runs = new LinkedHashMap<String, MoveRun>();
        var moved = new LinkedHashMap<String, MoveRun>();
        boolean proceeds = true;
        for (var each : moves.entrySet()) {
            proceeds =
                    proceeds
                            && attempt(
                                    each.getKey(),
                                    failures,
                                    () -> {
                                        MoveRun run = each.getValue().begin();
                                        run.until(Step.Action.PREPARED);
                                        runs.put(each.getKey(), run);
                                    });
        }
        for (var each : runs.reversed().entrySet()) {
            proceeds =
                    proceeds
                            && attempt(
                                    each.getKey(),
                                    failures,
                                    () -> each.getValue().until(Step.Action.HANDED_OVER));
            if (proceeds) {
                moved.putFirst(each.getKey(), each.getValue());
            } else {
                each.getValue().abort();
            }
        }
        var skipped = new ArrayList<String>();
        for (var each : moves.entrySet()) {
            MoveRun run = moved.get(each.getKey());
            if (run != null && attempt(each.getKey(), failures, run::complete)) {
                attempt(each.getKey(), failures, each.getValue()::reportSuccess);
            } else if (failures.containsKey(each.getKey())) {
                each.getValue().reportFailure();
            } else {
                skipped.add(each.getKey());
            }
        }
        skip(skipped, call);
    }

    private static void skip(Collection<String> modules, Call call) {
        if (!modules.isEmpty()) {
            call.warn(
                    "Not moved, because another module has failed: " + String.join(", ", modules));
        }
    }

    private static void fail(SequencedMap<String, CommandFailed> failures, Call call)
            throws CommandFailed {
        if (!failures.isEmpty()) {
            CommandFailed last = failures.pollLastEntry().getValue();
            failures.values().forEach(each -> call.warn("Error: " + each.sentence()));
            throw last;
        }
    }

    /** Returns whether the work has succeeded. */
    private static boolean attempt(
            String module, Map<String, CommandFailed> failures, ExclusiveWork work) {
        try {
            work.run();
            return true;
        } catch (CommandFailed failed) {
            failures.put(module, failed);
        } catch (IOException e) {
            failures.put(
                    module, new CommandFailed(Code.FAILED, module + ": " + Failures.reason(e)));
        }
        return false;
    }
}
