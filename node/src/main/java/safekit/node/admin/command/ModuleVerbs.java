package safekit.node.admin.command;

import java.io.IOException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import safekit.api.CommandFailed;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.service.Mode;
import safekit.core.failover.LoopCounter;
import safekit.core.failover.LoopLimit;
import safekit.core.local.LocalMessage.Request;
import safekit.core.mirror.Command;
import safekit.core.mirror.Order;
import safekit.node.admin.install.Modules;
import safekit.node.admin.operation.DateArgument;
import safekit.node.admin.supervision.BootStarts;
import safekit.node.admin.supervision.Endings;
import safekit.node.admin.supervision.ModuleStates;
import safekit.node.admin.supervision.StartMark;
import safekit.node.admin.supervision.Stops;
import safekit.node.admin.supervision.SupervisedProcess;
import safekit.node.admin.supervision.Supervisor;
import safekit.node.admin.warden.Records;
import safekit.node.home.ModuleHome;
import safekit.node.local.Answer;
import safekit.node.order.OrderWords;
import safekit.node.store.KeptLoopCounter;

/** The commands that start and stop modules and change their states. */
public final class ModuleVerbs {
    private static final long POLL_NANOS = 50_000_000;

    private final Modules modules;
    private final Supervisor supervisor;
    private final BootStarts boots;
    private final ModuleStates states;
    private final Stops stops;
    private final Records records;
    private final Endings endings;

    public ModuleVerbs(
            Modules modules,
            Supervisor supervisor,
            BootStarts boots,
            ModuleStates states,
            Stops stops,
            Records records) {
        this.modules = modules;
        this.supervisor = supervisor;
        this.boots = boots;
        this.states = states;
        this.stops = stops;
        this.records = records;
        this.endings = new Endings(records);
    }

    public void register(Commands commands) {
        for (Command command :
                new Command[] {Command.start, Command.prim, Command.primforce, Command.second}) {
            commands.modifyWithCode(
                    command.name(), (call, answer) -> start(command, 0, call, answer));
        }
        for (Command command : new Command[] {Command.restart, Command.stopstart, Command.swap}) {
            commands.modifyWithCode(command.name(), (call, answer) -> order(command, call, answer));
        }
        commands.modifyWithCode("secondforce", this::secondForce);
        commands.modifyWithCode("stop", this::stop);
        commands.modify("forcestop", this::forceStop);
        commands.modify(
                "shutdown",
                (call, answer) -> {
                    boots.cancelAll();
                    modules.configured().forEach(stops::ordered);
                    stopAll(call.author(), answer::error);
                });
        new WaitVerbs(modules, supervisor, boots, states, endings).register(commands);
        commands.modifyWithCode("incloop", (call, answer) -> loop("inc", call, answer));
        commands.modifyWithCode("resetloop", (call, answer) -> loop("reset", call, answer));
        commands.query("checkloop", (call, answer) -> loop("check", call, answer));
    }

    /**
     * Does {@code secondforce}: starts a secondary whose data is trusted, except for files that
     * were modified after a date.
     */
    private int secondForce(Invocation call, Answer answer) throws IOException, CommandFailed {
        long since = DateArgument.parse(call.required("date"), ZoneId.systemDefault());
        if (since <= 0) {
            throw new CommandFailed("'%s' is before 1970".formatted(call.text("date")));
        }
        return start(Command.second, since, call, answer);
    }

    private int start(Command command, long since, Invocation call, Answer answer)
            throws IOException, CommandFailed {
        ModuleHome module = modules.requiredActive(call.module());
        String name = module.name();
        if (command != Command.start) {
            refuseUnlessMirror(name, command.name());
        }
        stops.awaitEnd(name, command.name(), answer);
        if (supervisor.runs(name)) {
            if (since != 0 || call.has("discard")) {
                throw new CommandFailed(
                        "the module %1$s is running: stop it first with safekit stop -m %1$s"
                                .formatted(name));
            }
            return order(command, call, answer);
        }
        boolean awaited = boots.awaits(name);
        stops.await(name, command.name(), () -> boots.prepare(name));
        long mark = records.lastLine(name);
        var order = new Order(command, call.has("fullsync"), author(call), false, "");
        try {
            supervisor.start(name, order.withSince(since).withDiscard(call.has("discard")));
        } catch (CommandFailed refused) {
            if (awaited && command == Command.start && supervisor.runs(name)) {
                return 0; // It has started by itself, after the same wait.
            }
            throw refused;
        }
        StartMark.of(module).set();
        var decision = new StartDecision(supervisor, states, records);
        if (command == Command.start) {
            decision.awaitBegin(name, mark, answer);
        } else {
            decided(module, command, decision, mark, answer);
        }
        return 0;
    }

    /**
     * Refuses a command that is only for mirrors. The process of the module would do that too, but
     * perhaps none runs.
     */
    private void refuseUnlessMirror(String module, String command)
            throws IOException, CommandFailed {
        ModuleConfig config = modules.active(module);
        if (config != null && config.mode() != Mode.MIRROR) {
            throw new CommandFailed(command + " is for mirror modules only");
        }
    }

    private void decided(
            ModuleHome module, Command command, StartDecision decision, long mark, Answer answer)
            throws IOException, CommandFailed {
        try {
            decision.await(module.name(), command, mark, answer);
        } catch (CommandFailed refused) {
            StartMark.of(module).clear();
            throw refused;
        }
    }

