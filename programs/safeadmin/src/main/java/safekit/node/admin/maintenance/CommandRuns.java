package safekit.node.admin.maintenance;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.ha.maintenance.Observation;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.linux.mount.Mount;
import safekit.linux.mount.MountTable;
import safekit.linux.mount.WriteProtection;
import safekit.linux.process.ControlGroup;
import safekit.linux.process.ProcessIdentity;
import safekit.node.admin.health.ApplicationPackages;
import safekit.node.admin.maintenance.RunRecord.Kind;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.supervision.ModuleStates;
import safekit.node.errd.SystemdUnit;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;
import safekit.node.script.ModuleGroup;
import safekit.node.store.MaintenanceFiles;

/**
 * safeadmin's part of {@code safekit maintenance run} and of the package managers' hooks: prepares
 * a module before the command, and restores it afterwards. The command itself runs on the caller's
 * terminal, in the script {@code maintenance-run}. Thread-safe.
 */
public record CommandRuns(
        Modules modules,
        ModuleStates states,
        MaintenanceKeeper keeper,
        ApplicationPackages packages) {
    private static final int QUIET_SECONDS = 10;
    private static final int SETTLE_SECONDS = 600;
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(2 * Observation.GRACE_SECONDS);
    private static final Duration POLL = Duration.ofMillis(100);

    /** Restarts the application of a module. */
    @FunctionalInterface
    public interface Restart {
        void run() throws IOException, CommandFailed;
    }

    /** Whether a command is running for this module. */
    public boolean isRunning(ModuleHome module) throws IOException {
        RunRecord run = RunRecord.read(module);
        return run != null && !run.ended();
    }

    /** Whether this process runs a command for the module. */
    public boolean isOwnedBy(ModuleHome module, ProcessIdentity owner) throws IOException {
        RunRecord run = RunRecord.read(module);
        return run != null && !run.ended() && run.owner().equals(owner);
    }

    /**
     * Suspends supervision of the module on this node, and blocks its services unless it serves.
     *
     * @return the write-protected directories, over which the command needs an overlay
     */
    public List<Path> begin(
            ModuleHome module, ProcessIdentity owner, String author, Reporter reporter)
            throws IOException, CommandFailed {
        String name = module.name();
        ModuleConfig config = modules.requiredConfig(module.name());
        DisplayState state = settled(name, reporter);
        if (state.state() == ModuleState.WAIT) {
            throw new CommandFailed(
                            Problem.Code.CONFLICT,
                            name + " is waiting and could start the application at any moment")
                    .advise("stop it first with %s", "safekit stop -m " + name);
        }
        RunRecord run = record(Kind.COMMAND, module, owner, author);
        if (settled(name, reporter).state().serves() != state.state().serves()) {
            throw new CommandFailed(Problem.Code.BUSY, name + " has just changed its role")
                    .advise("run the command again");
        }
        if (state.state().serves()) {
            reporter.warn(
                    "%s: %s. The command works on the live application.".formatted(name, state));
            return List.of();
        }
        keeper.blockServices(module, run);
        var writeProtected = new ArrayList<Path>();
        for (Path directory : FreedDirectories.of(config)) {
            Mount top = MountTable.read().top(directory);
            if (WriteProtection.raised(directory) || (top != null && top.isSnapshot())) {
                writeProtected.add(directory);
                reporter.warn(
                        "%s: %s. Changes in %s will be discarded."
                                .formatted(name, state, directory));
            }
        }
        return writeProtected;
    }

    /**
     * Prepares the module for a package transaction, if that affects its application and is not
     * part of a {@code maintenance run}. A package manager cannot be refused, so any state will do.
     *
     * @return whether the affected application runs on this node
     */
    public boolean beginPackages(
            ModuleHome module,
            List<String> transaction,
            ProcessIdentity owner,
            String author,
            Reporter reporter)
            throws IOException, CommandFailed {
        String name = module.name();
        RunRecord current = RunRecord.read(module);
        if ((current != null && !current.ended() && current.kind() == Kind.COMMAND)
                || !packages.areAffectedBy(modules.requiredConfig(name), transaction)) {
            return false;
        }
        if (!serves(name)) {
            RunRecord run = record(Kind.STANDBY_PACKAGES, module, owner, author);
            if (!serves(name)) {
                keeper.blockServices(module, run);
                reporter.warn(
                        name
                                + ": the application stays stopped on this node. Changes to write-protected directories are discarded.");
                return false;
            }
            // The node has just become primary, so its start scripts may be running already.
            List<String> _ = ServiceGuard.restore(module, run);
            keeper.record(module, run.asEnded());
        }
        RunRecord _ = record(Kind.PACKAGES, module, owner, author);
        reporter.warn(
                name
                        + ": the application runs on this node. Its monitoring is paused during the installation.");
        // Gives a start that is in progress the chance to finish with the old programs.
        boolean _ =
                states.await(
                        name,
                        state -> state.substate() != Substate.Transient,
                        QUIET_SECONDS,
                        reporter);
        return true;
    }

    private RunRecord record(Kind kind, ModuleHome module, ProcessIdentity owner, String author)
            throws IOException, CommandFailed {
        List<SystemdUnit> units = ServiceGuard.units(modules.requiredConfig(module.name()));
        var run =
                new RunRecord(
                        kind,
                        owner,
                        author,
                        System.currentTimeMillis() / 1000,
                        false,
                        ServiceGuard.ids(units, unit -> !unit.isActive() && !unit.isStarting()),
                        ServiceGuard.ids(units, unit -> !ServiceGuard.isEnabled(unit)));
        keeper.record(module, run);
        return run;
    }

    /**
     * Restores the module's services. Where it serves, restarts an application that the command has
     * left stopped, unless the command failed. Then lets supervision resume.
     *
     * @param succeeded whether the command exited with 0
     */
    public void end(ModuleHome module, boolean succeeded, Restart restart, Reporter reporter)
            throws IOException, CommandFailed {
        String name = module.name();
        RunRecord run = RunRecord.read(module);
        if (run == null || run.ended()) {
            throw new CommandFailed(
                    Problem.Code.NOT_FOUND, "no maintenance command is running for " + name);
        }
        boolean mayRestart = succeeded;
        try {
            for (String unit : ServiceGuard.restore(module, run)) {
                reporter.warn(
                        "%s: the command enabled %s. It is disabled again.".formatted(name, unit));
            }
            if (run.kind() != Kind.COMMAND && !isCompletelyInstalled(name, reporter)) {
                mayRestart = false;
            }
            if (run.holdsStart()) {
                return;
            }
            List<String> stopped = stoppedServices(module, run);
            if (!stopped.isEmpty()) {
                String why = String.join(", ", stopped) + " is stopped";
                restart(name, why, mayRestart, restart, reporter);
                mayRestart = false;
            } else if (mayRestart && run.kind() == Kind.PACKAGES && runsReplacedProgram(module)) {
                restart(name, "its program has been replaced", true, restart, reporter);
                mayRestart = false;
            }
        } finally {
            keeper.record(module, run.asEnded());
        }
        String failure = awaitResumption(module);
        if (!failure.isEmpty() && mayRestart && serves(name)) {
            restart(name, failure, true, restart, reporter);
            boolean _ = keeper.reconcile();
            failure = awaitResumption(module);
        }
        if (!failure.isEmpty()) {
            throw new CommandFailed(
                            Problem.Code.FAILED,
                            "%s: %s, so supervision stays off on this node"
                                    .formatted(name, failure))
                    .advise("When the cause is fixed: %s", "safekit restart -m " + name);
        }
    }

    private boolean isCompletelyInstalled(String name, Reporter reporter)
            throws IOException, CommandFailed {
        Set<String> unfinished = packages.unfinished(modules.requiredConfig(name)).keySet();
        if (!unfinished.isEmpty()) {
            reporter.warn(
                    "%s: the installation of %s is incomplete. To complete it: safekit -r repair-packages"
                            .formatted(name, String.join(", ", unfinished)));
        }
        return unfinished.isEmpty();
    }

    /**
     * A package restarts its own service, but not a program that the module's scripts have started.
     * Within a window, the administrator decides when to restart.
     */
    private boolean runsReplacedProgram(ModuleHome module) throws IOException, CommandFailed {
        ControlGroup group = ModuleGroup.of(module.name());
        return group != null
                && serves(module.name())
                && modules.requiredConfig(module.name()).kind().runsNodePrograms()
                && !new MaintenanceFiles(module).window().on()
                && ControlGroup.members().getOrDefault(group, List.of()).stream()
                        .flatMap(pid -> ProcessHandle.of(pid).stream())
                        .flatMap(process -> process.info().command().stream())
                        .anyMatch(program -> program.endsWith(" (deleted)"));
    }

    /** Within a window, services that the administrator had stopped before stay stopped. */
    private List<String> stoppedServices(ModuleHome module, RunRecord run)
            throws IOException, CommandFailed {
        if (!serves(module.name())) {
            return List.of();
        }
        var stopped = new ArrayList<>(ServiceGuard.stopped(modules.requiredConfig(module.name())));
        if (new MaintenanceFiles(module).window().on()) {
            stopped.removeAll(run.inactive());
        }
        return stopped;
    }

    private void restart(
            String name, String why, boolean allowed, Restart restart, Reporter reporter)
            throws IOException, CommandFailed {
        if (!allowed) {
            throw new CommandFailed(
                            Problem.Code.FAILED,
                            "%s: %s. The command failed, so the application may be half upgraded and is not restarted"
                                    .formatted(name, why))
                    .advise("When the cause is fixed: %s", "safekit restart -m " + name);
        }
        reporter.warn("%s: %s. Restarting the application.".formatted(name, why));
        DisplayState _ = settled(name, reporter);
        restart.run();
        if (!settled(name, reporter).state().serves()) {
            throw new CommandFailed(Problem.Code.FAILED, name + ": the application did not start")
                    .advise("The reason: %s", "safekit why -m " + name);
        }
    }

    /** Waits until the run is over for the keeper. Returns what prevents that, or an empty text. */
    private String awaitResumption(ModuleHome module) throws IOException {
        Deadline deadline = Deadline.after(CHECK_TIMEOUT);
        while (keeper.hasRun(module)) {
            Observation seen = keeper.observation(module.name());
            if (seen.result() == Observation.Result.FAILED) {
                return seen.detail();
            }
            if (!Poll.again(deadline, POLL)) {
                return "its checks have no result after %d s".formatted(CHECK_TIMEOUT.toSeconds());
            }
        }
        return "";
    }

    private boolean serves(String name) throws IOException {
        return states.of(name).state().serves();
    }

    /** Waits for the end of a transition. */
    private DisplayState settled(String name, Reporter reporter) throws IOException, CommandFailed {
        Predicate<DisplayState> stable = state -> state.substate() != Substate.Transient;
        if (stable.test(states.of(name)) || states.await(name, stable, QUIET_SECONDS, reporter)) {
            return states.of(name);
        }
        reporter.warn("%s: waiting for the end of %s.".formatted(name, states.of(name)));
        if (!states.await(name, stable, SETTLE_SECONDS, reporter)) {
            throw new CommandFailed(
                            Problem.Code.TIMEOUT, "%s is still %s".formatted(name, states.of(name)))
                    .advise("%s shows why", "safekit status");
        }
        return states.of(name);
    }
}
