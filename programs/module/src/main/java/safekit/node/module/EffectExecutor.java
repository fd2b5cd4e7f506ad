package safekit.node.module;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import safekit.core.base.DisplayState;
import safekit.core.base.Substate;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.failover.LoopCounter;
import safekit.core.ha.failover.RuleAction;
import safekit.core.ha.failover.RuleEvaluator;
import safekit.core.ha.failover.Verdict;
import safekit.core.ha.maxloop.LoopGate;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.ha.recovery.Observation;

/**
 * What the executors of all state machines share: passes commands to the state machine and its
 * replies back, and counts automatic commands for {@code maxloop}. Confined to the event loop.
 */
abstract class EffectExecutor implements RuleEvaluator.Wanted {
    final ModuleParts parts;
    private final Runnable reboot;
    private final Map<Long, Consumer<String>> replies = new TreeMap<>();
    private List<String> ruleResources = List.of();
    private long lastToken;

    /**
     * @param reboot for {@code automatic_reboot}; throws UncheckedIOException if it fails
     */
    EffectExecutor(ModuleParts parts, Runnable reboot) {
        this.parts = parts;
        this.reboot = reboot;
    }

    /** The state that users see. */
    abstract DisplayState shown();

    /** Whether no transition is running scripts or changing mounts or addresses. */
    abstract boolean settled();

    /** Whether the state machine would execute this command. */
    abstract boolean accepts(ModuleCommand command);

    /** Executes or refuses a command. {@link #reply} receives the answer with this token. */
    abstract void commandReceived(ModuleCommand command, long token);

    /** Only a mirror has one. */
    Observation.Peer peer() {
        return Observation.Peer.NONE;
    }

    boolean ready() {
        return shown().substate() == Substate.Ready;
    }

    /** Queues a command. {@code answer} receives why it was refused, or an empty text. */
    void submit(ModuleCommand command, Consumer<String> answer) {
        parts.post(() -> decide(command, answer));
    }

    /** Only an accepted command is counted, because one fault may cause several. */
    void decide(ModuleCommand command, Consumer<String> answer) {
        if (command.reportsFailedStart()
                && parts.recovery().observe(new Observation.StartFailed(command))) {
            answer.accept("");
            return;
        }
        ModuleCommand executed = accepts(command) ? applyLoopLimit(command) : command;
        commandReceived(executed, registerReply(answer));
    }

    /** Counts the command. Returns it, or its replacement if {@code maxloop} is exceeded. */
    private ModuleCommand applyLoopLimit(ModuleCommand command) {
        parts.failures().commandReceived(command, ruleResources);
        if (!command.counted()) {
            parts.recovery().reset();
        } else if (parts.recovery().isOn()) {
            return command;
        }
        LoopGate.Passed passed = parts.maxLoop().pass(command);
        if (!parts.maxLoop().storeError().isEmpty()) {
            parts.journal().trace(parts.maxLoop().storeError());
        }
        boolean rebootFailed =
                passed.outcome() == LoopCounter.Outcome.REBOOT && !tryReboot(command);
        return rebootFailed ? command : passed.order();
    }

    /** Logs the command and reboots the server. Returns false if the reboot fails. */
    private boolean tryReboot(ModuleCommand command) {
        parts.journal().write(command.line());
        try {
            reboot.run();
            return true;
        } catch (UncheckedIOException refused) {
            String why = "automatic_reboot: the server does not reboot: " + refused.getMessage();
            parts.journal().write(Message.PRINT_EVENT.line(why).from("heart"));
            return false;
        }
    }

    /** A rule's action is caused by the last change of one of its resources. */
    @Override
    public void because(Verdict.Act rule, List<String> resources) {
        ruleResources = resources;
        parts.journal().follows(parts.board().causeOf(resources));
        parts.journal().ruleHolds(rule.label(), rule.action().name(), rule.reason());
    }

    @Override
    public void act(RuleAction action, String label) {
        String author = ModuleCommand.FROM_RULE + label;
        var command = new ModuleCommand(Command.valueOf(action.name()), false, author, true, "");
        if (!parts.recovery().observe(new Observation.RuleFired(label, ruleResources, command))) {
            submit(command, _ -> {});
        }
    }

    /** Submits a command that counts for {@code maxloop}, and whose answer nobody awaits. */
    void submitAutomatic(Command command, String author) {
        submit(ModuleCommand.automatic(author, command), _ -> {});
    }

    /**
     * Submits the commands caused by another module's restart or by process monitoring. The latter
     * are dropped while the module is not Ready; monitoring will request them again.
     */
    void submitPending() {
        parts.recovery().onTick(this);
        if (parts.maintenance().acts() && parts.checkers().takeRestart(ready())) {
            parts.journal().begins();
            submitAutomatic(Command.stopstart, "modulecheck");
        }
        parts.processes().takeDue(command -> parts.post(() -> decideIfReady(command)));
    }

    private void decideIfReady(ModuleCommand command) {
        if (ready()) {
            decide(command, _ -> {});
        }
    }

    /** Returns the token under which the state machine replies to this receiver. */
    long registerReply(Consumer<String> answer) {
        lastToken++;
        replies.put(lastToken, answer);
        return lastToken;
    }

    /** Passes on an answer of the state machine: why it refuses, or an empty text. */
    void reply(long token, String error) {
        Consumer<String> waiting = replies.remove(token);
        if (waiting != null) {
            waiting.accept(error);
        } else if (!error.isEmpty()) {
            parts.journal().trace("a command was refused: " + error);
        }
    }
}
