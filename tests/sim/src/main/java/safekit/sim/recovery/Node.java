package safekit.sim.recovery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import safekit.core.base.Check;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleRules;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.config.module.service.Mode;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.failover.RuleAction;
import safekit.core.ha.failover.RuleEvaluator;
import safekit.core.ha.failover.Verdict;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.ha.recovery.Effect;
import safekit.core.ha.recovery.Observation;
import safekit.core.ha.recovery.Observation.Sample;
import safekit.core.ha.recovery.Recovery;
import safekit.core.ha.recovery.Situation;
import safekit.core.ha.recovery.Standby;
import safekit.core.ha.recovery.Symptom;
import safekit.core.ha.recovery.Withdrawal;
import safekit.sim.recovery.Service.State;

/**
 * A module process. Recovery and the failover rules are the product's code; the scripts, the
 * sensors and the execution of effects are models.
 */
final class Node implements RuleEvaluator.Wanted {
    enum Phase {
        STANDBY,
        STARTING,
        READY,
        STOPPING,
        /** The stop script of a failover has ended. */
        HANDED_OVER
    }

    private static final long POLL_MILLIS = 5_000;
    private static final long PROBE_MILLIS = 10_000;
    private static final long STOP_TIMEOUT_MILLIS = 300_000;

    /** How long the product may still act on a failure that has ended by itself. */
    private static final long NOTICE_MILLIS = 2 * PROBE_MILLIS;

    final List<Service> services;
    Withdrawal withdrawal = Withdrawal.NONE;
    boolean online = true;

    /** Until then, this secondary cannot take over. */
    long resyncEnd;

    private final Setup setup;
    private final ModuleConfig config;
    private final BiConsumer<Node, Effect> onAction;
    private final RuleEvaluator rules;

    /** The time of the next check of each monitored resource. */
    private final Map<String, Long> checkAt = new HashMap<>();

    private Recovery recovery = Recovery.INITIAL;
    private Resources resources = Resources.NONE;
    private List<String> ruleResources = List.of();
    private List<MonitoredProcess> sampled = List.of();
    private Phase phase = Phase.STANDBY;
    private long now;
    private long phaseBegan;
    private long sampleAt = Long.MAX_VALUE;
    private long scriptCpuMillis;
    private long failedAt = -NOTICE_MILLIS;
    private long errorAt = -NOTICE_MILLIS;
    private boolean launched;
    private boolean scriptFailed;
    private boolean awaitsServices;
    private boolean handsOver;

    /**
     * @param onAction receives each kill, restart and failover before it is executed
     */
    Node(Setup setup, Service.Repair data, BiConsumer<Node, Effect> onAction) {
        this.setup = setup;
        this.onAction = onAction;
        config = setup.config();
        services = setup.install(data);
        services.forEach(Service::kill);
        rules = new RuleEvaluator(ModuleRules.of(config), this);
    }

    boolean is(Phase other) {
        return phase == other;
    }

    Standby standby() {
        return recovery.standby(now);
    }

    boolean servesClients() {
        return recovery.servesClients(situation());
    }

    boolean hasTraffic() {
        return online && !is(Phase.STANDBY) && !withdrawal.active();
    }

    /** A new process has forgotten the hold time and the failures. */
    void reboot() {
        services.forEach(Service::kill);
        recovery = Recovery.INITIAL;
        sampleAt = Long.MAX_VALUE;
        enter(Phase.STANDBY);
    }

    void enter(Phase next) {
        phase = next;
        phaseBegan = now;
        checkAt.clear();
        launched = false;
        scriptCpuMillis = 0;
        if (next == Phase.READY) {
            config.processes().forEach(each -> checkAt.put(each.resource(), now + POLL_MILLIS));
            config.checkers().forEach(each -> checkAt.put(each.resource(), now));
            return;
        }
        scriptFailed = false;
        awaitsServices = false;
        config.processes().forEach(each -> set(each.resource(), Resources.INIT));
        config.checkers().forEach(each -> set(each.resource(), Resources.INIT));
        observe(new Observation.StepBegins());
    }

