package safekit.node.admin.maintenance;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import safekit.api.CommandFailed;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Problem.Code;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.MaintenanceOperations;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.Member;
import safekit.core.ha.farm.MemberTable;
import safekit.core.ha.maintenance.Announcement;
import safekit.core.ha.maintenance.DrainPlan;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.table.LocalModules;
import safekit.node.problem.ProblemBoard;

/** The commands {@code safekit node drain} and {@code resume} (docs/manual/maintenance.md). */
record DrainHandlers(
        DaemonContext context, ProblemBoard board, LocalModules local, MaintenanceKeeper keeper) {
    private static final Duration MOVE_TIMEOUT = Duration.ofMinutes(15);

    /** What the other nodes report can be some seconds old, so a refusal is not final at once. */
    private static final Duration PLAN_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration POLL = Duration.ofMillis(200);

    void register(Handlers handlers) {
        handlers.addAction(MaintenanceOperations.NODE_DRAIN, this::drain);
        handlers.addAction(MaintenanceOperations.NODE_RESUME, this::resume);
        handlers.guard(
                MaintenanceOperations.NODE_DRAIN, call -> warnOfUnreplicatedData(call, _ -> true));
        handlers.guard(
                ControlOperations.SWAP,
                call -> warnOfUnreplicatedData(call, call.module()::equals));
    }

    private void warnOfUnreplicatedData(Call call, Predicate<String> moves) {
        board.all().stream()
                .filter(each ->
                        each.code().is(ProblemCode.Trait.STAYS_BEHIND) && moves.test(each.module()))
                .forEach(each ->
                        call.warnWithLabel(
                                "%s has data in %s, which is not replicated and stays on this node"
                                        .formatted(each.module(), each.subject().item())));
    }

    private void drain(Call call) throws IOException, CommandFailed {
        DrainPlan plan = acceptedPlan();
        keeper.drain().set(call.author());
        keeper.drain().addStopped(plan.stop());
        boolean _ = keeper.reconcile();
        for (String name : plan.swap()) {
            invoke(ControlOperations.SWAP, name, call);
            call.step("%s: %s is primary now.".formatted(name, awaitSwitchover(name)));
        }
        for (String name : plan.stop()) {
            invoke(ControlOperations.STOP, name, call);
            int seconds = Math.toIntExact(MOVE_TIMEOUT.toSeconds());
            if (!context.states()
                    .await(name, state -> state.state() == ModuleState.STOP, seconds, call)) {
                throw new CommandFailed(Code.TIMEOUT, name + " has not stopped yet")
                        .advise("The reason: %s", "safekit log -m " + name);
            }
            call.step(name + ": stopped on this node.");
        }
        for (String name : plan.stay()) {
            call.step(name + ": keeps running, because a light module cannot move.");
        }
        boolean _ = keeper.reconcile();
        call.step("This node is drained. When the work on it is done: safekit node resume");
    }

    /** A module's refusal does not always name the module, so this adds the command. */
    private void invoke(Operation<Done> operation, String module, Call call)
            throws IOException, CommandFailed {
        try {
            context.handlers().invoke(operation, module, call);
        } catch (CommandFailed e) {
            throw new CommandFailed(
                            e.problem().code(),
                            "safekit %s -m %s failed".formatted(operation.name(), module))
                    .because(e.sentence());
        }
    }

    private DrainPlan acceptedPlan() throws IOException, CommandFailed {
        Deadline deadline = Deadline.after(PLAN_TIMEOUT);
        DrainPlan plan = plan();
        while (!plan.refusals().isEmpty()) {
            if (!Poll.again(deadline, POLL)) {
                throw new CommandFailed(
                                Code.CONFLICT,
                                "this node cannot be drained. "
                                        + String.join("; ", plan.refusals()))
                        .advise("For the next step: %s", "safekit status");
            }
            plan = plan();
        }
        return plan;
    }

    private DrainPlan plan() throws IOException {
        var all = new ArrayList<DrainPlan.Module>();
        for (Member.ConfiguredModule each : local.current()) {
            Condition here = each.condition();
            if (here != null) {
                all.add(
                        new DrainPlan.Module(
                                each.module(), each.mode(), here, peers(each.module())));
            }
        }
        return DrainPlan.of(all);
    }

    private List<DrainPlan.Peer> peers(String module) {
        var peers = new ArrayList<DrainPlan.Peer>();
        for (MemberTable table : context.members().others()) {
            Condition condition = Condition.parse(table.conditions().getOrDefault(module, ""));
            if (condition != null) {
                peers.add(
                        new DrainPlan.Peer(
                                table.confinfo().node(), condition, obstacle(table, module)));
            }
        }
        return peers;
    }

    private static String obstacle(MemberTable table, String module) {
        Announcement announced = Announcement.parse(table.maintenance().getOrDefault(module, ""));
        if (announced.isUnavailable()) {
            return announced.drained() ? "is drained" : "is busy with a maintenance command";
        }
        return DrainPlan.obstacle(table.confinfo().node(), module, table.problems());
    }

    /** Waits until another node runs the application, and returns its name. */
    private String awaitSwitchover(String module) throws IOException, CommandFailed {
        Deadline deadline = Deadline.after(MOVE_TIMEOUT);
        DisplayState here = context.states().of(module);
        while (here.state() != ModuleState.ALONE
                && here.state() != ModuleState.STOP
                && !deadline.hasPassed()) {
            for (DrainPlan.Peer peer : peers(module)) {
                DisplayState there = peer.condition().state();
                boolean moved = here.state() == ModuleState.SECOND && there.state().serves();
                if (moved && here.isReady() && there.isReady()) {
                    return peer.node();
                }
            }
            Poll.pause(POLL);
            here = context.states().of(module);
        }
        throw new CommandFailed(
                        Code.FAILED,
                        "the switchover of %s did not complete (%s here)".formatted(module, here))
                .advise("The reason: %s", "safekit why -m " + module);
    }

    private void resume(Call call) throws IOException, CommandFailed {
        if (!keeper.drain().isSet()) {
            call.step("This node is not drained.");
            return;
        }
        for (String name : keeper.drain().stopped()) {
            if (context.modules().isConfigured(name)
                    && context.states().of(name).state() == ModuleState.STOP) {
                invoke(ControlOperations.START, name, call);
                call.step(name + ": started on this node.");
            }
        }
        keeper.drain().clear();
        boolean _ = keeper.reconcile();
        call.step("This node is back in service. To move a mirror here: safekit swap -m AM");
    }
}
