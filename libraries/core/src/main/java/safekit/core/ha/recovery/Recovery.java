package safekit.core.ha.recovery;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import safekit.core.base.Substate;
import safekit.core.config.module.ModuleRules;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.config.module.checker.Checker;
import safekit.core.ha.checker.Windows;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.ha.recovery.Incident.Remedy;
import safekit.core.ha.script.Family;

/**
 * Decides whether to wait, kill, restart or fail over (docs/design/recovery.md). An instance never
 * changes once {@link #step} has returned it.
 */
public final class Recovery {
    public static final Recovery INITIAL = new Recovery(new Health());

    private static final long WORKING_MILLIS = 60_000;
    private static final long NEVER = Long.MAX_VALUE;

    /** The failures that await an action, by their subject. */
    private final Map<String, Request> requests = new LinkedHashMap<>();

    private final Map<String, Incident> incidents = new TreeMap<>();
    private final List<Effect> effects = new ArrayList<>();
    private final Health health;
    private LastFailover lastFailover = LastFailover.NONE;
    private long servingSince = NEVER;
    private boolean active;
    private boolean startAborted;

    /** Whether the application has served for a minute since this node became the primary. */
    private boolean hasWorked;

    /** The family whose start script has failed, until one of its scripts runs again. */
    private @Nullable Family failedStart;

    /** {@code process} is null unless process monitoring has found the failure. */
    private record Request(
            String subject, ModuleCommand command, @Nullable MonitoredProcess process, long cause) {
        ModuleCommand as(Command other) {
            String services = other == Command.restart ? command.services() : "";
            return new ModuleCommand(other, false, command.author(), true, services);
        }
    }

    /**
     * The last failover that this node has begun. The node declines the role for a hold time, so
     * that a fault of both nodes does not bounce the application. The hold must end, because the
     * fault of this node may pass while that of its peer stays.
     */
    private record LastFailover(Standby standby, long at, long holdMillis) {
        static final LastFailover NONE = new LastFailover(Standby.READY, 0, 0);
        static final long FIRST_HOLD_MILLIS = 15 * 60_000L;
        static final long MAX_HOLD_MILLIS = 24 * 3_600_000L;
        static final int HOLD_FACTOR = 4;

        boolean isRecent(long now) {
            return holdMillis > 0 && now - at < holdMillis + 2 * MAX_HOLD_MILLIS;
        }

        LastFailover next(Standby reason, long now) {
            long hold = isRecent(now) ? holdMillis * HOLD_FACTOR : FIRST_HOLD_MILLIS;
            return new LastFailover(reason, now, Math.min(hold, MAX_HOLD_MILLIS));
        }
    }

    public record Step(Recovery next, List<Effect> effects) {}

    private Recovery(Health health) {
        this.health = health;
    }

    public static Step step(Recovery state, Observation seen, Situation at) {
        var next = new Recovery(state.health.copy());
        next.requests.putAll(state.requests);
        next.incidents.putAll(state.incidents);
        next.lastFailover = state.lastFailover;
        next.servingSince = state.servingSince;
        next.active = state.active;
        next.startAborted = state.startAborted;
        next.hasWorked = state.hasWorked;
        next.failedStart = state.failedStart;
        next.observe(seen, at);
        return new Step(next, List.copyOf(next.effects));
    }

    private void observe(Observation seen, Situation at) {
        switch (seen) {
            case Observation.CheckFailed(var resource, var symptom) ->
                    health.checkFailed(resource, symptom);
            case Observation.Sample sample -> health.sampled(sample);
            case Observation.Reset _ -> forget(LastFailover.NONE);
            case Observation.Tick _ when !at.config().service().escalates() -> {
                forget(LastFailover.NONE);
                requests.clear();
                failedStart = null;
                health.stopSampling(effects);
            }
            case Observation _ when !at.config().service().escalates() -> {}
            case Observation.ProcessFailed(var process, var command) -> {
                if (restarts(command)) {
                    defer(new Request(process.resource(), command, process, at.cause()));
                }
            }
            case Observation.RuleFired rule -> onRule(rule, at);
            case Observation.StartFailed(var command) -> onFailedStart(command, at);
            case Observation.StepBegins _ -> {
                if (failedStart != null
                        && List.of(failedStart.start(), failedStart.stop()).contains(at.script())) {
                    failedStart = null;
                }
                dropEndedFailures(at);
            }
            case Observation.Tick tick -> onTick(tick, at);
        }
    }

    private void forget(LastFailover kept) {
        incidents.clear();
        lastFailover = kept;
        servingSince = NEVER;
        hasWorked = false;
    }

