package safekit.node.module;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.core.base.Substate;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.status.ApplicationProblems;
import safekit.core.diagnostics.status.RecoveryProblems;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.ha.recovery.Diagnosis;
import safekit.core.ha.recovery.Effect;
import safekit.core.ha.recovery.Incident;
import safekit.core.ha.recovery.Observation;
import safekit.core.ha.recovery.Recovery;
import safekit.core.ha.recovery.Situation;
import safekit.core.ha.recovery.Standby;
import safekit.linux.clock.BootClock;
import safekit.node.errd.Systemctl;

/** Passes observations to {@link Recovery} and executes its effects. Confined to the event loop. */
final class ApplicationRecovery implements AutoCloseable {
    private static final ModuleCommand RESTART = ModuleCommand.automatic("heart", Command.restart);

    private final ModuleParts parts;
    private final boolean hasSystemd = Systemctl.SYSTEM.isBooted();
    private final List<Long> recentRestarts = new ArrayList<>();
    private @Nullable ActivityWatch activity;
    private Recovery state = Recovery.INITIAL;
    private String failoverCause = "";

    ApplicationRecovery(ModuleParts parts) {
        this.parts = parts;
    }

    boolean isOn() {
        return parts.config().service().escalates();
    }

    /** Returns whether a failure is deferred. Otherwise its command is to be executed as it is. */
    boolean observe(Observation seen) {
        boolean deferred = step(seen).contains(new Effect.Defer());
        if (deferred) {
            parts.loop().turnSoon();
        }
        return deferred;
    }

    void reset() {
        observe(new Observation.Reset());
        recentRestarts.clear();
    }

    void onTick(EffectExecutor module) {
        if (isOn()
                && module.shown().substate() != Substate.Transient
                && parts.scripts().awaitsServices()
                && !parts.processes().activeResources().isEmpty()
                && parts.processes().starting().isEmpty()
                && !parts.processes().lacksServer()) {
            parts.scripts().servicesStarted();
        }
        long interval = parts.config().service().loopInterval().toMillis();
        recentRestarts.removeIf(time -> !isOn() || now() - time > interval);
        boolean canRestart = isOn() && parts.tasks().isFree() && module.accepts(RESTART);
        boolean supervised = parts.maintenance().acts();
        step(new Observation.Tick(module.shown(), supervised, canRestart, module.peer()))
                .forEach(effect -> execute(effect, module));
        if (!isOn()) {
            parts.board().remove(Standby.RESOURCE);
        } else if (parts.config().mode() == Mode.MIRROR) {
            parts.board().set(Standby.RESOURCE, state.standby(now()).word(), "heart");
        }
    }

    private List<Effect> step(Observation seen) {
        Recovery.Step step = Recovery.step(state, seen, situation());
        state = step.next();
        return step.effects();
    }

    private Situation situation() {
        var monitored = new ArrayList<>(parts.checkers().activeResources());
        monitored.removeAll(parts.failures().brokenCheckers().keySet());
        monitored.addAll(parts.processes().activeResources());
        return new Situation(
                now(),
                parts.journal().cause(),
                parts.config(),
                hasSystemd,
                parts.windows().running(),
                parts.board().snapshot().local(),
                monitored,
                parts.processes().starting(),
                parts.processes().lacksServer(),
                parts.scripts().awaitsServices());
    }

    private void execute(Effect effect, EffectExecutor module) {
        switch (effect) {
            case Effect.Defer _ -> parts.loop().turnSoon();
            case Effect.Attribute(long cause) -> parts.journal().follows(cause);
            case Effect.StartSampling(var servers) ->
                    activity = activity == null ? new ActivityWatch(parts, servers) : activity;
            case Effect.StopSampling _ -> close();
            case Effect.ProbeAgain(String resource) -> parts.checkers().probeAgain(resource);
            case Effect.KillServer(var server) ->
                    Objects.requireNonNull(activity).kill(server, () -> logKill(server.name()));
            case Effect.KillScript(String script) -> {
                logKill(script);
                parts.scripts().kill();
            }
            case Effect.RestartServices(var services) -> {
                recentRestarts.add(now());
                parts.processes().restartServices(services);
            }
            case Effect.Restart(var command) -> {
                recentRestarts.add(now());
                module.decide(command, _ -> {});
            }
            case Effect.FailOver(String subject, var command) -> {
                failoverCause = cause(subject);
                module.decide(command, _ -> {});
            }
        }
    }

    private String cause(String subject) {
        for (Problem each : parts.problems().all()) {
            if (each.code().is(ProblemCode.Trait.CAUSE)) {
                return each.code() == ProblemCode.START_SCRIPT_FAILED ? each.cause() : each.what();
            }
        }
        return subject;
    }

    private void logKill(String name) {
        String text = name + " hangs, and is killed";
        parts.journal().write(Message.PRINT_EVENT.line(text).from("heart"));
    }

    boolean servesClients() {
        return state.servesClients(situation());
    }

    boolean serverKeepsFailing() {
        return state.serverKeepsFailing(situation());
    }

    @Nullable Diagnosis diagnosis(String resource) {
        return state.diagnosis(resource);
    }

    /** Adds what the application has logged during this trouble. */
    Problem withErrors(Problem problem) {
        return ApplicationProblems.withErrors(problem, activity == null ? "" : activity.errors());
    }

    /** The board learns of a failed script only at its next poll, and forgets it during a retry. */
    List<Problem> withFailedStart(List<Problem> open) {
        return state.hasFailedStart(parts.config().application())
                ? parts.scripts()
                        .lastFailedStart()
                        .map(each ->
                                RecoveryProblems.withFailedStart(open, each, parts.config().mode()))
                        .orElse(open)
                : open;
    }

    List<Problem> problems() {
        String module = parts.home().name();
        if (!isOn()) {
            return parts.maxLoop().problems(module);
        }
        var problems = new ArrayList<Problem>();
        for (Incident each : state.incidents()) {
            if (each.persists(now())) {
                problems.add(
                        withErrors(RecoveryProblems.retrying(module, each, parts.config().mode())));
            }
        }
        if (problems.isEmpty() && !recentRestarts.isEmpty()) {
            problems.add(RecoveryProblems.restarted(module, recentRestarts.size()));
        }
        if (state.hasHandedOver(now())) {
            problems.add(RecoveryProblems.handedOver(module, failoverCause));
        }
        return problems;
    }

    @Override
    public void close() {
        if (activity != null) {
            activity.close();
            activity = null;
        }
    }

    private static long now() {
        return BootClock.nanos() / 1_000_000;
    }
}
