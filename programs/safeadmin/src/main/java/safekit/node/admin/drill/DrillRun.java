package safekit.node.admin.drill;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.DrillOperations;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.drill.Drill;
import safekit.core.ha.drill.DrillPlan;
import safekit.core.ha.drill.DrillRecord;
import safekit.core.ha.drill.DrillRecovery;
import safekit.core.ha.drill.DrillRecovery.Move;
import safekit.core.ha.drill.DrillStep;
import safekit.core.ha.drill.DrillView;
import safekit.core.ha.drill.OutageLog;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.node.admin.drill.DrillAgent.Task;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Json;

/** The job of one drill. Both nodes store each step before it begins. */
final class DrillRun {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration SLOW_POLL = Duration.ofSeconds(1);

    private final DrillPlan plan;
    private final DrillPlanner planner;
    private final Drill.Setup setup;
    private final DrillNodes nodes;
    private final Call call;
    private final Language language;
    private Restorer restorer;
    private Drill drill;
    private String lastWarning = "";

    /** When the probe began to succeed in the current outage; null while it fails. */
    private @Nullable Long answeredAt;

    DrillRun(DrillPlan plan, DrillPlanner planner) {
        this.plan = plan;
        this.planner = planner;
        nodes = planner.nodes();
        call = planner.call();
        language = planner.language();
        setup = plan.setup();
        restorer = new Restorer(nodes);
        drill = Drill.planned(setup);
    }

    /** Fails only if the drill cannot begin. Any other outcome is in the record. */
    void run() throws DrillStopped {
        begin(DrillStep.HEALTH);
        boolean finished = true;
        try {
            for (DrillStep step : plan.steps()) {
                perform(step);
                warnOfUnprovenPages();
            }
            awaitPair(setup.primary());
            drill = drill.passed();
        } catch (DrillStopped stopped) {
            drill = drill.endedBy(stopped.problem());
            call.step(language.render(phrase("drill.ending", stopped.problem().what(language))));
            onBothNodes(Task.END_SILENCE, "");
            onBothNodes(Task.SAVE, Json.write(drill));
            finished = restore();
        }
        onBothNodes(Task.SAVE, Json.write(drill));
        if (finished) {
            onBothNodes(Task.CLOSE, "");
        }
    }

    private void perform(DrillStep step) throws DrillStopped {
        switch (step) {
            case HEALTH -> {
                String error = probe(setup.secondary());
                if (error != null) {
                    throw new DrillStopped(
                            probeFailure(setup.primary(), setup.secondary(), error)
                                    .with("hint", phrase("drill.hint.before")));
                }
            }
            case SWITCHOVER, LOSS -> interrupt(step, setup.primary(), setup.secondary());
            case SWITCHBACK -> interrupt(step, setup.secondary(), setup.primary());
            case KILL -> {
                interrupt(step, setup.primary(), setup.primary());
                if (!nodes.view(setup.primary()).status().state().serves()) {
                    failBack();
                }
            }
            case FAILBACK -> failBack();
            case VERIFY -> verify();
            case SANDBOX, START, CHECK, PROBE ->
                    throw new IllegalArgumentException(step + " is a step of an isolated drill");
        }
    }

    /** The primary stores it first, and so decides between two drills that begin at once. */
    private void begin(DrillStep step) throws DrillStopped {
        announce(step);
        for (String node : setup.nodes()) {
            nodes.run(node, Task.SAVE, Json.write(drill));
        }
    }

    private void announce(DrillStep step) {
        drill = drill.begin(step);
        restorer = new Restorer(nodes);
        call.step(language.render(setup.title(step)));
    }

    /** Causes an outage on one node, and expects the application on the same or the other one. */
    private void interrupt(DrillStep step, String from, String to) throws DrillStopped {
        Deadline warm = Deadline.after(plan.warmUp(step));
        while (!warm.hasPassed()) {
            pause(POLL);
        }
        awaitPair(from);
        begin(step);
        var watch = new PairWatch(nodes, setup.nodes());
        pause(Duration.ZERO);
        switch (step) {
            case KILL -> nodes.run(from, Task.KILL, "");
            case LOSS -> {
                planner.requireStillHarmless(plan);
                nodes.run(from, Task.FALL_SILENT, Long.toString(plan.limit(step).toSeconds()));
            }
            default -> {
                nodes.run(from, Task.WRITE_CANARY, "");
                nodes.command(from, ControlOperations.SWAP, "PRIM Ready");
            }
        }
        measure(step, watch, to);
    }

