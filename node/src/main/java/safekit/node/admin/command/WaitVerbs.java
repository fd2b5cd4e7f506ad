package safekit.node.admin.command;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.service.Mode;
import safekit.node.admin.install.Modules;
import safekit.node.admin.supervision.BootStarts;
import safekit.node.admin.supervision.Endings;
import safekit.node.admin.supervision.ModuleStates;
import safekit.node.admin.supervision.StartMark;
import safekit.node.admin.supervision.Supervisor;
import safekit.node.home.ModuleHome;
import safekit.node.local.Answer;

/**
 * The commands {@code waitstart}, {@code waitstop} and {@code waitstate}. They end with 0 when the
 * state is reached. They fail when it cannot be reached any more, or after the seconds of option
 * {@code -t}.
 */
final class WaitVerbs {
    private static final Duration POLL = Duration.ofMillis(200);

    /**
     * A module may wait for its other node or a checker so much longer than the heartbeat timeout.
     * After that the command gives up.
     */
    private static final Duration OBSTACLE = Duration.ofSeconds(5);

    private final Modules modules;
    private final Supervisor supervisor;
    private final BootStarts boots;
    private final ModuleStates states;
    private final Endings endings;

    WaitVerbs(
            Modules modules,
            Supervisor supervisor,
            BootStarts boots,
            ModuleStates states,
            Endings endings) {
        this.modules = modules;
        this.supervisor = supervisor;
        this.boots = boots;
        this.states = states;
        this.endings = endings;
    }

    void register(Commands commands) {
        commands.query("waitstart", this::start);
        commands.query("waitstop", this::stop);
        commands.query("waitstate", this::state);
    }

    /** Decides whether the wait is over, or fails when it is in vain. */
    private interface Wait {
        boolean isOver(DisplayState now) throws CommandFailed;
    }

    private int start(Invocation call, Answer answer) throws IOException, CommandFailed {
        ModuleHome module = modules.requiredActive(call.module());
        String name = module.name();
        long patience = supervisor.settings().timeout(name).plus(OBSTACLE).toNanos();
        long[] waitsSince = {0};
        return await(
                call,
                answer,
                now -> {
                    if (now.state() == ModuleState.STOP && !isActive(name)) {
                        throw new CommandFailed(endings.sentence(name, "does not run"));
                    }
                    boolean waits =
                            now.equals(new DisplayState(ModuleState.WAIT, Substate.NotReady));
                    waitsSince[0] =
                            !waits ? 0 : waitsSince[0] == 0 ? System.nanoTime() : waitsSince[0];
                    if (waits && System.nanoTime() - waitsSince[0] > patience) {
                        throw new CommandFailed(
                                "the module %1$s waits: safekit why -m %1$s tells for what"
                                        .formatted(name));
                    }
                    return now.substate() == Substate.Ready;
                });
    }

    private int stop(Invocation call, Answer answer) throws IOException, CommandFailed {
        return await(call, answer, now -> now.state() == ModuleState.STOP);
    }

    /** Waits for this state with the word Ready; for STOP with NotReady. */
    private int state(Invocation call, Answer answer) throws IOException, CommandFailed {
        ModuleHome module = modules.requiredActive(call.module());
        String name = module.name();
        ModuleState wanted = wanted(call.required("state"), modules.active(name));
        Substate substate = wanted == ModuleState.STOP ? Substate.NotReady : Substate.Ready;
        var target = new DisplayState(wanted, substate);
        // A module that was never started may still be. One that ran and ended will not come back.
        boolean[] ran = {StartMark.of(module).isSet()};
        return await(
                call,
                answer,
                now -> {
                    boolean active = isActive(name);
                    if (!active && ran[0] && wanted != ModuleState.STOP) {
                        throw new CommandFailed(endings.sentence(name, "does not run any more"));
                    }
                    ran[0] |= active;
                    return now.equals(target);
                });
    }

    private static ModuleState wanted(String word, @Nullable ModuleConfig config)
            throws CommandFailed {
        boolean mirror = config == null || config.mode() == Mode.MIRROR;
        String states = mirror ? "STOP, ALONE, PRIM or SECOND" : "STOP or UP";
        String upper = word.toUpperCase(Locale.ROOT);
        if (!List.of(states.split(", | or ", -1)).contains(upper)) {
            throw new CommandFailed(
                    "'%s' is no state of a %s module, expected: %s"
                            .formatted(word, config == null ? "" : config.mode().word(), states));
        }
        return ModuleState.valueOf(upper);
    }

    /** Whether a process of the module runs, or will start without an order. */
    private boolean isActive(String module) {
        return supervisor.running().contains(module) || boots.awaits(module);
    }

    private int await(Invocation call, Answer answer, Wait wait) throws IOException, CommandFailed {
        String name = modules.requiredActive(call.module()).name();
        int seconds = call.number("seconds", 0);
        long begun = System.nanoTime();
        while (!answer.isAbandoned()) {
            DisplayState now = states.of(name);
            if (wait.isOver(now)) {
                return 0;
            }
            if (seconds > 0 && System.nanoTime() - begun > TimeUnit.SECONDS.toNanos(seconds)) {
                throw new CommandFailed(
                        "the module %s is still %s after %d s".formatted(name, now, seconds));
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        return 1;
    }
}
