package safekit.node.module;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.GeneratedCheckers;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.module.service.BootSetting;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.checker.Windows;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.maintenance.Directive;
import safekit.core.ha.maintenance.Observation;
import safekit.core.ha.maxloop.LoopGate;
import safekit.core.ha.recovery.Observation.CheckFailed;
import safekit.core.ha.recovery.Observation.StepBegins;
import safekit.core.ha.script.Action;
import safekit.core.ha.script.ScriptTable;
import safekit.linux.process.ProcessEntry;
import safekit.linux.process.Script;
import safekit.node.errd.LookAlikes;
import safekit.node.home.ModuleHome;
import safekit.node.module.check.Checkers;
import safekit.node.module.check.Programs;
import safekit.node.module.check.ScriptChanges;
import safekit.node.module.report.Journal;
import safekit.node.module.report.ResourceBoard;
import safekit.node.order.ModuleStart;
import safekit.node.probe.Probe;
import safekit.node.problem.ProblemBoard;
import safekit.node.script.ModuleGroup;
import safekit.node.script.OrphanedScript;
import safekit.node.script.Scripts;
import safekit.node.setup.ModuleKey;
import safekit.node.store.LoopCounterFile;
import safekit.node.store.MaintenanceFiles;
import safekit.node.store.ResourceStore;
import safekit.node.store.UserSetting;

/**
 * The parts that every running module has, whatever its kind: log, resources, settings, loop
 * counter, checkers, monitored processes, and the thread of its scripts.
 */
final class ModuleParts {
    private static final long FLUSH_MILLIS = 2000;

    private final ModuleHome home;
    private final Journal journal;
    private final Scripts scripts;
    private final ResourceStore store;
    private final ResourceBoard board;
    private final ProblemBoard problems = new ProblemBoard();
    private final ApplicationFailures failures = new ApplicationFailures(this);
    private final ApplicationRecovery recovery = new ApplicationRecovery(this);
    private final MaxLoop maxLoop;
    private final Checkers checkers;
    private final ScriptChanges scriptChanges;

    /** Whether it matters that a virtual address is not here. */
    private volatile BooleanSupplier missed = () -> true;

    private final MonitoredProcesses processes;
    private final MaintenanceMode maintenance;
    private final ScriptWindows windows;
    private final TaskRunner tasks;
    private final ModuleLoop<?> loop;
    private volatile ModuleConfig config;

    /** Whether the script {@code update} has to run. */
    private boolean updateDue;

    /** Opens the files of a module and starts nothing. */
    ModuleParts(
            ModuleHome home,
            ModuleConfig config,
            Journal journal,
            Scripts scripts,
            ModuleLoop<?> loop,
            TaskRunner.Done done)
            throws IOException {
        this.home = home;
        this.config = config;
        this.journal = journal;
        this.scripts = scripts;
        this.loop = loop;
        scriptChanges = new ScriptChanges(home.userBin());
        maintenance = new MaintenanceMode(new MaintenanceFiles(home).directive());
        store = new ResourceStore(home.resources());
        store.clear();
        board = new ResourceBoard(store, journal::cause);
        // A failover rule that looks at a checker makes the start wait for its first value.
        for (Checker each : config.checkers()) {
            board.set(each.resource(), Resources.INIT, each.tag() + "check");
        }
        maxLoop = new MaxLoop(LoopCounterFile.open(home), config.service(), board);
        checkers =
                new Checkers(
                        config.checkers(),
                        config.application().name(),
                        new CheckerPrograms(home, scripts, journal),
                        new FromCheckers(),
                        loop::post);
        processes = new MonitoredProcesses(this, config);
        windows = new ScriptWindows(this::show, home, config);
        tasks = new TaskRunner(scripts, journal, done);
    }

