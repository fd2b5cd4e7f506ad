package safekit.node.admin.control;

import java.io.IOException;
import safekit.api.CommandFailed;
import safekit.api.catalog.ControlOperations;
import safekit.api.control.LoopStatus;
import safekit.core.config.module.ModuleConfig;
import safekit.core.ha.failover.LoopCounter;
import safekit.core.ha.failover.LoopLimit;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.supervision.ModuleReply;
import safekit.node.home.ModuleHome;
import safekit.node.store.LoopCounterFile;

/** Changes and checks a module's counter of automatic repairs, which {@code maxloop} limits. */
record LoopHandlers(DaemonContext context) {
    /** The names are those of the request to a module process. */
    private enum Action {
        inc,
        reset,
        check
    }

    void register(Handlers handlers) {
        handlers.add(ControlOperations.INCLOOP, call -> run(Action.inc, call));
        handlers.addAction(ControlOperations.RESETLOOP, call -> run(Action.reset, call));
        handlers.add(ControlOperations.CHECKLOOP, call -> run(Action.check, call));
    }

    private LoopStatus run(Action action, Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        ModuleConfig config = context.modules().active(module.name());
        if (config != null && !context.runs(module.name())) {
            return runOnStored(action, module, config.service().loopLimit());
        }
        ModuleReply reply =
                context.calls().call(module.name(), "loop", action.name(), call.author());
        if (reply.code() != 0 && reply.errors().isEmpty()) {
            return new LoopStatus(true);
        }
        reply.accepted(call);
        return new LoopStatus(false);
    }

    private static LoopStatus runOnStored(Action action, ModuleHome module, LoopLimit limit)
            throws IOException {
        long now = System.currentTimeMillis() / 1000;
        LoopCounterFile stored = LoopCounterFile.open(module);
        LoopCounter counter = stored.read(now);
        return switch (action) {
            case check -> new LoopStatus(counter.limitReached(now, limit));
            case reset -> {
                stored.write(LoopCounter.startedAt(now));
                yield new LoopStatus(false);
            }
            case inc -> {
                LoopCounter.Counted next = counter.increment(now, limit);
                stored.write(next.counter());
                yield new LoopStatus(next.outcome() != LoopCounter.Outcome.PROCEED);
            }
        };
    }
}
