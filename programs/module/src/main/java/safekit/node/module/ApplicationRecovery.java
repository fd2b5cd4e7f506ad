package safekit.node.module;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import safekit.core.base.DisplayState;
import safekit.core.base.Substate;
import safekit.core.config.module.ModuleRules;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.message.CalledBy;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.status.ApplicationProblems;
import safekit.core.diagnostics.status.RecoveryProblems;
import safekit.core.ha.checker.Windows;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.ha.recovery.Diagnosis;
import safekit.core.ha.recovery.Failure;
import safekit.core.ha.recovery.Incident;
import safekit.core.ha.recovery.Recovery;
import safekit.core.ha.recovery.Standby;
import safekit.linux.clock.BootClock;
import safekit.node.errd.ModuleServices;
import safekit.node.errd.Systemctl;

/**
 * Reports the failures of a module with {@code recovery="escalate"} to {@link Recovery}, and
 * carries out its decisions. Confined to the event loop.
 */
final class ApplicationRecovery {
    private final ModuleParts parts;

    /** The failures that await an action, by their subject. */
    private final Map<String, Request> requests = new LinkedHashMap<>();

    private final Deque<Long> recentRestarts = new ArrayDeque<>();
    private Recovery recovery = Recovery.NONE;
    private boolean wasActive;
    private String handoverCause = "";

    /** The start script that has asked for a stop, until it runs again; otherwise empty. */
    private String failedScript = "";

    /**
     * @param command what a module with maxloop would execute
     * @param process null unless process monitoring has found the failure
     * @param cause the line of the log that explains it
     */
    private record Request(
            String subject,
            ModuleCommand command,
            @Nullable MonitoredProcess process,
            long cause) {}

    ApplicationRecovery(ModuleParts parts) {
        this.parts = parts;
    }

    boolean isOn() {
        return parts.config().service().escalates();
    }

    /** Returns false if the command is to be executed as it is. */
    boolean takeFromProcess(ModuleCommand command, MonitoredProcess process) {
        return restarts(command) && take(process.resource(), command, process);
    }

    /** A lost virtual IP address is no failure of the application, and needs its stopstart. */
    boolean takeFromRule(ModuleCommand command, String label, List<String> resources) {
        if (!isOn()) {
            return false;
        }
        // Only one rule acts at a time. A checker that is tolerated must not hide another one.
        for (Checker each :
                parts.health().failing(ModuleRules.of(parts.config()).handleTime(), now())) {
            if (!resources.contains(each.resource())) {
                take(
                        each.resource(),
                        new ModuleCommand(
                                Command.valueOf(each.action().word()),
                                false,
                                "called by " + each.resource(),
                                true,
                                ""),
                        null);
            }
        }
        List<String> down = resources.stream().filter(this::isDown).toList();
        return restarts(command)
                && down.stream().noneMatch(each -> each.startsWith("ip."))
                && take(down.isEmpty() ? label : down.getFirst(), command, null);
    }

    /** A start script reports its failure with {@code safekit stop -i start_prim}. */
    boolean takeFromScript(ModuleCommand command) {
        String script = parts.windows().running();
        boolean taken =
                command.counted()
                        && script.startsWith("start_")
                        && command.author().startsWith("called by start")
                        && (command.command() == Command.stop
                                || command.command() == Command.stopstart)
                        && take(script, command, null);
        failedScript = taken ? script : failedScript;
        return taken;
    }

    private static boolean restarts(ModuleCommand command) {
        return command.command() == Command.restart || command.command() == Command.stopstart;
    }

    private boolean take(
            String subject, ModuleCommand command, @Nullable MonitoredProcess process) {
        if (isOn()) {
            requests.putIfAbsent(
                    subject, new Request(subject, command, process, parts.journal().cause()));
            parts.loop().turnSoon();
        }
        return isOn();
    }

    void scriptBegins(String script) {
        if (script.equals(failedScript) || script.equals(failedScript.replace("start_", "stop_"))) {
            requests.remove(failedScript);
            failedScript = "";
        }
    }

    /** An administrator has acted, so the delays and the hold time end. */
    void reset() {
        recovery = Recovery.NONE;
        recentRestarts.clear();
    }