    /**
     * Prunes old userlogs, sets the first resources and shows the start command to the loop
     * counter. Called before the event loop starts.
     */
    void start(ModuleStart start) throws IOException {
        problems.addSource("the module log", () -> journal.problems(home.name()));
        problems.addSource("the resource history", () -> store.problems(home.name()));
        problems.addSource("the start scripts", scripts::problems);
        failures.started();
        scripts.pruneUserlogs();
        for (String name : List.of(UserSetting.CHECKER, UserSetting.ERRD)) {
            boolean off = Boolean.FALSE.equals(UserSetting.of(home, name).read());
            loop.post(() -> board.set("usersetting." + name, off ? "off" : "on", "safekit"));
        }
        Boolean boots = UserSetting.of(home, UserSetting.BOOT).read();
        String configured = config.service().boot().word();
        String boot = boots == null ? configured : boots ? "on" : "off";
        loop.post(() -> board.set("usersetting.boot", boot, "safekit"));
        if (!maintenance.acts()) {
            loop.post(() -> Requests.show(this, MaintenanceMode.NAME, "on"));
        }
        loop.post(processes::declare);
        LoopGate.Passed _ = maxLoop.pass(start.order());
    }

    /** Shows whether the traffic between the module's nodes is encrypted. */
    void showEncryption(boolean on) {
        loop.post(() -> board.set(ModuleKey.RESOURCE, on ? "on" : "off", "safekit"));
    }

    /** Ends checkers, monitored processes and scripts. */
    void stop() {
        problems.close();
        recovery.close();
        checkers.close();
        processes.close();
        tasks.close();
    }

    /** Closes the files. Call it after {@link #stop}, when nothing writes to them any more. */
    void close() {
        failures.ended();
        store.close();
        journal.flush(FLUSH_MILLIS);
    }

    ModuleHome home() {
        return home;
    }

    /** Runs the action in the event loop, after everything that was posted before. */
    void post(Runnable action) {
        loop.post(action);
    }

    ModuleLoop<?> loop() {
        return loop;
    }

    /** The problems of this process that {@code safekit status} shows. */
    ProblemBoard problems() {
        return problems;
    }

    ApplicationFailures failures() {
        return failures;
    }

    ApplicationRecovery recovery() {
        return recovery;
    }

    ModuleConfig config() {
        return config;
    }

    /** Tests, on any thread, whether this module has started a process. */
    Predicate<ProcessEntry> ownProcesses() {
        return LookAlikes.startedBy(home.name(), ModuleGroup.of(home.name()), this::config);
    }

    /** Call this before each step of a transition. {@code script} is empty if it runs none. */
    void stepBegins(String script) {
        journal.taskFollows();
        windows.begins(script);
        recovery.observe(new StepBegins());
    }

    Journal journal() {
        return journal;
    }

    Scripts scripts() {
        return scripts;
    }

    ResourceBoard board() {
        return board;
    }

    MaxLoop maxLoop() {
        return maxLoop;
    }

    Checkers checkers() {
        return checkers;
    }

    MonitoredProcesses processes() {
        return processes;
    }

    ScriptWindows windows() {
        return windows;
    }

    TaskRunner tasks() {
        return tasks;
    }

    /** Whether failover rules about checkers are in effect. */
    boolean checkersOn() {
        return isOn(UserSetting.CHECKER) && maintenance.acts();
    }

    /** Whether automatic failover is in effect. */
    boolean failoverOn() {
        return isOn(UserSetting.FAILOVER) && maintenance.acts();
    }

    MaintenanceMode maintenance() {
        return maintenance;
    }

    /** Applies a directive of planned maintenance. Returns whether it is a new one. */
    boolean apply(Directive directive) {
        boolean acted = maintenance.acts();
        if (!maintenance.set(directive)) {
            return false;
        }
        if (acted != maintenance.acts()) {
            Requests.show(this, MaintenanceMode.NAME, acted ? "on" : "off");
        }
        windows.show();
        loop.turnSoon();
        return true;
    }

    /** Evaluates whether supervision could resume after maintenance. */
    Observation observe(DisplayState state) {
        var values = new TreeMap<String, String>();
        checkers.activeResources().forEach(name -> values.put(name, board.value(name)));
        processes.activeResources().forEach(name -> values.put(name, board.value(name)));
        return maintenance.observe(state, values);
    }

