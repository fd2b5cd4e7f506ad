package safekit.node.admin.control;

import java.io.IOException;
import java.time.ZoneId;
import safekit.api.CommandFailed;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.ImportOperations;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.DateArgument;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.admin.platform.supervision.BootStarts;
import safekit.node.admin.platform.supervision.StartMark;
import safekit.node.admin.platform.supervision.Supervisor;
import safekit.node.home.ModuleHome;

/** Starts and restarts modules, and switches them over. */
record StartHandlers(DaemonContext context, BootStarts boots, Records records) {
    void register(Handlers handlers) {
        handlers.addAction(ControlOperations.START, call -> start(Command.start, call));
        handlers.addAction(ControlOperations.PRIM, this::prim);
        handlers.addAction(ControlOperations.PRIMFORCE, call -> start(Command.primforce, call));
        handlers.addAction(ControlOperations.KEEP_HERE, this::keep);
        handlers.addAction(ControlOperations.SECOND, this::second);
        handlers.addAction(ControlOperations.SECONDFORCE, this::secondForce);
        handlers.addAction(ControlOperations.RESTART, call -> restart(Command.restart, call));
        handlers.addAction(ControlOperations.STOPSTART, call -> restart(Command.stopstart, call));
        handlers.addAction(ControlOperations.SWAP, this::swap);
    }

    private void start(Command command, Call call) throws IOException, CommandFailed {
        start(new Start(command, false, false, 0), call);
    }

    private void prim(Call call) throws IOException, CommandFailed {
        start(new Start(Command.prim, call.has(ControlOperations.FULLSYNC), false, 0), call);
    }

    /** Returns when the application has started. */
    private void keep(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        context.handlers().runGuards(ControlOperations.PRIMFORCE, call);
        context.stops().awaitEnd(module.name(), Command.keep.name(), call);
        if (!context.states().of(module.name()).state().serves()) {
            cutOverImport(true, call);
        }
        var transition = new Transition(context, records, call);
        if (context.runs(module.name())) {
            new ModuleCommands(context).send(ModuleCommands.order(Command.keep, false, call), call);
        } else {
            launch(
                    module,
                    new Start(Command.keep, call.has(ControlOperations.FULLSYNC), false, 0),
                    call);
        }
        transition.follow(now -> now.isReady() && now.state().serves(), call);
    }

    /** If the module has a pending import, this is where its source stops. */
    private void cutOverImport(boolean isForced, Call call) throws IOException, CommandFailed {
        var cutover = ImportOperations.CUTOVER.forModule(call.module());
        var _ = context.handlers().invoke(cutover.with(ImportOperations.FORCED, isForced), call);
    }

    private void second(Call call) throws IOException, CommandFailed {
        boolean fullsync = call.has(ControlOperations.FULLSYNC);
        start(new Start(Command.second, fullsync, call.has(ControlOperations.DISCARD), 0), call);
    }

    private void secondForce(Call call) throws IOException, CommandFailed {
        String date = call.get(ControlOperations.SINCE);
        long since = DateArgument.parse(date, ZoneId.systemDefault());
        if (since <= 0) {
            throw CommandFailed.invalid("'%s' is before 1970".formatted(date));
        }
        start(new Start(Command.second, false, false, since), call);
    }

    /**
     * How to start a module.
     *
     * @param since files modified before this time, in epoch seconds, are not resynced; 0 for none
     */
    private record Start(Command command, boolean fullsync, boolean discard, long since) {}

    private void start(Start start, Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        String name = module.name();
        Command command = start.command();
        if (command != Command.start) {
            new ModuleCommands(context).requireMirror(name, command.name());
            ModuleConfig config = context.modules().readable(name);
            if (config != null && config.directories().isEmpty()) {
                call.warnIgnored(
                        "without replicated directories",
                        ControlOperations.FULLSYNC,
                        ControlOperations.DISCARD,
                        ControlOperations.SINCE);
            }
        }
        context.stops().awaitEnd(name, command.name(), call);
        if (command == Command.prim || command == Command.primforce) {
            cutOverImport(command == Command.primforce, call);
        }
        new Transition(context, records, call).expectStart();
        if (!context.runs(name)) {
            launch(module, start, call);
        } else if (start.since() != 0 || start.discard()) {
            throw Supervisor.refusal(name, "is running");
        } else {
            new ModuleCommands(context)
                    .send(ModuleCommands.order(command, start.fullsync(), call), call);
        }
    }

    private void launch(ModuleHome module, Start start, Call call)
            throws IOException, CommandFailed {
        String name = module.name();
        Command command = start.command();
        boolean startsAtBoot = boots.awaits(name);
        context.stops().await(name, command.name(), () -> boots.prepare(name));
        long lastLogLine = records.lastLine(name);
        var order =
                new ModuleCommand(
                        command, start.fullsync(), "called by " + call.author(), false, "");
        try {
            context.supervisor()
                    .start(
                            name,
                            order.withSince(start.since())
                                    .withDiscard(start.discard())
                                    .withAtOnce(
                                            command == Command.primforce
                                                    && call.has(ControlOperations.AT_ONCE)));
        } catch (CommandFailed refused) {
            if (startsAtBoot && command == Command.start && context.runs(name)) {
                return; // The start at boot was waiting for the same thing, and came first.
            }
            throw refused;
        }
        StartMark.of(module).set();
        var decision = new StartDecision(context, records, name, lastLogLine, call);
        if (command == Command.start) {
            decision.awaitBegin();
            return;
        }
        try {
            decision.await(command);
        } catch (CommandFailed refused) {
            StartMark.of(module).clear();
            throw refused;
        }
        var ownership = new BootOwnership(module);
        if (!ownership.isComplete()) {
            ownership.completeIfDue(context.modules(), context.states().of(name).state(), call);
        }
    }

    private void restart(Command command, Call call) throws IOException, CommandFailed {
        boolean wasPrimary =
                context.states().of(context.configured(call).name()).state() == ModuleState.PRIM;
        var transition = new Transition(context, records, call);
        new ModuleCommands(context).send(ModuleCommands.order(command, false, call), call);
        transition.showOrExpectStart(DisplayState::isReady, wasPrimary);
    }

    private void swap(Call call) throws IOException, CommandFailed {
        ModuleCommand order = ModuleCommands.order(Command.swap, false, call);
        boolean nosync = call.has(ControlOperations.NOSYNC);
        String module = context.configured(call).name();
        boolean wasPrimary = context.states().of(module).state().serves();
        var transition = new Transition(context, records, call);
        new ModuleCommands(context).send(nosync ? order.withoutSync() : order, call);
        transition.showOrExpectStart(now -> isSwitchedOver(now, wasPrimary, nosync), true);
    }

    private static boolean isSwitchedOver(DisplayState now, boolean wasPrimary, boolean nosync) {
        if (wasPrimary && nosync) {
            return now.equals(new DisplayState(ModuleState.WAIT, Substate.NotReady));
        }
        return now.isReady() && now.state().serves() != wasPrimary;
    }
}