    void onTick(EffectExecutor module) {
        if (!isOn()) {
            reset();
            requests.clear();
            failedScript = "";
            parts.health().close();
            parts.board().remove(Standby.RESOURCE);
            return;
        }
        long now = now();
        observe(module.shown(), now);
        parts.health()
                .onTick(
                        !failedScript.isEmpty()
                                || recovery.incidents().values().stream()
                                        .anyMatch(Incident::isDown),
                        module.delaysWrites(),
                        recovery.isOnTrial(module.announcedStandby()),
                        now);
        if (parts.health().isStarting()
                && parts.health().hasFailedTrial()
                && failedScript.isEmpty()
                && parts.maintenance().acts()) {
            abortStart();
        }
        for (Request request : List.copyOf(requests.values())) {
            String subject = request.subject();
            // What a start script has refused to start must not be started behind its back.
            boolean current =
                    failedScript.isEmpty()
                            ? isDown(subject) || !isResource(subject)
                            : subject.equals(failedScript);
            if (current
                    && parts.maintenance().acts()
                    && parts.tasks().isFree()
                    && module.accepts(as(Command.restart, request))) {
                decide(request, module, now);
            }
            if (!isDown(subject) && !subject.equals(failedScript)) {
                requests.remove(subject);
            }
        }
        if (parts.config().mode() == Mode.MIRROR) {
            parts.board().set(Standby.RESOURCE, recovery.standby(now).word(), "heart");
        }
    }

    private void abortStart() {
        failedScript = parts.windows().running();
        parts.journal()
                .write(
                        Message.PRINT_EVENT
                                .line(failedScript + " hangs, and is killed")
                                .from("heart"));
        take(
                failedScript,
                new ModuleCommand(Command.restart, false, "called by " + failedScript, true, ""),
                null);
        parts.health().startAborted();
        parts.scripts().kill();
    }

    private void observe(DisplayState shown, long now) {
        long interval = parts.config().service().loopInterval().toMillis();
        while (!recentRestarts.isEmpty() && now - recentRestarts.getFirst() > interval) {
            recentRestarts.removeFirst();
        }
        recovery = recovery.serving(shown.substate() != Substate.Transient && servesClients(), now);
        if (shown.substate() == Substate.Transient) {
            return;
        }
        if (shown.state().serves() != wasActive) {
            wasActive = !wasActive;
            recovery = recovery.withoutIncidents();
        }

        recovery = recovery.observed(this::works, now);
        if (parts.scripts().awaitsServices()
                && !parts.processes().activeResources().isEmpty()
                && parts.processes().starting().isEmpty()
                && !parts.processes().lacksServer()) {
            parts.scripts().servicesStarted();
        }
    }

    /** What is no longer monitored has not failed either. */
    private boolean works(String subject) {
        if (parts.processes().starting().contains(subject)) {
            return false;
        }
        boolean monitored =
                parts.processes().activeResources().contains(subject)
                        || (parts.checkers().activeResources().contains(subject)
                                && !parts.failures().brokenCheckers().containsKey(subject));
        return monitored
                ? parts.board().value(subject).equals(Resources.UP)
                        || parts.health().diagnosis(subject) == Diagnosis.OVERLOADED
                : !subject.equals(failedScript) && !isDown(subject);
    }

    private void decide(Request request, EffectExecutor module, long now) {
        Failure.Remedy remedy = remedy(request, now);
        if (remedy == null) {
            return;
        }
        Recovery.Decision decision =
                recovery.failed(
                        new Failure(request.subject(), remedy),
                        module.standby(),
                        parts.config().service().maxLoop(),
                        now);
        recovery = decision.next();
        if (decision.action() == Recovery.Action.WAIT) {
            return;
        }
        requests.remove(request.subject());
        parts.journal().follows(request.cause());
        List<MonitoredProcess> failed =
                parts.health().diagnosis(request.subject()) == Diagnosis.HUNG
                        ? parts.health().killHung()
                        : Optional.ofNullable(request.process()).stream().toList();
        if (remedy != Failure.Remedy.RESTART_ONLY) {
            parts.health().restarted();
        }
        if (decision.action() == Recovery.Action.FAIL_OVER) {
            handoverCause =
                    parts.problems().all().stream()
                            .filter(each -> each.code().is(ProblemCode.Trait.CAUSE))
                            .findFirst()
                            .map(
                                    each ->
                                            each.code() == ProblemCode.START_SCRIPT_FAILED
                                                    ? each.cause()
                                                    : each.what())
                            .orElse(request.subject());
            module.decide(as(Command.stopstart, request), _ -> {});
            return;
        }
        recentRestarts.add(now);
        if (!failed.isEmpty() && failed.stream().allMatch(this::restartsAlone)) {
            restartServices(failed);
        } else {
            // Only a stopstart runs prestart again.
            boolean early =
                    failed.stream().anyMatch(each -> each.activationClass().equals(Windows.PRE));
            module.decide(early ? request.command() : as(Command.restart, request), _ -> {});
        }
    }

