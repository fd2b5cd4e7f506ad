package safekit.node.module;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.util.List;
import safekit.core.config.module.service.Service;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.RecoveryProblems;
import safekit.core.ha.failover.LoopCounter;
import safekit.core.ha.failover.LoopLimit;
import safekit.core.ha.maxloop.LoopGate;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.node.module.report.ResourceBoard;
import safekit.node.store.LoopCounterFile;

/**
 * Counts automatic restarts of a module on this node and knows when there are too many
 * (docs/manual/failover-rules.md). The count is on the disk, and two resources show it. Confined to
 * the event loop.
 */
final class MaxLoop {
    private static final String BY = "heart";

    private final LoopCounterFile file;
    private final ResourceBoard board;
    private LoopLimit limit;
    private LoopCounter counter;
    private String storeError = "";

    MaxLoop(LoopCounterFile file, Service service, ResourceBoard board) {
        this.file = file;
        this.board = board;
        limit = service.loopLimit();
        counter = file.read(now());
        board.set("heart.stopstartloop", Long.toString(counter.initEpochSeconds()), BY);
        board.set("heart.maxloop", "false", BY);
    }

    /** Takes the limit of another configuration. The count stays. */
    void reconfigure(Service service) {
        limit = service.loopLimit();
    }

    /**
     * Counts an automatic command. Returns what becomes of it: above the limit the module stops.
     */
    LoopGate.Passed pass(ModuleCommand command) {
        LoopGate.Passed passed = LoopGate.pass(command, counter, now(), limit);
        update(passed.counter(), passed.outcome());
        return passed;
    }

    /** Does {@code incloop}. Returns false when the count is above the limit. */
    boolean increment() {
        LoopCounter.Counted counted = counter.increment(now(), limit);
        update(counted.counter(), counted.outcome());
        return counted.outcome() == LoopCounter.Outcome.PROCEED;
    }

    /** Does {@code checkloop}: whether the limit is reached. */
    boolean limitReached() {
        return counter.limitReached(now(), limit);
    }

    /** A sentence about the automatic restarts so far; empty if there was none. */
    Text restarts() {
        return counter.count() == 0
                ? Text.empty()
                : phrase(
                        "application.restarts",
                        Math.min(counter.count(), limit.maxloop()),
                        limit.maxloop());
    }

    /** Reports the restarts that count towards the limit now. */
    List<Problem> problems(String module) {
        int count = counter.current(now(), limit);
        return count == 0
                ? List.of()
                : List.of(RecoveryProblems.restarted(module, count, limit.maxloop()));
    }

    /** Does {@code resetloop}. */
    void reset() {
        update(LoopCounter.startedAt(now()), LoopCounter.Outcome.PROCEED);
    }

    /** Why the count could not be stored, or an empty text. A full disk must not block commands. */
    String storeError() {
        return storeError;
    }

    private void update(LoopCounter next, LoopCounter.Outcome outcome) {
        board.set(
                "heart.maxloop",
                Boolean.toString(outcome == LoopCounter.Outcome.STOP_BY_MAXLOOP),
                BY);
        if (next.equals(counter)) {
            return;
        }
        counter = next;
        try {
            file.write(counter);
            storeError = "";
        } catch (IOException full) {
            storeError = "the loop counter cannot be kept: " + full.getMessage();
        }
        board.assign("heart.stopstartloop", Long.toString(counter.initEpochSeconds()), BY);
    }

    private static long now() {
        return System.currentTimeMillis() / 1000;
    }
}