    private void onRule(Observation.RuleFired rule, Situation at) {
        // Only one rule acts at a time. A checker that is tolerated must not hide another one.
        long handleMillis = ModuleRules.of(at.config()).handleTime().toMillis();
        for (Checker each : at.config().checkers()) {
            String resource = each.resource();
            if (health.hasFailedFor(resource, handleMillis, at.now())
                    && !rule.resources().contains(resource)) {
                var command =
                        ModuleCommand.automatic(resource, Command.valueOf(each.action().word()));
                requests.putIfAbsent(resource, new Request(resource, command, null, at.cause()));
            }
        }
        // A lost virtual IP address is no failure of the application, and needs its stopstart.
        List<String> down = rule.resources().stream().filter(at::isDown).toList();
        if (restarts(rule.command()) && down.stream().noneMatch(Checker.Kind.IP::isClassOf)) {
            String subject = down.isEmpty() ? rule.label() : down.getFirst();
            defer(new Request(subject, rule.command(), null, at.cause()));
        }
    }

    private void onFailedStart(ModuleCommand command, Situation at) {
        Family family = Family.startedBy(at.script()).orElse(null);
        if (family != null) {
            failedStart = family;
            defer(new Request(at.script(), command, null, at.cause()));
        }
    }

    private static boolean restarts(ModuleCommand command) {
        return command.command() == Command.restart || command.command() == Command.stopstart;
    }

    private void defer(Request request) {
        requests.putIfAbsent(request.subject(), request);
        effects.add(new Effect.Defer());
    }

    private void dropEndedFailures(Situation at) {
        requests.keySet().removeIf(subject -> !isDown(subject, at));
    }

    private boolean isDown(String subject, Situation at) {
        return at.isDown(subject) || (failedStart != null && subject.equals(failedStart.start()));
    }

    private void onTick(Observation.Tick tick, Situation at) {
        boolean stable = tick.shown().substate() != Substate.Transient;
        boolean serving = stable && active && servesClients(at);
        servingSince = serving ? Math.min(servingSince, at.now()) : NEVER;
        hasWorked |= at.now() - servingSince >= WORKING_MILLIS;
        if (stable) {
            if (tick.shown().state().serves() != active) {
                active = !active;
                forget(lastFailover); // The earlier failures concern nothing that runs here now.
            }
            incidents.replaceAll((name, each) -> works(name, at) ? each.working(at.now()) : each);
            incidents.values().removeIf(each -> each.isOver(at.now()));
        }
        boolean recovering = failedStart != null || incidents().stream().anyMatch(Incident::isDown);
        // A single server might be back by now, so a start that hangs is not worth a long wait.
        boolean onTrial = tick.peer().announced() == Standby.UNSTABLE && !hasWorked;
        health.onTick(at, recovering, tick.peer().delaysWrites(), onTrial, effects);
        if (tick.supervised()
                && at.startsApplication()
                && failedStart == null
                && health.hasFailedTrial(at)) {
            onFailedStart(ModuleCommand.automatic(at.script(), Command.restart), at);
            startAborted = true;
            effects.add(new Effect.KillScript(at.script()));
        }
        if (tick.supervised() && tick.canRestart()) {
            for (Request request : List.copyOf(requests.values())) {
                if (isCurrent(request.subject(), at) && act(request, tick.peer().standby(), at)) {
                    break;
                }
            }
        }
        dropEndedFailures(at);
    }

    /** What a start script has refused to start must not be started behind its back. */
    private boolean isCurrent(String subject, Situation at) {
        return failedStart == null
                ? at.isDown(subject) || at.value(subject).isEmpty()
                : subject.equals(failedStart.start());
    }

    /** What is no longer monitored has not failed either. */
    private boolean works(String subject, Situation at) {
        if (at.starting().contains(subject)) {
            return false;
        }
        return at.monitored().contains(subject)
                ? at.value(subject).equals(Resources.UP)
                        || diagnosis(subject) == Diagnosis.OVERLOADED
                : !isDown(subject, at);
    }