    /** Null while the application is best left alone. */
    private Failure.@Nullable Remedy remedy(Request request, long now) {
        MonitoredProcess process = request.process();
        if (!wasActive || (process != null && parts.config().isHelper(process))) {
            return Failure.Remedy.RESTART_ONLY;
        }
        if (parts.health().hasFailedTrial()) {
            return Failure.Remedy.FAILOVER_ONLY;
        }
        boolean moves = request.command().command() == Command.stopstart;
        Failure.Remedy usual = moves ? Failure.Remedy.FAILOVER_FIRST : Failure.Remedy.RESTART_FIRST;
        Diagnosis diagnosis = parts.health().diagnosis(request.subject());
        if (diagnosis == null) {
            return usual;
        }
        if (parts.processes().lacksServer()) {
            // That explains the checker. If it stays down, its rule acts again.
            requests.remove(request.subject());
            return null;
        }
        return switch (diagnosis) {
            case STARTING, OVERLOADED -> null;
            case ERROR ->
                    moves || parts.health().hasNeverWorked(request.subject(), now)
                            ? Failure.Remedy.FAILOVER_ONLY
                            : null;
            case HUNG, FAILED -> usual;
        };
    }

    private boolean restartsAlone(MonitoredProcess process) {
        return process.restartServices().isEmpty()
                && Systemctl.SYSTEM.isBooted()
                && ModuleServices.manages(parts.config(), process);
    }

    /**
     * The module stays Ready, so that its other services keep their clients. The thread of the
     * scripts does the work, so that a later stop script cannot overtake it.
     */
    private void restartServices(List<MonitoredProcess> services) {
        for (MonitoredProcess each : services) {
            parts.journal()
                    .write(
                            Message.PRINT_EVENT
                                    .line("Restarting the service " + each.name())
                                    .from(CalledBy.ERRD));
            parts.processes().restarted(each);
            if (!parts.config().isHelper(each)) {
                parts.windows().applicationStarts();
            }
        }
        parts.tasks().runBetween(() -> services.forEach(this::restartService));
    }

    private void restartService(MonitoredProcess service) {
        try {
            ModuleServices.restart(service.name());
        } catch (IOException e) {
            String text = service.name() + " cannot be restarted: " + e.getMessage();
            parts.journal().write(Message.PRINT_EVENT.line(text).from(CalledBy.ERRD), 0);
        }
    }

    private static ModuleCommand as(Command command, Request request) {
        return new ModuleCommand(
                command,
                false,
                request.command().author(),
                true,
                command == Command.restart ? request.command().services() : "");
    }

    /** False if clients are known to get no useful answer from this node. */
    boolean servesClients() {
        boolean incomplete =
                isOn() && parts.scripts().awaitsServices() && parts.processes().lacksServer();
        return failedScript.isEmpty()
                && !incomplete
                && !recovery.affectsClients()
                && parts.health().answersClients();
    }

    /**
     * Whether this checker fails only because a server does not start, which is reported already.
     */
    boolean explains(String checker) {
        return checker.matches("(tcp|http|custom)\\..*")
                && recovery.incidents().values().stream()
                        .filter(each -> each.isDown() && each.persists(now()))
                        .map(Incident::failure)
                        .anyMatch(
                                each ->
                                        each.affectsClients()
                                                && each.subject().matches("start_.*|proc\\..*"));
    }

    List<Problem> problems() {
        String module = parts.home().name();
        var problems = new ArrayList<Problem>();
        for (Incident each : recovery.incidents().values()) {
            if (each.persists(now())) {
                problems.add(
                        ApplicationProblems.withErrors(
                                RecoveryProblems.retrying(module, each, parts.config().mode()),
                                parts.health().errors()));
            }
        }
        if (problems.isEmpty() && !recentRestarts.isEmpty()) {
            problems.add(RecoveryProblems.restarted(module, recentRestarts.size()));
        }
        if (!wasActive && recovery.standby(now()) != Standby.READY) {
            problems.add(RecoveryProblems.handedOver(module, handoverCause));
        }
        return problems;
    }

    private boolean isDown(String subject) {
        return parts.board().value(subject).equals(Resources.DOWN);
    }

    private boolean isResource(String subject) {
        return !parts.board().value(subject).isEmpty();
    }

    private static long now() {
        return BootClock.nanos() / 1_000_000;
    }
}
