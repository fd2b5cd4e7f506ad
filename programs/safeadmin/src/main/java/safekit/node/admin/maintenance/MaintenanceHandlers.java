package safekit.node.admin.maintenance;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import safekit.api.CommandFailed;
import safekit.api.Operation;
import safekit.api.Problem.Code;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.HistoryOperations;
import safekit.api.catalog.MaintenanceOperations;
import safekit.api.catalog.ModuleOperations;
import safekit.api.control.OverlayDirectories;
import safekit.core.ha.maintenance.Announcement;
import safekit.core.ha.maintenance.Window;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.linux.process.ProcessIdentity;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.operation.TimedOptions;
import safekit.node.home.ModuleHome;

/** The commands {@code safekit maintenance} (docs/manual/maintenance.md). */
record MaintenanceHandlers(DaemonContext context, MaintenanceKeeper keeper, CommandRuns runs) {
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration POLL = Duration.ofMillis(50);

    void register(Handlers handlers) {
        handlers.addAction(MaintenanceOperations.MAINTENANCE_ON, this::on);
        handlers.addAction(MaintenanceOperations.MAINTENANCE_OFF, this::off);
        handlers.add(MaintenanceOperations.MAINTENANCE_BEGIN, this::begin);
        handlers.addAction(MaintenanceOperations.MAINTENANCE_END, this::end);
        handlers.addAction(MaintenanceOperations.MAINTENANCE_RUN, _ -> refuseRun());
        for (Operation<?> operation :
                List.of(
                        ControlOperations.START,
                        ControlOperations.PRIM,
                        ControlOperations.PRIMFORCE,
                        ControlOperations.KEEP_HERE,
                        ControlOperations.SWAP,
                        ModuleOperations.DECONFIG,
                        ModuleOperations.UNINSTALL)) {
            handlers.guard(operation, this::refuseDuringRun);
        }
        handlers.guard(ControlOperations.RESTART, this::refuseChecker);
        handlers.guard(ControlOperations.STOPSTART, this::refuseChecker);
    }

    /** The launcher runs a well-formed {@code maintenance run} itself, without safeadmin. */
    private static void refuseRun() throws CommandFailed {
        throw CommandFailed.invalid(
                        "maintenance run works on this node only, and needs -- before the command")
                .advise("%s", "safekit maintenance run -m AM -- COMMAND");
    }

    private void on(Call call) throws IOException, CommandFailed {
        long seconds = TimedOptions.seconds(call.get(MaintenanceOperations.DURATION));
        String reason = TimedOptions.reason(call.text(MaintenanceOperations.REASON));
        ModuleHome module = context.configured(call);
        long now = System.currentTimeMillis();
        Window window =
                keeper.change(module, old -> old.opened(now, seconds, call.author(), reason));
        awaitOthers(module.name(), window, call);
        call.step(
                "%s is in maintenance until %s: checkers, process monitoring and failover are off."
                        .formatted(module.name(), TimedOptions.date(window.until())));
    }

    private void off(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        long now = System.currentTimeMillis();
        String outcome =
                keeper.window(module).isRepair()
                        ? "The start scripts of %s are enabled again."
                        : "%s is not in maintenance any more.";
        awaitOthers(
                module.name(), keeper.change(module, old -> old.closed(now, call.author())), call);
        call.step(outcome.formatted(module.name()));
    }

    /** Waits until all reachable nodes of the module have this window or a newer one. */
    private void awaitOthers(String module, Window window, Call call) throws CommandFailed {
        keeper.requireApplied(module);
        Deadline deadline = Deadline.after(CONFIRM_TIMEOUT);
        List<String> behind = behind(module, window);
        while ((!behind.isEmpty() || !context.members().isSettled())
                && Poll.again(deadline, POLL)) {
            behind = behind(module, window);
        }
        for (String node : context.members().unreachable().keySet()) {
            call.warn("Note: %s is unreachable. It follows as soon as it is back.".formatted(node));
        }
        if (!behind.isEmpty()) {
            throw new CommandFailed(
                            Code.TIMEOUT,
                            "it is set on this node, but %s did not confirm it"
                                    .formatted(String.join(", ", behind)))
                    .advise("check that node with %s", "safekit status");
        }
    }

    private List<String> behind(String module, Window window) {
        return keeper.others(module).entrySet().stream()
                .filter(each -> each.getValue().window().serial() < window.serial())
                .map(Map.Entry::getKey)
                .toList();
    }