    /** Returns whether the application is restarted or handed over. */
    private boolean act(Request request, Standby peer, Situation at) {
        Remedy remedy = remedy(request, at);
        if (remedy == null) {
            return false;
        }
        String subject = request.subject();
        var first = new Incident(subject, remedy, 0, 0, true, OptionalLong.empty());
        Incident incident = incidents.merge(subject, first, Incident::failedAgain);
        boolean moves = failsOver(incident, peer, at);
        if (!moves && (remedy == Remedy.FAILOVER_ONLY || !incident.isRestartDue(at.now()))) {
            return false;
        }
        requests.remove(subject);
        effects.add(new Effect.Attribute(request.cause()));
        MonitoredProcess process = request.process();
        List<MonitoredProcess> failed = process == null ? List.of() : List.of(process);
        if (diagnosis(subject) == Diagnosis.HUNG) {
            failed = health.hungServers();
            failed.forEach(each -> effects.add(new Effect.KillServer(each)));
        }
        if (remedy != Remedy.RESTART_ONLY) {
            health.restarted(startAborted, at);
            startAborted = false;
        }
        if (moves) {
            boolean takesItBack = peer == Standby.READY || hasWorked;
            lastFailover =
                    lastFailover.next(takesItBack ? Standby.UNSTABLE : Standby.UNABLE, at.now());
            effects.add(new Effect.FailOver(subject, request.as(Command.stopstart)));
        } else {
            incidents.put(subject, incident.restarted(at.now()));
            effects.add(restart(request, failed, at));
        }
        return true;
    }

    /** A failover that has not helped is undone, so that retries happen where it last worked. */
    private boolean failsOver(Incident incident, Standby peer, Situation at) {
        boolean restartsFailed =
                !incident.cameUp() || incident.restarts() >= at.config().service().maxLoop();
        boolean isFirstTry = peer == Standby.READY;
        boolean returns = peer == Standby.UNSTABLE && !(hasWorked && incident.cameUp());
        return (isFirstTry || returns)
                && switch (incident.remedy()) {
                    case RESTART_ONLY -> false;
                    case RESTART_FIRST -> restartsFailed;
                    case FAILOVER_FIRST -> isFirstTry || restartsFailed;
                    case FAILOVER_ONLY -> !isFirstTry || !lastFailover.isRecent(at.now());
                };
    }

    /** Null while the application is best left alone. */
    private @Nullable Remedy remedy(Request request, Situation at) {
        MonitoredProcess process = request.process();
        if (!active || (process != null && at.config().isHelper(process))) {
            return Remedy.RESTART_ONLY;
        }
        if (health.hasFailedTrial(at)) {
            return Remedy.FAILOVER_ONLY;
        }
        boolean moves = request.command().command() == Command.stopstart;
        Diagnosis diagnosis = diagnosis(request.subject());
        if (diagnosis != null && at.lacksServer()) {
            // That explains the checker. If it stays down, its rule acts again.
            requests.remove(request.subject());
            return null;
        }
        return switch (diagnosis) {
            case STARTING, OVERLOADED -> null;
            case ERROR ->
                    moves || health.hasNeverWorked(request.subject(), at.now())
                            ? Remedy.FAILOVER_ONLY
                            : null;
            case null, default -> moves ? Remedy.FAILOVER_FIRST : Remedy.RESTART_FIRST;
        };
    }

    private static Effect restart(Request request, List<MonitoredProcess> failed, Situation at) {
        if (!failed.isEmpty()
                && at.hasSystemd()
                && failed.stream().allMatch(each -> each.restartServices().isEmpty())
                && failed.stream().allMatch(at.config()::manages)) {
            return new Effect.RestartServices(failed);
        }
        // Only a stopstart runs prestart again.
        boolean early =
                failed.stream().anyMatch(each -> each.activationClass().equals(Windows.PRE));
        return new Effect.Restart(early ? request.command() : request.as(Command.restart));
    }

    /** False if clients are known to get no useful answer from this node. */
    public boolean servesClients(Situation at) {
        return failedStart == null
                && !(at.config().service().escalates() && at.awaitsServices() && at.lacksServer())
                && incidents().stream().noneMatch(Incident::affectsClients)
                && health.answersClients();
    }

    /** Whether the start script has reported a failure, and no later start has succeeded. */
    public boolean hasFailedStart(Family family) {
        return failedStart == family
                || incidents().stream()
                        .anyMatch(each ->
                                each.subject().equals(family.start()) && each.affectsClients());
    }

    /** Whether restarts have not brought a server up, which explains its failing checkers. */
    public boolean serverKeepsFailing(Situation at) {
        return incidents().stream()
                .filter(each -> each.affectsClients() && each.persists(at.now()))
                .anyMatch(each -> at.runsServer(each.subject()));
    }

    /** Null unless this is a checker of the application, and it is down. */
    public @Nullable Diagnosis diagnosis(String resource) {
        return health.diagnosis(resource);
    }

    public List<Incident> incidents() {
        return List.copyOf(incidents.values());
    }

    /** What this node tells its peer. */
    public Standby standby(long now) {
        return now - lastFailover.at() < lastFailover.holdMillis()
                ? lastFailover.standby()
                : Standby.READY;
    }

    public boolean hasHandedOver(long now) {
        return !active && standby(now) != Standby.READY;
    }
}
