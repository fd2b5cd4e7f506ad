package safekit.node.admin.control;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.ControlOperations;
import safekit.api.control.KeepFacts;
import safekit.api.control.KeepPlan;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.StaleState;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handler;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.operation.TimedTasks;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.admin.platform.table.LocalModules;
import safekit.node.admin.platform.volume.Volumes;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemFile;
import safekit.node.store.Dates;
import safekit.node.store.LogEntry;

/** Carries out a {@link KeepPlan} on the two nodes of a mirror. */
record KeepHandlers(
        DaemonContext context,
        LocalModules local,
        Records records,
        Handler.Action markOutdated,
        TimedTasks checks) {
    private static final Duration FACTS_TIMEOUT = Duration.ofSeconds(15);

    /** A node without heartbeats is probably off, but a firewall may block only those. */
    private static final Duration FACTS_TIMEOUT_IF_DOWN = Duration.ofSeconds(2);

    /** Shorter than {@link #FACTS_TIMEOUT_IF_DOWN}, or a hanging disk would hide the whole node. */
    private static final Duration CHECK_TIMEOUT = Duration.ofMillis(1500);

    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration REJOIN_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int LOG_LINES = 5000;

    void register(Handlers handlers) {
        handlers.add(ControlOperations.KEEP, this::keep);
        handlers.add(ControlOperations.KEEP_FACTS, this::ownFacts);
        handlers.addAction(ControlOperations.KEEP_YIELD, this::outdateOwnData);
    }

    private void outdateOwnData(Call call) throws IOException, CommandFailed {
        markOutdated.run(call);
        local.conditions().reloadAndPublish();
    }

    private KeepPlan keep(Call call) throws IOException, CommandFailed {
        String module = context.configured(call).name();
        new ModuleCommands(context).requireMirror(module, "keep");
        String kept = call.get(ControlOperations.KEPT);
        String other = otherThan(kept, module);
        KeepPlan plan = KeepPlan.of(module, facts(kept, call), facts(other, call));
        String expected = call.find(ControlOperations.OTHER_STATE);
        if (expected != null && !expected.equals(plan.other().role())) {
            throw new CommandFailed(
                            Code.OUTDATED,
                            "the module %s is %s on %s, not %s"
                                    .formatted(module, plan.other().role(), other, expected))
                    .advise(
                            "nothing was changed; see the current plan with %s",
                            command(kept, module));
        }
        if (call.has(Common.DRY_RUN) || plan.outcome() == KeepPlan.Outcome.UNCHANGED) {
            return plan;
        }
        if (!call.has(ControlOperations.YES)) {
            throw CommandFailed.invalid(
                    "keep can lose data: read its plan with --dry-run, then agree with --yes");
        }
        run(plan, new NodeControl(context, call), call);
        return plan.done();
    }

    private String otherThan(String kept, String module) throws CommandFailed {
        List<String> pair =
                List.of(context.cluster().required().ownNode(), context.settings().peer(module));
        if (!pair.contains(kept)) {
            throw new CommandFailed(
                            Code.NOT_FOUND, "'%s' is not a node of %s".formatted(kept, module))
                    .because("its nodes are " + String.join(" and ", pair));
        }
        return pair.get(1 - pair.indexOf(kept));
    }

    private void run(KeepPlan plan, NodeControl nodes, Call call) throws CommandFailed {
        String other = plan.other().node();
        if (plan.stopsOther()) {
            nodes.stop(other, 0);
        }
        try {
            nodes.keep(plan.kept().node(), plan.kept().replaced());
        } catch (CommandFailed failed) {
            if (plan.stopsOther()) {
                call.warn(
                        "%s has been stopped. To continue with its data instead, run %s"
                                .formatted(other, command(other, plan.module())));
            }
            throw failed;
        }
        if (plan.outdatesOther()) {
            outdate(plan, nodes, call);
        }
        if (plan.startsOther() && plan.comparesAll()) {
            nodes.resyncFully(other);
        } else if (plan.startsOther()) {
            nodes.start(other);
        }
        if (plan.resyncsOther()) {
            awaitResync(other, plan.module(), call);
        } else if (plan.other().copy() != null) {
            call.step(
                    "%1$s resyncs when it starts: safekit -H %1$s start -m %2$s"
                            .formatted(other, plan.module()));
        }
        nodes.awaitServing(plan.kept().node());
    }

    /** Without heartbeats, the other node would still take its data for the newest and start. */
    private void outdate(KeepPlan plan, NodeControl nodes, Call call) throws CommandFailed {
        String other = plan.other().node();
        try {
            nodes.run(other, ControlOperations.KEEP_YIELD.arguments(), "is marked as outdated");
        } catch (CommandFailed failed) {
            call.warn(
                    "%s is primary, but %s may become primary too. Before you start it, repeat %s"
                            .formatted(
                                    plan.kept().node(),
                                    other,
                                    command(plan.kept().node(), plan.module())));
            throw failed;
        }
    }

    /** The application runs by now, so a node that does not follow is only a warning. */
    private void awaitResync(String node, String module, Call call) throws CommandFailed {
        Deadline deadline = Deadline.after(REJOIN_TIMEOUT);
        KeepFacts now;
        try {
            do {
                now = facts(node, call);
            } while (!now.role().equals("SECOND")
                    && !call.isCancelled()
                    && Poll.again(deadline, POLL));
        } catch (CommandFailed unknown) {
            call.warn(unknown.sentence());
            return;
        }
        if (now.role().equals("SECOND")) {
            call.step("%s: %s is the secondary (%s).".formatted(node, module, now.state()));
        } else {
            call.warn(
                    "%s has not begun to resync (%s): safekit status -m %s says why"
                            .formatted(node, now.state(), module));
        }
    }

    /**
     * Gives a module process that is starting or ending the time to report. The failure of another
     * node has no code of its own, so every failure is asked again.
     */
    private KeepFacts facts(String node, Call call) throws CommandFailed {
        Deadline deadline = Deadline.after(REPORT_TIMEOUT);
        while (true) {
            try {
                return askFacts(node, call);
            } catch (CommandFailed failed) {
                if (!Poll.again(deadline, POLL)) {
                    throw failed;
                }
            }
        }
    }

    /** A node that answers with a refusal is not unreachable, and may be active. */
    private KeepFacts askFacts(String node, Call call) throws CommandFailed {
        String module = call.module();
        try {
            return node.equals(context.cluster().required().ownNode())
                    ? ownFacts(call)
                    : context.client()
                            .ask(
                                    node,
                                    ControlOperations.KEEP_FACTS.forModule(module),
                                    context.members().isDown(node)
                                            ? FACTS_TIMEOUT_IF_DOWN
                                            : FACTS_TIMEOUT);
        } catch (IOException lost) {
            return KeepFacts.unreachable(node);
        } catch (CommandFailed failed) {
            if (failed.problem().code() == Code.UNREACHABLE) {
                return KeepFacts.unreachable(node);
            }
            throw new CommandFailed(
                            failed.problem().code(),
                            "the state of %s on %s is not known".formatted(module, node))
                    .because(failed.sentence());
        }
    }

    private KeepFacts ownFacts(Call call) throws IOException, CommandFailed {
        String module = context.configured(call).name();
        Condition condition =
                local.current().stream()
                        .filter(each -> each.module().equals(module))
                        .flatMap(each -> Stream.ofNullable(each.condition()))
                        .findFirst()
                        .orElse(StaleState.UNREPORTED);
        KeepFacts facts =
                KeepFacts.of(
                        context.cluster().required().ownNode(), condition, lastPrimary(module));
        return facts.obstacle() != null ? facts : inspected(facts, call);
    }

    /** Adds why safeadmin would refuse {@code keep here}, whose own guards must change nothing. */
    private KeepFacts inspected(KeepFacts facts, Call call) {
        try {
            String module = call.module();
            Call asKeep = call.nested(ControlOperations.KEEP.forModule(module));
            context.handlers().runGuards(ControlOperations.KEEP_HERE, asKeep);
            return !facts.role().equals(ModuleState.STOP.name())
                    ? facts
                    : checks.start(
                                    "the start conditions of " + module,
                                    CHECK_TIMEOUT,
                                    () -> withStartConditions(facts, module))
                            .await();
        } catch (CommandFailed refused) {
            return facts.withObstacle(refused.sentence());
        } catch (TimeoutException late) {
            return facts.withObstacle("its disk does not answer");
        } catch (IOException unreadable) {
            return facts.withObstacle(
                    "its start conditions cannot be checked: " + unreadable.getMessage());
        }
    }

    /**
     * A volume that is only not mounted does not count as replaced, and an empty one is not kept.
     */
    private KeepFacts withStartConditions(KeepFacts facts, String module)
            throws IOException, CommandFailed {
        ModuleHome home = context.modules().home(module);
        Volumes volumes = Volumes.inspect(home, context.modules().requiredConfig(module));
        boolean hasNewVolume = volumes.areReplaced();
        boolean isRepaired =
                Files.exists(home.opened()) && !ProblemFile.damage(home).read().isEmpty();
        var keep =
                new ModuleCommand(
                        Command.keep, hasNewVolume && volumes.haveOtherData(), "", false, "");
        String unmet = context.supervisor().startObstacle(module, keep);
        return (hasNewVolume || isRepaired ? facts.asReplaced() : facts)
                .withObstacle(unmet.isEmpty() ? null : unmet);
    }

    private @Nullable Instant lastPrimary(String module) {
        for (LogEntry entry : records.log(module, LOG_LINES, false).reversed()) {
            if (entry.line().key() == Message.LOCAL_STATE.key()
                    && entry.state().matches("(PRIM|ALONE) .*")) {
                return Dates.instant(entry.dateMicros());
            }
        }
        return null;
    }

    private static String command(String node, String module) {
        return "safekit keep %s -m %s".formatted(node, module);
    }
}
