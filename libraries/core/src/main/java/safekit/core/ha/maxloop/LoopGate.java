package safekit.core.ha.maxloop;

import safekit.core.ha.failover.LoopCounter;
import safekit.core.ha.failover.LoopLimit;
import safekit.core.ha.failover.RuleAction;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;

/**
 * Applies maxloop to commands: automatic commands are counted, and past the limit the module stops
 * instead of restarting once more. Pure; the caller keeps the counter.
 */
public final class LoopGate {
    /** The command that replaces a counted command past the limit. */
    static final ModuleCommand STOP =
            new ModuleCommand(Command.stop, false, "called by maxloop", true, "");

    /** The command that replaces a counted stopstart when the server reboots instead. */
    static final ModuleCommand REBOOT =
            new ModuleCommand(Command.shutdown, false, "called by automatic_reboot", true, "");

    private LoopGate() {}

    /** The counter after a command, and the command to execute. */
    public record Passed(LoopCounter counter, LoopCounter.Outcome outcome, ModuleCommand order) {}

    /**
     * Counts a command and says what to execute. An administrator's own command begins a new count.
     * The shutdown of the machine and the start at boot do not, because they may belong to an
     * automatic reboot.
     */
    public static Passed pass(
            ModuleCommand order, LoopCounter counter, long nowEpochSeconds, LoopLimit limit) {
        if (!order.counted()) {
            boolean ofMachine =
                    order.command() == Command.shutdown
                            || order.author().equals(ModuleCommand.AT_BOOT);
            boolean goesOn = counter.count() == 0 || ofMachine;
            var begun = goesOn ? counter : LoopCounter.startedAt(nowEpochSeconds);
            return new Passed(begun, LoopCounter.Outcome.PROCEED, order);
        }
        var counted = counter.detect(action(order.command()), nowEpochSeconds, limit);
        ModuleCommand executed =
                switch (counted.outcome()) {
                    case PROCEED -> order;
                    case STOP_BY_MAXLOOP -> STOP;
                    case REBOOT -> REBOOT;
                };
        return new Passed(counted.counter(), counted.outcome(), executed);
    }

    private static RuleAction action(Command command) {
        return switch (command) {
            case restart -> RuleAction.restart;
            case stopstart -> RuleAction.stopstart;
            case wait -> RuleAction.wait;
            case swap -> RuleAction.swap;
            default -> RuleAction.stop;
        };
    }
}
