package safekit.node.module;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.Errd;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.diagnostics.message.CalledBy;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.status.ApplicationProblems;
import safekit.core.ha.checker.ActiveClasses;
import safekit.core.ha.checker.Windows;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.ha.recovery.Observation;
import safekit.linux.process.RunningScript;
import safekit.linux.process.ScriptEnd;
import safekit.linux.process.ScriptRunner;
import safekit.node.errd.ApplicationCheck;
import safekit.node.errd.ModuleServices;
import safekit.node.errd.ProcessMonitor;
import safekit.node.errd.Systemctl;
import safekit.node.script.OrphanedScript;

/**
 * Decides what follows when processes or services do not run as {@code <errd>} says
 * (docs/manual/processes.md). Confined to the event loop.
 */
final class MonitoredProcesses implements ProcessMonitor.Results, AutoCloseable {
    private final ProcessMonitor monitor;
    private final ApplicationCheck check;
    private final ModuleParts parts;
    private final Set<String> handlers = new HashSet<>();
    private final Queue<Due> due = new ArrayDeque<>();
    private ActiveClasses classes = ActiveClasses.NONE;
    private Windows windows = Windows.CLOSED;
    private boolean on = true;
    private boolean acting = true;
    private @Nullable Problem lastMissing;

    /** A command that a failure asks for, and its cause. */
    private record Due(ModuleCommand order, long cause) {}

    /** Monitors nothing before a class is active. */
    MonitoredProcesses(ModuleParts parts, ModuleConfig config) {
        this.parts = parts;
        monitor = new ProcessMonitor(errd(config), this, parts::post, parts.ownProcesses());
        monitor.setSystemdFirst(config.service().escalates());
        check =
                new ApplicationCheck(
                        parts.home().name(),
                        config,
                        parts.problems(),
                        Systemctl.SYSTEM,
                        parts.ownProcesses());
    }

    private static Errd errd(ModuleConfig config) {
        Errd errd = config.errd();
        return errd == null ? Errd.NOTHING : errd;
    }

    /**
     * Applies a new configuration. A program that repairs a process goes on when that process is
     * not monitored any more. Its result still counts, because it may have left the application
     * half started.
     */
    void reconfigure(ModuleConfig config) {
        check.reconfigure(config);
        monitor.reconfigure(errd(config));
        monitor.setSystemdFirst(config.service().escalates());
    }

    /** Gives all resources the value init, before the first script. */
    void declare() {
        monitor.declare();
    }

    /** Sets the open windows. {@code wanted} is false after {@code safekit errd off}. */
    void show(Windows now, boolean wanted) {
        windows = now;
        on = wanted;
        show();
    }

    /**
     * Called when the module starts. Forgets the classes that were enabled before its last stop.
     */
    void begins() {
        classes = ActiveClasses.NONE;
        show();
    }

    /** Does {@code safekit errd enable} and {@code disable}. */
    void enable(String name, boolean active) {
        classes = active ? classes.enable(name) : classes.disable(name);
        show();
    }

    /** Sets whether failures trigger their actions. At the end of maintenance they do not yet. */
    void setActing(boolean wanted) {
        acting = wanted;
        if (!acting) {
            due.clear();
        }
    }