    void passSecond(long time, Observation.Peer peer) {
        now = time;
        services.forEach(Service::passSecond);
        if (scriptFailed || servers().stream().anyMatch(Service::mayNeedRestart)) {
            failedAt = now;
        }
        // After a failover, a server that neither answers nor works is returned, even if it is
        // full.
        if (anyRunsWith(Service.Fault.ERROR_PAGE)
                || (anyRunsWith(Service.Fault.NO_WORKERS)
                        && peer.announced() == Standby.UNSTABLE)) {
            errorAt = now;
        }
        switch (phase) {
            case STARTING -> runStartScript();
            case STOPPING -> runStopScript();
            case READY -> {
                services.forEach(this::monitor);
                servers().forEach(this::probe);
                awaitsServices &= lacksServer();
            }
            case STANDBY, HANDED_OVER -> {}
        }
        sample();
        rules.evaluate(now, false, is(Phase.READY), resources, true);
        boolean stable = is(Phase.READY) || is(Phase.STANDBY);
        observe(new Observation.Tick(shown(stable), true, stable, peer));
    }

    private boolean anyRunsWith(Service.Fault fault) {
        return servers().stream().anyMatch(each -> each.runsWith(fault));
    }

    private DisplayState shown(boolean stable) {
        ModuleState active = config.mode() == Mode.MIRROR ? ModuleState.PRIM : ModuleState.UP;
        return new DisplayState(
                is(Phase.STANDBY) ? ModuleState.SECOND : active,
                stable ? Substate.Ready : Substate.Transient);
    }

    private List<Service> servers() {
        return services.subList(0, setup.servers());
    }

    // ---- scripts

    private boolean scriptRepairs() {
        Service.Repair repair = services.getFirst().repair;
        return is(Phase.STARTING) && !launched && repair.byScript && repair.seconds > 0;
    }

    private boolean scriptWorks() {
        return scriptRepairs() && services.getFirst().repair.usesCpu;
    }

    private void runStartScript() {
        if (scriptRepairs()) {
            Service.Repair repair = services.getFirst().repair;
            scriptCpuMillis += repair.usesCpu ? 500 : 0;
            repair.seconds = now - phaseBegan >= repair.seconds * 1000L ? 0 : repair.seconds;
        } else if (!launched) {
            launched = true;
            services.forEach(each -> each.start(now));
        } else if (!setup.scriptWaits()) {
            enter(Phase.READY);
        } else if (servers().stream().noneMatch(each -> each.is(State.STARTING))) {
            boolean failed = servers().stream().anyMatch(each -> each.is(State.STOPPED));
            if (failed && setup.scriptReports()) {
                var command = ModuleCommand.automatic(script(), Command.stop);
                Check.that(command.reportsFailedStart(), "the script's command is understood");
                report(new Observation.StartFailed(command));
                scriptFailed = true;
            }
            awaitsServices = failed && !setup.scriptReports();
            enter(Phase.READY);
        }
    }

    private void runStopScript() {
        boolean timedOut = now - phaseBegan >= STOP_TIMEOUT_MILLIS;
        services.stream().filter(each -> timedOut || !each.hangs()).forEach(Service::kill);
        if (servers().stream().allMatch(each -> each.is(State.STOPPED))) {
            services.forEach(Service::kill);
            enter(handsOver ? Phase.HANDED_OVER : Phase.STARTING);
        }
    }

    private String script() {
        return switch (phase) {
            case STARTING -> config.application().start();
            case STOPPING -> config.application().stop();
            default -> "";
        };
    }

    // ---- sensors

    private boolean isDue(String resource, long interval) {
        boolean due = now >= checkAt.getOrDefault(resource, Long.MAX_VALUE);
        if (due) {
            checkAt.put(resource, now + interval);
        }
        return due;
    }

    /** The exit of a process that was found running is noticed at once. */
    private void monitor(Service service) {
        MonitoredProcess process = service.process;
        boolean gone = service.is(State.STOPPED);
        if (isDue(process.resource(), POLL_MILLIS) || (gone && isUp(process))) {
            set(process.resource(), gone ? Resources.DOWN : Resources.UP);
            if (gone) {
                var command = ModuleCommand.automatic("errd", Command.valueOf(process.action()));
                report(new Observation.ProcessFailed(process, command));
            }
        }
    }