    private int stop(Invocation call, Answer answer) throws IOException, CommandFailed {
        ModuleHome module = modules.required(call.module());
        stops.ordered(module.name());
        if (!call.counted()) {
            StartMark.of(module).clear();
        }
        boots.cancel(module);
        if (supervisor.isStopped(module.name())) {
            return 0;
        }
        try {
            return orderToStop(module.name(), call, answer);
        } catch (IOException | CommandFailed e) {
            // The process died meanwhile, perhaps before it heard the order, and would restart.
            if (supervisor.isStopped(module.name())) {
                return 0;
            }
            throw e;
        }
    }

    /**
     * Orders the process to stop. Its end is noted for that process only, because it may end at
     * once and somebody else may start another one.
     */
    private int orderToStop(String name, Invocation call, Answer answer)
            throws IOException, CommandFailed {
        SupervisedProcess ordered = supervisor.process(name);
        int code = order(Command.stop, call, answer);
        if (code == 0 && ordered != null) {
            ordered.endsForGood(false);
        }
        return code;
    }

    /** Gives the order to the process of the module, which prints the reason when it refuses. */
    private int order(Command command, Invocation call, Answer answer)
            throws IOException, CommandFailed {
        String module = modules.requiredActive(call.module()).name();
        return supervisor.questions().askPatiently(module, request(command, call), answer::pass);
    }

    private static Request request(Command command, Invocation call) {
        var order = new Order(command, call.has("fullsync"), author(call), call.counted(), "");
        return OrderWords.request(call.has("nosync") ? order.withoutSync() : order);
    }

    /** The text behind an action in the log. Failover rules bring a text of their own. */
    private static String author(Invocation call) {
        return "called by " + call.author();
    }

    /** Asks the process to stop and kills it when it does not end in time. */
    private void forceStop(Invocation call, Answer answer) throws IOException, CommandFailed {
        ModuleHome home = modules.required(call.module());
        String module = home.name();
        stops.ordered(module);
        StartMark.of(home).clear();
        boots.cancel(home);
        if (supervisor.isStopped(module)) {
            supervisor.hurry(module);
            return;
        }
        SupervisedProcess process = supervisor.process(module);
        if (process != null) {
            process.endsForGood(true);
        }
        Duration patience = supervisor.settings().patience(module);
        Thread asking =
                Thread.ofPlatform()
                        .daemon()
                        .start(() -> askToStop(module, request(Command.forcestop, call)));
        try {
            asking.join(patience);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        int seconds = Math.toIntExact(Math.max(1, patience.toSeconds()));
        if (!states.await(module, state -> !supervisor.runs(module), seconds, answer)) {
            supervisor.killForGood(module);
        }
    }

    private void askToStop(String module, Request request) {
        try {
            supervisor.questions().ask(module, request, output -> {});
        } catch (IOException e) {
            supervisor.killForGood(module);
        }
    }

    /**
     * Orders all running modules to stop and waits for their end. A module that does not answer yet
     * is asked again. One that hangs is killed by its {@code LifeCheck}. One that died does not
     * restart.
     *
     * @param sink receives sentences for the user
     */
    public void stopAll(String author, Consumer<String> sink) {
        Request order = OrderWords.request(Order.by(author, Command.shutdown));
        Set<String> ordered = new HashSet<>();
        for (List<String> left = supervisor.running();
                !left.isEmpty();
                left = supervisor.running()) {
            for (String module : left) {
                if (hasProcess(module, sink)
                        && !ordered.contains(module)
                        && isOrdered(module, order, sink)) {
                    ordered.add(module);
                }
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private boolean hasProcess(String module, Consumer<String> sink) {
        try {
            return !supervisor.isStopped(module);
        } catch (IOException e) {
            sink.accept("%s: %s".formatted(module, e.getMessage()));
            return false;
        }
    }

    private boolean isOrdered(String module, Request order, Consumer<String> sink) {
        try {
            int code =
                    supervisor
                            .questions()
                            .ask(
                                    module,
                                    order,
                                    output -> sink.accept(output.text().stripTrailing()));
            return code == 0;
        } catch (IOException e) {
            return false;
        }
    }

    private int loop(String act, Invocation call, Answer answer) throws IOException, CommandFailed {
        ModuleHome module = modules.requiredActive(call.module());
        ModuleConfig config = modules.active(module.name());
        if (config != null && !supervisor.runs(module.name())) {
            return loopOfStopped(act, module, config.service().loopLimit());
        }
        Request request = Request.of("safeadmin", "loop", act, call.author());
        return supervisor.questions().askPatiently(module.name(), request, answer::pass);
    }

    /**
     * Changes or checks the loop counter of a module that does not run. Exit code 1 means only that
     * the limit is reached.
     */
    private static int loopOfStopped(String act, ModuleHome module, LoopLimit limit)
            throws IOException {
        long now = System.currentTimeMillis() / 1000;
        KeptLoopCounter kept = KeptLoopCounter.open(module);
        LoopCounter counter = kept.read(now);
        if (act.equals("check")) {
            return counter.limitReached(now, limit) ? 1 : 0;
        }
        LoopCounter.Counted next =
                act.equals("inc")
                        ? counter.increment(now, limit)
                        : new LoopCounter.Counted(
                                LoopCounter.startedAt(now), LoopCounter.Outcome.PROCEED);
        kept.write(next.counter());
        return next.outcome() == LoopCounter.Outcome.PROCEED ? 0 : 1;
    }
}