    private boolean isOn(String name) {
        return !board.value("usersetting." + name).equals("off");
    }

    private void show(Windows now) {
        checkers.show(now, isOn(UserSetting.CHECKER) && maintenance.monitors());
        processes.show(now, isOn(UserSetting.ERRD) && maintenance.monitors());
        processes.setActing(maintenance.acts());
    }

    /** Call this before {@link #reconfigure}, outside the event loop. */
    void readScripts() throws IOException {
        scriptChanges.read();
    }

    /**
     * Applies a new configuration, while no transition runs scripts. Afterwards the script {@code
     * update} runs. What has not changed goes on undisturbed.
     *
     * @return the configuration with all checkers
     */
    ModuleConfig reconfigure(ModuleConfig next) {
        boolean hasOtherValues = !config.kind().liveValues().equals(next.kind().liveValues());
        config = GeneratedCheckers.keep(config, next);
        maxLoop.reconfigure(config.service());
        if (config.service().boot() != BootSetting.IGNORE) {
            board.set("usersetting.boot", config.service().boot().word(), "safekit");
        }
        scripts.reconfigure(config.user());
        checkers.reconfigure(config.checkers(), scriptChanges.take() || hasOtherValues);
        processes.reconfigure(config);
        windows.show();
        updateSoon();
        return config;
    }

    /** Makes the script {@code update} run as soon as the module is stable. */
    void updateSoon() {
        updateDue = true;
        loop.turnSoon();
    }

    /**
     * Reports failed checkers, and runs the script {@code update} when it is due. It waits while
     * the module changes its state or another script runs.
     */
    void onTick(DisplayState shown, ScriptTable.Options options) {
        failures.onTick(shown);
        boolean stable =
                shown.state() != ModuleState.STOP && shown.substate() != Substate.Transient;
        if (updateDue && stable && tasks.isFree()) {
            updateDue = false;
            ModuleState state = shown.state();
            ScriptTable.calls(state, state, Action.update, options)
                    .forEach(call -> tasks.runBetween(() -> scripts.run(call)));
        }
    }

    /** Sets when a missing VIP is a failure; it is none while other farm nodes answer for it. */
    void missedOnlyIf(BooleanSupplier missed) {
        this.missed = missed;
    }

    private final class FromCheckers implements Checkers.Results {
        private String why = "";

        @Override
        public void downBecause(String resource, Probe.Answer answer) {
            why = answer.why();
            failures.checkerError(resource, answer.reason());
            recovery.observe(new CheckFailed(resource, answer.symptom()));
        }

        @Override
        public void set(String resource, String value, String checker) {
            boolean gone = Checker.Kind.IP.isClassOf(resource) && value.equals(Resources.DOWN);
            if (gone && !missed.getAsBoolean()) {
                return;
            }
            failures.checkerReset(resource);
            if (board.set(resource, value, checker) && !value.equals(Resources.INIT)) {
                journal.write(ResourceBoard.checked(resource, value, checker));
                if (value.equals(Resources.DOWN) && !why.isEmpty()) {
                    journal.write(Message.DOWN_BECAUSE.line(resource, why).from(checker));
                }
                loop.turnSoon(); // A start may wait for this value.
            }
        }

        @Override
        public void remove(String resource) {
            board.remove(resource);
        }
    }

    /** Runs the programs of custom checkers like the scripts of their module. */
    private record CheckerPrograms(ModuleHome home, Scripts scripts, Journal journal)
            implements Programs {
        @Override
        public Script script(Checker.Custom checker) {
            return scripts.program(checker);
        }

        @Override
        public void leads(String resource, long leader) {
            OrphanedScript note = OrphanedScript.ofProgram(home, resource);
            if (leader == 0) {
                note.forget();
            } else {
                note.note(leader);
            }
        }

        @Override
        public Path authorities() {
            return home.home().authorities();
        }

        @Override
        public void log(LogLine line) {
            journal.write(line, 0);
        }
    }
}