    private void awaitPair(String primary) throws DrillStopped {
        var watch = new PairWatch(nodes, List.of());
        String secondary = setup.peerOf(primary);
        while (true) {
            DrillView.Status first = watch.look(primary);
            if (DrillRecovery.arePaired(first, watch.look(secondary))) {
                return;
            }
            if (watch.millis() > TimeUnit.SECONDS.toMillis(setup.timeoutSeconds())) {
                throw timeout(first.runsApplication() ? secondary : primary, watch);
            }
            pause(POLL);
        }
    }

    private void measure(DrillStep step, PairWatch watch, String expected) throws DrillStopped {
        answeredAt = null;
        try {
            String node = awaitAnswer(step, watch, expected);
            String lost = nodes.find(node, Task.CHECK_CANARY, "");
            if (lost != null) {
                throw new DrillStopped(ProblemCode.DRILL_WRITE_LOST.on(node).about(lost));
            }
            var _ = watch.look(node); // The log is written a moment after the state changes.
        } finally {
            drill = drill.measured(watch.log().timeline(step, answeredAt));
        }
    }

    /** Returns the node on which the application is ready and answers. */
    private String awaitAnswer(DrillStep step, PairWatch watch, String expected)
            throws DrillStopped {
        boolean alone = step == DrillStep.LOSS && plan.powersOff();
        long deadline = watch.millis() + plan.limit(step).toMillis();
        while (true) {
            DrillView.Status secondary = watch.look(setup.secondary());
            restorer.observe(secondary);
            String node =
                    step == DrillStep.KILL && secondary.state().serves()
                            ? setup.secondary()
                            : expected;
            DrillView.Status primary = alone ? secondary : watch.look(setup.primary());
            DrillView.Status status = node.equals(setup.primary()) ? primary : secondary;
            OutageLog log = watch.log();
            if (log.startFailed(node) || (status.stopped() && log.startBegan(node))) {
                throw explained(ProblemCode.DRILL_START_FAILED.on(node), watch);
            }
            String client = alone ? node : setup.peerOf(node);
            String error = null;
            if (status.runsApplication() || (status.state().serves() && log.startBegan(node))) {
                error = probe(client);
                if (error != null) {
                    answeredAt = null;
                } else if (answeredAt == null) {
                    answeredAt = watch.millis();
                }
                if (error == null && status.runsApplication()) {
                    return node;
                }
            }
            if (watch.millis() > deadline) {
                throw error != null && status.ready()
                        ? diagnose(node, client, error, watch)
                        : timeout(node, watch);
            }
            pause(POLL);
        }
    }

    /**
     * A probe on the application's own node tells a network problem from one of the application.
     */
    private DrillStopped diagnose(String node, String client, String error, PairWatch watch)
            throws DrillStopped {
        Problem problem = probeFailure(node, client, error);
        if (!client.equals(node) && probe(node) == null) {
            return new DrillStopped(
                    problem.with("hint", phrase("drill.hint.firewall", node))
                            .fixedBy(Fix.on(node, "nft list ruleset")));
        }
        return explained(
                problem.with(
                        "hint",
                        node.equals(setup.secondary())
                                ? phrase("drill.hint.unreplicated", node, setup.primary())
                                : Text.empty()),
                watch);
    }

    private void failBack() throws DrillStopped {
        announce(DrillStep.FAILBACK);
        nodes.run(setup.secondary(), Task.SAVE, Json.write(drill));
        var watch = new PairWatch(nodes, List.of(setup.secondary()));
        awaitReturn(watch);
        while (true) {
            DrillView.Status primary = watch.look(setup.primary());
            DrillView.Status secondary = watch.look(setup.secondary());
            if (primary.state().serves()) {
                break;
            }
            Move move = restorer.next(drill, primary, secondary);
            if (move == Move.GIVE_UP || watch.millis() > DrillRecord.RECOVERY_LIMIT.toMillis()) {
                throw timeout(setup.primary(), watch);
            }
            attempt(move);
            pause(POLL);
        }
        measure(DrillStep.FAILBACK, watch, setup.primary());
    }