    private OverlayDirectories begin(Call call) throws IOException, CommandFailed {
        ProcessIdentity owner = owner(call);
        String packages = call.find(MaintenanceOperations.PACKAGES);
        if (packages != null) {
            beginPackages(List.of(packages.split(" ", -1)), owner, call);
            return new OverlayDirectories(List.of());
        }
        var directories = new ArrayList<String>();
        // If one fails, the keeper cleans up after the others as soon as the owner has exited.
        for (ModuleHome module : selected(call)) {
            for (Path directory : runs.begin(module, owner, call.author(), call)) {
                directories.add(directory.toString());
            }
        }
        return new OverlayDirectories(directories);
    }

    /** The package manager continues in any case, so every module gets its turn. */
    private void beginPackages(List<String> packages, ProcessIdentity owner, Call call)
            throws IOException, CommandFailed {
        var affected = new ArrayList<String>();
        for (ModuleHome module : selected(call)) {
            try {
                if (runs.beginPackages(module, packages, owner, call.author(), call)) {
                    affected.add(module.name());
                }
            } catch (IOException | CommandFailed e) {
                call.warn(
                        "%s could not be prepared: %s. Afterwards, run: safekit status"
                                .formatted(module.name(), e.getMessage()));
            }
        }
        // The hook does not wait for ever, and a history also has points without a name.
        Deadline end = Deadline.after(Duration.ofSeconds(8));
        for (int i = 0; i < affected.size() && !end.hasPassed(); i++) {
            var mark = HistoryOperations.MARK.forModule(affected.get(i));
            var _ =
                    context.handlers()
                            .invoke(mark.with(HistoryOperations.OCCASION, "upgrade"), call);
        }
    }

    /** Restores every module, even if some fail. */
    private void end(Call call) throws IOException, CommandFailed {
        ProcessIdentity owner = owner(call);
        boolean succeeded = call.get(MaintenanceOperations.EXIT_STATUS) == 0;
        Handlers handlers = context.handlers();
        var failures = new ArrayList<CommandFailed>();
        for (String name : context.modules().configured()) {
            ModuleHome module = context.modules().required(name);
            var restart = ControlOperations.RESTART.forModule(name);
            try {
                if (runs.isOwnedBy(module, owner)) {
                    runs.end(module, succeeded, () -> handlers.invoke(restart, call), call);
                }
            } catch (CommandFailed e) {
                failures.add(e);
            } catch (IOException e) {
                failures.add(new CommandFailed(Code.FAILED, name + ": " + e.getMessage()));
            }
        }
        if (!failures.isEmpty()) {
            CommandFailed last = failures.removeLast();
            failures.forEach(each -> call.warn("Error: " + each.sentence()));
            throw last;
        }
    }

    private static ProcessIdentity owner(Call call) throws IOException, CommandFailed {
        int pid = call.get(MaintenanceOperations.OWNER);
        ProcessIdentity owner = ProcessIdentity.of(pid);
        if (owner == null) {
            throw new CommandFailed(Code.NOT_FOUND, "there is no process " + pid);
        }
        return owner;
    }

    /** The modules that the call names, or else all. */
    private List<ModuleHome> selected(Call call) throws IOException, CommandFailed {
        List<String> named = call.find(MaintenanceOperations.MODULES);
        List<String> names =
                named == null
                        ? context.modules().configured()
                        : named.stream().map(String::strip).distinct().toList();
        var selected = new ArrayList<ModuleHome>();
        for (String name : names) {
            selected.add(context.modules().requiredActive(name));
        }
        return selected;
    }

    /** While a command runs, the node must not get the application, lose it, or forget the run. */
    private void refuseDuringRun(Call call) throws IOException, CommandFailed {
        String name = call.module();
        if (!context.modules().isConfigured(name)) {
            return;
        }
        String where = runs.isRunning(context.modules().requiredActive(name)) ? "this node" : "";
        if (call.operation().equals(ControlOperations.SWAP)) {
            for (Map.Entry<String, Announcement> other : keeper.others(name).entrySet()) {
                if (other.getValue().run() == Announcement.Run.RUNNING) {
                    where = other.getKey();
                }
            }
        }
        if (!where.isEmpty()) {
            throw new CommandFailed(
                    Code.BUSY,
                    "%s is refused while a package manager or safekit maintenance run is running for %s on %s"
                            .formatted(call.operation().name(), name, where));
        }
    }

    /** Custom checkers give commands themselves, so they are held back here. */
    private void refuseChecker(Call call) throws CommandFailed {
        if (call.isAutomatic() && keeper.refusesChecker(call.module())) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "%s is in maintenance, so %s with -i is refused"
                                    .formatted(call.module(), call.operation().name()))
                    .advise("To end it: %s", "safekit maintenance off -m " + call.module());
        }
    }
}
