package safekit.node.admin.command;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import safekit.api.CommandFailed;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.farm.MemberTable;
import safekit.core.maintenance.Announcement;
import safekit.core.maintenance.DrainPlan;
import safekit.core.status.Condition;
import safekit.core.status.Member;
import safekit.core.status.ReportedProblem;
import safekit.node.admin.install.Modules;
import safekit.node.admin.maintenance.MaintenanceKeeper;
import safekit.node.admin.supervision.ModuleStates;
import safekit.node.admin.table.LocalModules;
import safekit.node.cluster.ClusterMembers;
import safekit.node.local.Answer;

/** The commands {@code safekit node drain} and {@code resume} (docs/manual/maintenance.md). */
public record DrainVerbs(
        Modules modules,
        ModuleStates states,
        MaintenanceKeeper keeper,
        ClusterMembers members,
        LocalModules local) {
    private static final Duration MOVE_TIMEOUT = Duration.ofMinutes(15);

    /** What the other nodes report can be some seconds old, so a refusal is not final at once. */
    private static final Duration PLAN_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration POLL = Duration.ofMillis(200);

    public void register(Commands commands) {
        commands.modify("node drain", (call, answer) -> drain(commands, call, answer));
        commands.modify("node resume", (call, answer) -> resume(commands, call, answer));
    }

    private void drain(Commands commands, Invocation call, Answer answer)
            throws IOException, CommandFailed {
        DrainPlan plan = acceptedPlan();
        keeper.drain().set(call.author());
        keeper.drain().addStopped(plan.stop());
        boolean _ = keeper.reconcile();
        for (String name : plan.swap()) {
            commands.run("swap", name, call, answer);
            answer.line("%s: %s is primary now.".formatted(name, awaitSwitchover(name)));
        }
        for (String name : plan.stop()) {
            commands.run("stop", name, call, answer);
            int seconds = Math.toIntExact(MOVE_TIMEOUT.toSeconds());
            if (!states.await(name, state -> state.state() == ModuleState.STOP, seconds, answer)) {
                throw new CommandFailed(
                        "%1$s has not stopped yet. The reason: safekit log -m %1$s"
                                .formatted(name));
            }
            answer.line(name + ": stopped on this node.");
        }
        for (String name : plan.stay()) {
            answer.line(name + ": keeps running, because a light module cannot move.");
        }
        boolean _ = keeper.reconcile();
        answer.line("This node is drained. When the work on it is done: safekit node resume");
    }

    private DrainPlan acceptedPlan() throws IOException, CommandFailed {
        long deadline = System.nanoTime() + PLAN_TIMEOUT.toNanos();
        DrainPlan plan = plan();
        while (!plan.refusals().isEmpty()) {
            if (System.nanoTime() - deadline > 0) {
                throw new CommandFailed(
                        "this node cannot be drained. %s. For the next step: safekit status"
                                .formatted(String.join("; ", plan.refusals())));
            }
            LockSupport.parkNanos(POLL.toNanos());
            plan = plan();
        }
        return plan;
    }

    private DrainPlan plan() throws IOException {
        var all = new ArrayList<DrainPlan.Module>();
        for (Member.ConfiguredModule each : local.now()) {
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
        for (MemberTable table : members.others()) {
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
        boolean impaired =
                table.problems().stream()
                        .filter(each -> each.matter().module().equals(module))
                        .anyMatch(each -> each.impact() != ReportedProblem.Impact.NONE);
        return impaired ? "reports a problem" : "";
    }

    /** Waits until another node runs the application, and returns its name. */
    private String awaitSwitchover(String module) throws IOException, CommandFailed {
        long deadline = System.nanoTime() + MOVE_TIMEOUT.toNanos();
        DisplayState here = states.of(module);
        while (here.state() != ModuleState.ALONE
                && here.state() != ModuleState.STOP
                && System.nanoTime() - deadline < 0) {
            for (DrainPlan.Peer peer : peers(module)) {
                DisplayState there = peer.condition().state();
                boolean moved = here.state() == ModuleState.SECOND && there.state().serves();
                if (moved && here.isReady() && there.isReady()) {
                    return peer.node();
                }
            }
            LockSupport.parkNanos(POLL.toNanos());
            here = states.of(module);
        }
        throw new CommandFailed(
                "the switchover of %1$s did not complete (%2$s here). The reason: safekit why -m %1$s"
                        .formatted(module, here));
    }

    private void resume(Commands commands, Invocation call, Answer answer)
            throws IOException, CommandFailed {
        if (!keeper.drain().isSet()) {
            answer.line("This node is not drained.");
            return;
        }
        for (String name : keeper.drain().stopped()) {
            if (modules.isConfigured(name) && states.of(name).state() == ModuleState.STOP) {
                commands.run("start", name, call, answer);
                answer.line(name + ": started on this node.");
            }
        }
        keeper.drain().clear();
        boolean _ = keeper.reconcile();
        answer.line("This node is back in service. To move a mirror here: safekit swap -m AM");
    }
}
