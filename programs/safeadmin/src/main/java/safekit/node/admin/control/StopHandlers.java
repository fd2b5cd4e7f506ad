package safekit.node.admin.control;

import java.io.IOException;
import java.time.Duration;
import safekit.api.CommandFailed;
import safekit.api.catalog.ControlOperations;
import safekit.core.ha.mirror.Command;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.admin.platform.supervision.BootStarts;
import safekit.node.admin.platform.supervision.Shutdown;
import safekit.node.admin.platform.supervision.StartMark;
import safekit.node.admin.platform.supervision.SupervisedProcess;
import safekit.node.home.ModuleHome;
import safekit.node.order.ModuleCommandCodec;

/** Stops modules on this node. */
record StopHandlers(DaemonContext context, BootStarts boots, Records records) {
    private static final Duration TO_EXIT = Duration.ofSeconds(5);

    void register(Handlers handlers) {
        handlers.addAction(ControlOperations.STOP, this::stop);
        handlers.addAction(ControlOperations.FORCESTOP, this::forceStop);
        handlers.addAction(ControlOperations.SHUTDOWN, this::shutdown);
    }

    private void stop(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.installed(call);
        String name = module.name();
        context.stops().requested(name);
        if (!call.isAutomatic()) {
            StartMark.of(module).clear();
        }
        boots.cancel(module);
        if (context.supervisor().isStopped(name)) {
            return;
        }
        // Look it up first: it may exit at once, and another command may start the next one.
        SupervisedProcess process = context.supervisor().process(name);
        var transition = new Transition(context, records, call);
        try {
            new ModuleCommands(context).send(ModuleCommands.order(Command.stop, false, call), call);
        } catch (IOException | CommandFailed e) {
            // If the process has died meanwhile, this also cancels its restart. One that was
            // already stopping closes the connection just before it exits.
            Duration limit = e instanceof IOException ? TO_EXIT : Duration.ZERO;
            if (Poll.until(
                    limit, Duration.ofMillis(50), () -> context.supervisor().isStopped(name))) {
                return;
            }
            throw e;
        }
        if (process == null) {
            return;
        }
        if (call.isAutomatic()) {
            // Recovery may turn a script's stop into a restart. The next life check tells.
            process.setStopsByItself(true);
        } else {
            process.preventRestart(false);
        }
        transition.expectExit(process);
    }

    /** Asks the process to stop, and kills it if it does not exit in time. */
    private void forceStop(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.installed(call);
        String name = module.name();
        context.stops().requested(name);
        StartMark.of(module).clear();
        boots.cancel(module);
        if (context.supervisor().isStopped(name)) {
            context.supervisor().abortCleanup(name);
            return;
        }
        SupervisedProcess process = context.supervisor().process(name);
        if (process != null) {
            process.preventRestart(true);
        }
        Duration timeout = context.settings().hangTimeout(name);
        Request request =
                ModuleCommandCodec.request(ModuleCommands.order(Command.forcestop, false, call));
        Thread asking = Threads.start("forcestop of " + name, () -> askToStop(name, request));
        Interrupts.run(() -> asking.join(timeout));
        int seconds = Math.toIntExact(Math.max(1, timeout.toSeconds()));
        if (!context.states().await(name, _ -> !context.runs(name), seconds, call)) {
            context.supervisor().killWithoutRestart(name);
        }
    }

    private void askToStop(String module, Request request) {
        try {
            context.calls().ask(module, request, _ -> {});
        } catch (IOException noAnswer) {
            context.supervisor().killWithoutRestart(module);
        }
    }

    private void shutdown(Call call) throws IOException {
        boots.cancelAll();
        context.modules().configured().forEach(context.stops()::requested);
        new Shutdown(context.supervisor()).stopAll(call.author(), call::warn);
    }
}
