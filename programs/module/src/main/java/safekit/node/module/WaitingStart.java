package safekit.node.module;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.maintenance.Observation;
import safekit.core.ha.mirror.Command;
import safekit.node.module.report.Journal;
import safekit.node.module.report.ResourceBoard;
import safekit.node.order.ModuleCommandCodec;
import safekit.node.order.ModuleStart;
import safekit.node.setup.ActiveCluster;
import safekit.node.setup.StartDeferredException;
import safekit.node.store.ResourceStore;

/** Keeps a module in WAIT NotReady until it can start. It only logs why and answers safeadmin. */
final class WaitingStart {
    private static final long RETRY_MILLIS = 500;
    private static final DisplayState WAIT = new DisplayState(ModuleState.WAIT, Substate.NotReady);
    private static final DisplayState STOP = new DisplayState(ModuleState.STOP, Substate.NotReady);

    private final Journal journal;
    private final ResourceBoard board;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile String reason = "";

    private WaitingStart(Journal journal, ResourceStore store) {
        this.journal = journal;
        board = new ResourceBoard(store, () -> 0);
    }

    /** Begins a module. */
    @FunctionalInterface
    interface Starter {
        /** Throws {@link StartDeferredException} if the start can be retried. */
        ModuleProcess begin() throws IOException;
    }

    /** Begins the module as soon as it can. Returns null when it was stopped before. */
    static @Nullable ModuleProcess await(
            ModuleStart start, Journal journal, ModuleFeed feed, Starter starter)
            throws IOException, InterruptedException {
        while (true) {
            try {
                return starter.begin();
            } catch (StartDeferredException obstacle) {
                if (!awaitReady(start, journal, feed, obstacle)) {
                    return null;
                }
            }
        }
    }

    /** Waits until the module can begin. Returns false when it was stopped. */
    private static boolean awaitReady(
            ModuleStart start, Journal journal, ModuleFeed feed, StartDeferredException obstacle)
            throws IOException, InterruptedException {
        try (var store = new ResourceStore(start.module().resources())) {
            store.clear();
            var waiting = new WaitingStart(journal, store);
            waiting.setState(WAIT);
            waiting.logReason(obstacle);
            try (var _ = ModuleSocket.open(start.module().socket(), feed, waiting::answer)) {
                boolean ready = waiting.awaitReady(start);
                if (!ready) {
                    waiting.setState(STOP);
                }
                return ready;
            }
        }
    }

    private boolean awaitReady(ModuleStart start) throws InterruptedException {
        while (!stopped.await(RETRY_MILLIS, TimeUnit.MILLISECONDS)) {
            try {
                ActiveCluster.check(start.module(), start.moduleId(), start.nodeName());
                return true;
            } catch (StartDeferredException obstacle) {
                logReason(obstacle);
            } catch (IOException other) {
                return true; // The next attempt to begin shows this reason.
            }
        }
        return false;
    }

    private void setState(DisplayState state) {
        board.set("state.local", state.toString(), "heart");
        journal.write(Message.LOCAL_STATE.line(state), 0);
    }

    private void logReason(StartDeferredException obstacle) {
        String now = String.valueOf(obstacle.getMessage());
        if (!now.equals(reason)) {
            journal.write(Message.START_WAITS.line(now), 0);
        }
        reason = now;
    }

    /**
     * Answers safeadmin. Switches need no work here, because safeadmin stores them and the module
     * reads them when it begins.
     */
    private Requests.Answer answer(List<String> words) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        return switch (verb) {
            // A module that waits keeps no other node from moving to another cluster.
            case "pulse" ->
                    Requests.Answer.ok(
                            "ASKING %s 0 cluster=%s epoch=0\n"
                                    .formatted(WAIT, words.size() > 2 ? words.get(2) : "0"));
            case "state" -> Requests.Answer.ok(board.print());
            case "get" -> Requests.value(board, Requests.word(words, 1));
            case ModuleCommandCodec.VERB -> submitCommand(ModuleCommandCodec.read(words).command());
            case "config", "cluster", "boot", "checker", "failover" -> Requests.Answer.ok("");
            case MaintenanceMode.NAME -> Requests.Answer.ok(Observation.STANDBY.print());
            default -> Requests.Answer.error("the module waits: " + reason);
        };
    }

    private Requests.Answer submitCommand(Command command) {
        return switch (command) {
            case stop, forcestop, shutdown -> {
                stopped.countDown();
                yield Requests.Answer.ok("");
            }
            case start -> Requests.Answer.ok("");
            default -> Requests.Answer.error("the module waits: " + reason);
        };
    }
}