    /** The thread of the scripts does the work, so that a later stop script cannot overtake it. */
    void restartServices(List<MonitoredProcess> services) {
        for (MonitoredProcess each : services) {
            String text = "Restarting the service " + each.name();
            parts.journal().write(Message.PRINT_EVENT.line(text).from(CalledBy.ERRD));
            monitor.restarted(each);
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

    /** Whether an element that clients depend on is not known to be running. */
    boolean lacksServer() {
        return !monitor.unconfirmed().stream()
                .allMatch(each -> parts.config().isHelper(each) || check.awaitsStart(each));
    }

    List<String> starting() {
        return monitor.starting();
    }

    List<String> activeResources() {
        return monitor.activeResources();
    }

    /** The process or service whose absence has triggered the latest action. */
    @Nullable Problem lastMissing() {
        return lastMissing;
    }

    Set<String> classes() {
        return monitor.classes();
    }

    private void show() {
        monitor.show(name -> on ? classes.number(name, windows) : 0);
        check.expect(
                name -> windows.number(name) != 0 || classes.number(name, windows) != 0,
                name -> on && acting && classes.number(name, windows) != 0);
    }

    /** Describes each monitored element in a line. */
    String describe() {
        return monitor.describe();
    }

    /** Passes on the commands that failures request, each with its cause set in the journal. */
    void takeDue(Consumer<ModuleCommand> receiver) {
        for (Due next = due.poll(); next != null; next = due.poll()) {
            parts.journal().follows(next.cause());
            receiver.accept(next.order());
        }
    }

    @Override
    public void set(String resource, String value) {
        parts.board().set(resource, value, CalledBy.ERRD);
    }

    @Override
    public void remove(String resource) {
        parts.board().remove(resource);
    }

    @Override
    public void failed(MonitoredProcess process, int running, boolean again) {
        String name = process.name();
        boolean idle = again && process.action().equals("noaction");
        if (idle || !acting || handlers.contains(name) || check.awaitsStart(process)) {
            return;
        }
        Message missing =
                process.service() ? Message.SERVICE_NOT_RUNNING : Message.PROCESS_NOT_RUNNING;
        boolean tooFew = running < process.required();
        var line =
                tooFew
                        ? missing.line(name)
                        : Message.PROCESS_RUNS_TOO_OFTEN.line(name, running, process.atMost());
        if (!again || !parts.recovery().isOn()) {
            parts.journal().write(line);
        }
        lastMissing = tooFew ? ApplicationProblems.notRunning(parts.home().name(), process) : null;
        if (process.hasHandler()) {
            handle(process);
        } else if (!process.action().equals("noaction")) {
            order(process, Command.valueOf(process.action()), process.restartServices());
        }
    }

    private void order(MonitoredProcess process, Command command, List<String> services) {
        String author = "called by " + CalledBy.ERRD;
        var order = new ModuleCommand(command, false, author, true, String.join(", ", services));
        if (parts.recovery().observe(new Observation.ProcessFailed(process, order))) {
            return;
        }
        due.add(new Due(order, parts.journal().cause()));
        if (monitor.isImmediate()) {
            parts.loop().turnSoon();
        }
    }

    private void handle(MonitoredProcess process) {
        OrphanedScript noted = OrphanedScript.ofProgram(parts.home(), "proc." + process.name());
        String file = process.action();
        String name = file.substring(file.lastIndexOf('/') + 1);
        prune();
        handlers.add(process.name());
        RunningScript _ =
                ScriptRunner.start(
                        parts.scripts()
                                .inModuleGroup(parts.scripts().program(name, file, List.of())),
                        noted::note,
                        end -> {
                            noted.forget();
                            parts.post(() -> handled(process, end));
                        });
    }

    /**
     * Deletes old userlogs: a handler that fixes nothing runs repeatedly, each time with a new one.
     */
    private void prune() {
        try {
            parts.scripts().pruneUserlogs();
        } catch (IOException unreadable) {
            parts.journal().trace("cannot delete old userlogs: " + unreadable.getMessage(), 0);
        }
    }

    /**
     * Takes the result of a program that repairs a process. Exit code 0 means that it has done
     * everything, and has called {@code incloop} itself.
     */
    private void handled(MonitoredProcess process, ScriptEnd end) {
        handlers.remove(process.name());
        if (end instanceof ScriptEnd.Killed) {
            return;
        }
        if (!end.equals(new ScriptEnd.Exited(0))) {
            String how = end instanceof ScriptEnd.Exited(int code) ? "" + code : "" + end;
            parts.journal().write(Message.SCRIPT_FAILED.line(process.action(), how));
            order(process, Command.stopstart, List.of());
        }
    }

    @Override
    public void unknown(String why) {
        parts.journal().write(Message.SERVICES_UNKNOWN.line(why));
    }

    @Override
    public void note(String text) {
        parts.journal().trace(text, 0);
    }

    /** Ends the programs that still repair something. */
    @Override
    public void close() {
        monitor.close();
        for (String name : handlers) {
            try {
                OrphanedScript.ofProgram(parts.home(), "proc." + name).end();
            } catch (IOException survives) {
                parts.journal()
                        .trace(
                                "cannot kill the handler of " + name + ": " + survives.getMessage(),
                                0);
            }
        }
    }
}
