package safekit.node.admin.control;

import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.diagnostics.why.StartLog;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.Phase;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.admin.platform.supervision.Endings;
import safekit.node.admin.platform.supervision.ModuleStates;
import safekit.node.store.LogEntry;

/**
 * Waits after {@code prim} and {@code second} until the module knows what it becomes, so that the
 * command can say when it was refused. The peer may have newer data, for example. When the peer
 * answers, that is known at once. When it is silent, it counts as gone only after the timeout of
 * the heartbeats; {@code prim} does not wait for that when nothing else is missing.
 *
 * @param mark the last line of the module's log before it was started
 */
record StartDecision(DaemonContext context, Records records, String module, long mark, Call call) {
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration DECISION_MARGIN = Duration.ofSeconds(5);

    /** When the start takes longer than this, the log names the script that still runs. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(32);

    /**
     * Waits until the module that was just started has a role, or waits for its peer. When the
     * module refused, this fails with its reason.
     */
    void await(Command command) throws IOException, CommandFailed {
        Duration timeout = context.settings().timeout(module);
        Duration toAnswer = ANSWER_TIMEOUT.plus(context.settings().peerDetectionTime(module));
        Deadline started = Deadline.after(START_TIMEOUT);
        long asked = 0;
        while (!call.isAbandoned()) {
            boolean runs = context.runs(module);
            ModuleStates.SignOfLife pulse = runs ? context.states().pulse(module) : null;
            if (pulse != null && isDecided(pulse.phase())) {
                return;
            }
            boolean ending = !runs || (pulse != null && pulse.phase() == Phase.STOPPING);
            if (ending) {
                refused(command, runs);
            }
            if (pulse != null && pulse.phase() == Phase.STARTING) {
                boolean hindered = pulse.state().substate() == Substate.NotReady;
                if (hindered || started.hasPassed()) {
                    call.step(
                            "The module %1$s is still starting (%2$s): safekit log -m %1$s says what it waits for"
                                    .formatted(module, pulse.state()));
                    return;
                }
            }
            if (pulse != null && pulse.phase() == Phase.WAITING) {
                long now = System.nanoTime();
                asked = asked == 0 ? now : asked;
                boolean free =
                        command == Command.primforce
                                || (command == Command.prim && pulse.consistent());
                Duration limit = free ? toAnswer : timeout.plus(DECISION_MARGIN);
                if (now - asked > limit.toNanos()) {
                    call.step(waiting(command, pulse, timeout));
                    return;
                }
            }
            Poll.pause(POLL);
        }
    }

    /**
     * Fails with the reason when the module ends before it has begun. Longer starts are not waited
     * for.
     */
    void awaitBegin() throws IOException, CommandFailed {
        Deadline deadline = Deadline.after(ANSWER_TIMEOUT);
        while (!call.isAbandoned() && !deadline.hasPassed()) {
            if (!context.runs(module) && hasEnded()) {
                return;
            }
            ModuleStates.SignOfLife pulse = context.states().pulse(module);
            boolean begins =
                    pulse == null
                            || pulse.phase() == Phase.STOPPED
                            || pulse.phase() == Phase.STARTING
                            || pulse.phase() == Phase.STOPPING
                            || pulse.state().state() == ModuleState.STOP;
            if (!begins) {
                return;
            }
            Poll.pause(POLL);
        }
    }

    /**
     * Whether a module that was started and has no process now has ended. Fails when it never
     * began. Returns false when its process died without a word, because safeadmin starts the next
     * one at once.
     */
    private boolean hasEnded() throws IOException, CommandFailed {
        boolean restarts = context.supervisor().running().contains(module);
        StartLog log = startLog();
        if (restarts && log.lastWords() == null) {
            return false;
        }
        if (!log.hasDecided()) {
            throw ended("did not start", log);
        }
        // It was only too quick to be seen, and the exit code must not depend on that.
        call.warn(ended("has stopped again", log).sentence());
        return true;
    }

    private static boolean isDecided(@Nullable Phase phase) {
        return switch (phase) {
            case null -> false;
            case STOPPED, STARTING, WAITING, STOPPING -> false;
            default -> true;
        };
    }

    /** Fails with the reason in the module's log. Returns when the log does not have it yet. */
    private void refused(Command command, boolean runs) throws IOException, CommandFailed {
        StartLog log = startLog();
        String why = log.refusal();
        if (why != null) {
            var refusal = new CommandFailed(Code.CONFLICT, why);
            throw log.lacksPrimary() ? withStartOfPeer(refusal) : refusal;
        }
        if (!runs) {
            String what = "ended before %s was decided".formatted(command);
            throw ended(what, log);
        }
    }

    private StartLog startLog() {
        return new StartLog(
                records.logAfter(module, mark, true).stream().map(LogEntry::line).toList());
    }

    /**
     * Says why the module has ended. The last words of its process come first, because safeadmin
     * knows only the exit code.
     */
    private CommandFailed ended(String what, StartLog log) throws IOException {
        String lastWords = log.lastWords();
        return lastWords == null
                ? new Endings(records).failure(context.modules().home(module), what)
                : new CommandFailed(Code.FAILED, "the module %s %s".formatted(module, what))
                        .because(lastWords)
                        .advise("\nsafeadmin tries again until %s", "safekit stop -m " + module);
    }

    private CommandFailed withStartOfPeer(CommandFailed refusal) {
        String peer = context.settings().peer(module).replace("%", "%%");
        return refusal.advise(
                "\nStart " + peer + " first: there %s, then here %s",
                "safekit start -m " + module,
                "safekit second -m " + module);
    }

    private String waiting(Command command, ModuleStates.SignOfLife pulse, Duration timeout)
            throws IOException {
        if (pulse.state().substate() == Substate.NotReady || command == Command.second) {
            return "The module %1$s is %2$s: safekit log -m %1$s says what it waits for"
                    .formatted(module, pulse.state());
        }
        String text =
                "The other node does not answer: %s becomes primary after %d s without a heartbeat"
                        .formatted(module, timeout.toSeconds());
        return command == Command.prim && context.settings().hasArbiter(module)
                ? text + ", unless the arbiter refuses. Check with: safekit status -m " + module
                : text;
    }
}