    private void probe(Service service) {
        String resource = "tcp." + service.process.name();
        if (isDue(resource, PROBE_MILLIS)) {
            Optional<Symptom> symptom = service.probe();
            symptom.ifPresent(found -> observe(new Observation.CheckFailed(resource, found)));
            set(resource, symptom.isEmpty() ? Resources.UP : Resources.DOWN);
        }
    }

    private void sample() {
        if (now >= sampleAt) {
            sampleAt = now + Sample.INTERVAL.toMillis();
            var found = sampled.stream().map(each -> service(each).sample(is(Phase.STOPPING)));
            observe(new Sample(found.toList(), new Sample.Usage(1, scriptCpuMillis, 0, false, 0)));
        }
    }

    private void set(String resource, String value) {
        if (!value.equals(resources.local().get(resource))) {
            resources = resources.with(resource, value);
        }
    }

    private boolean isUp(MonitoredProcess process) {
        return Resources.UP.equals(resources.local().get(process.resource()));
    }

    private boolean lacksServer() {
        return is(Phase.READY) && !servers().stream().allMatch(each -> isUp(each.process));
    }

    @Override
    public void because(Verdict.Act rule, List<String> names) {
        ruleResources = names;
    }

    @Override
    public void act(RuleAction action, String label) {
        var command = ModuleCommand.automatic(label, Command.valueOf(action.name()));
        report(new Observation.RuleFired(label, ruleResources, command));
    }

    @Override
    public void waitRule(String label) {}

    @Override
    public void untested(String awaited) {}

    // ---- recovery

    private Situation situation() {
        var monitored = new ArrayList<>(checkAt.keySet());
        return new Situation(
                now,
                0,
                config,
                true,
                script(),
                resources.local(),
                monitored,
                List.of(),
                lacksServer(),
                awaitsServices);
    }

    private void report(Observation failure) {
        Recovery.Step step = Recovery.step(recovery, failure, situation());
        recovery = step.next();
        Check.that(step.effects().equals(List.of(new Effect.Defer())), "a failure is deferred");
    }

    private void observe(Observation seen) {
        Recovery.Step step = Recovery.step(recovery, seen, situation());
        recovery = step.next();
        step.effects().forEach(this::execute);
    }

    private void execute(Effect effect) {
        switch (effect) {
            case Effect.Defer _, Effect.Attribute _ -> {}
            case Effect.StartSampling(var servers) -> {
                sampled = servers;
                sampleAt = Math.min(sampleAt, now + Sample.INTERVAL.toMillis());
            }
            case Effect.StopSampling _ -> sampleAt = Long.MAX_VALUE;
            case Effect.ProbeAgain(String resource) -> checkAt.replace(resource, now);
            default -> {
                onAction.accept(this, effect);
                intervene(effect);
            }
        }
    }

    private void intervene(Effect effect) {
        boolean failed = now - failedAt < NOTICE_MILLIS;
        switch (effect) {
            case Effect.KillServer(var server) -> {
                Check.that(
                        service(server).mayNeedRestart(), "R7 a server that works is not killed");
                service(server).kill();
            }
            case Effect.KillScript _ -> {
                Check.that(
                        !scriptWorks() && servers().stream().noneMatch(Service::works),
                        "R7 a start that makes progress is not killed");
                scriptFailed = true;
                enter(Phase.READY);
            }
            case Effect.RestartServices(var all) -> {
                Check.that(
                        failed || all.stream().allMatch(config::isHelper),
                        "R3 only a failed server causes a restart");
                for (MonitoredProcess each : all) {
                    service(each).start(now);
                    set(each.resource(), Resources.INIT);
                    checkAt.put(each.resource(), now + POLL_MILLIS);
                }
            }
            default -> {
                handsOver = effect instanceof Effect.FailOver;
                Check.that(
                        failed || (handsOver && now - errorAt < NOTICE_MILLIS),
                        "R3 only a failed server stops the application");
                enter(Phase.STOPPING);
            }
        }
    }

    private Service service(MonitoredProcess process) {
        return services.get(config.processes().indexOf(process));
    }
}