    /** Ends the simulated loss. A node that was fenced must be powered on by somebody. */
    private void awaitReturn(PairWatch watch) throws DrillStopped {
        while (true) {
            try {
                nodes.run(setup.primary(), Task.SAVE, Json.write(drill));
                nodes.run(setup.primary(), Task.END_SILENCE, "");
                return;
            } catch (DrillStopped unreachable) {
                if (!plan.powersOff() || watch.millis() > DrillRecord.RECOVERY_LIMIT.toMillis()) {
                    throw unreachable;
                }
                warn(language.render(phrase("drill.poweron", setup.primary())));
            }
            var _ = watch.look(setup.secondary());
            pause(SLOW_POLL);
        }
    }

    /** The comparison may take hours, so the pair is watched meanwhile and it can be cancelled. */
    private void verify() throws DrillStopped {
        awaitPair(setup.primary());
        begin(DrillStep.VERIFY);
        var watch = new PairWatch(nodes, List.of());
        String differences =
                nodes.verify(
                        setup.secondary(),
                        () -> {
                            pause(SLOW_POLL);
                            for (String node : setup.nodes()) {
                                var _ = watch.look(node);
                            }
                            return true;
                        });
        if (differences != null) {
            Problem problem = ProblemCode.DRILL_COPIES_DIFFER.problem();
            Fix verify = Fix.on(setup.secondary(), "safekit rfsverify -m " + setup.module());
            throw new DrillStopped(problem.with("differences", differences).fixedBy(verify));
        }
    }

    /** Returns false if it leaves the rest to the {@link DrillKeeper} of each node. */
    private boolean restore() {
        Deadline deadline = Deadline.after(plan.limit(DrillStep.LOSS).multipliedBy(2));
        try {
            while (!deadline.hasPassed()) {
                // First, so that a command that was just accepted shows in the states.
                Poll.pause(SLOW_POLL);
                DrillView primary = nodes.view(setup.primary());
                DrillView secondary = nodes.view(setup.secondary());
                Move move =
                        isOpen(primary) && isOpen(secondary)
                                ? restorer.next(drill, primary.status(), secondary.status())
                                : Move.GIVE_UP;
                if (move == Move.DONE) {
                    drill = drill.asRestored();
                }
                if (move == Move.DONE || move == Move.GIVE_UP) {
                    return true;
                }
                attempt(move);
            }
        } catch (DrillStopped unreachable) {
            warn(unreachable.problem().cause(language));
        }
        return false;
    }

    private static boolean isOpen(DrillView view) {
        DrillRecord stored = view.stored();
        return stored != null && stored.phase() == DrillRecord.Phase.OPEN;
    }

    /** The module may refuse because it has just begun to do the same by itself. */
    private void attempt(Move move) {
        try {
            restorer.make(move, setup);
        } catch (DrillStopped refused) {
            warn(refused.problem().cause(language));
        }
    }

    /** A node that misses this catches up through its {@link DrillKeeper}. */
    private void onBothNodes(Task task, String value) {
        for (String node : setup.nodes()) {
            try {
                nodes.run(node, task, value);
            } catch (DrillStopped missed) {
                warn(missed.problem().cause(language));
            }
        }
    }

    private @Nullable String probe(String client) throws DrillStopped {
        return nodes.find(client, Task.PROBE, call.text(DrillOperations.PROBE));
    }

    private void warnOfUnprovenPages() {
        try {
            DrillProbe.unproven(planner.context().home(), setup)
                    .forEach(each -> warn(language.render(each)));
        } catch (IOException unreadable) {
            warn(String.valueOf(unreadable.getMessage()));
        }
    }

    private Problem probeFailure(String node, String client, String error) {
        return ProblemCode.DRILL_PROBE_FAILED
                .on(node)
                .with("probe", setup.probe())
                .with("client", client)
                .with("error", error);
    }

    private DrillStopped timeout(String node, PairWatch watch) {
        return explained(
                ProblemCode.DRILL_TIMEOUT.on(node).with("seconds", watch.millis() / 1000), watch);
    }

    private DrillStopped explained(Problem problem, PairWatch watch) {
        return new DrillStopped(
                problem.with("evidence", watch.log().evidence(problem.node()))
                        .fixedOnNodeBy("safekit log -m " + setup.module()));
    }

    private void warn(String text) {
        if (!text.equals(lastWarning)) {
            lastWarning = text;
            call.warn(text);
        }
    }

    /**
     * Unlike other jobs, a drill ends with its command: whoever presses Ctrl-C wants no more
     * outages.
     */
    private void pause(Duration time) throws DrillStopped {
        Poll.pause(time);
        if (call.isAbandoned()) {
            throw DrillStopped.interrupted(phrase("drill.cancelled"));
        }
    }
}
