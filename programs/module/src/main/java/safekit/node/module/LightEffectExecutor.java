package safekit.node.module;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.core.base.DisplayState;
import safekit.core.base.Obstacle;
import safekit.core.base.Substate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleRules;
import safekit.core.config.module.address.VirtualIp;
import safekit.core.ha.failover.RuleEvaluator;
import safekit.core.ha.light.Light;
import safekit.core.ha.light.Work;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.ha.recovery.Withdrawal;
import safekit.core.ha.script.ScriptTable;
import safekit.linux.clock.BootClock;
import safekit.node.farm.FarmTraffic;

/** Runs a farm's or light module's state machine and its effects. Confined to the event loop. */
final class LightEffectExecutor extends EffectExecutor implements ModuleLoop.Machine<Light.Event> {
    private final ModuleLoop<Light.Event> loop;
    private final RuleEvaluator rules;
    private final @Nullable FarmTraffic traffic;
    private Light state;
    private Withdrawal withdrawal = Withdrawal.NONE;

    /**
     * @param traffic null in a light module
     */
    LightEffectExecutor(
            ModuleParts parts,
            ModuleLoop<Light.Event> loop,
            ModuleConfig config,
            @Nullable FarmTraffic traffic,
            Runnable reboot) {
        super(parts, reboot);
        this.loop = loop;
        this.traffic = traffic;
        VirtualIp vip = config.vip();
        boolean scripted = vip != null && vip.scriptControl();
        state = new Light(new Light.Settings(vip != null, traffic != null && !scripted));
        rules = new RuleEvaluator(ModuleRules.of(config), this);
    }

    /** Takes the failover rules of another configuration. */
    void reconfigure(ModuleConfig next) {
        rules.reconfigure(ModuleRules.of(next));
    }

    /** The current state of the state machine. */
    Light state() {
        return state;
    }

    @Override
    public void happened(Light.Event event) {
        if (event instanceof Light.Event.Ended) {
            parts.windows().ended();
        }
        boolean during = event instanceof Light.Event.Ended || inTransition();
        Light.Step step = Light.step(state, event);
        boolean began = !state.starting() && step.next().starting();
        state = step.next();
        parts.journal().event(during, inTransition());
        step.effects().forEach(this::execute);
        parts.windows().show();
        if (began) {
            parts.processes().begins();
            // Before the scripts of the start are over, because the start must wait for the rules.
            evaluate();
        }
    }

    @Override
    public void timePassed(long nowNanos) {
        happened(new Light.Event.Tick(nowNanos));
    }

    private boolean inTransition() {
        return state.shown().substate() == Substate.Transient;
    }

    @Override
    DisplayState shown() {
        return state.shown();
    }

    @Override
    boolean settled() {
        return state.tasksDone();
    }

    @Override
    public boolean accepts(ModuleCommand command) {
        var asked = new Light.Event.CommandReceived(command, 0);
        return Light.step(state, asked).effects().contains(new Light.Effect.Reply(0, ""));
    }

    @Override
    public void commandReceived(ModuleCommand command, long reply) {
        happened(new Light.Event.CommandReceived(command, reply));
    }

    private void execute(Light.Effect effect) {
        switch (effect) {
            case Light.Effect.Run(long number, Work work) -> {
                parts.stepBegins(work instanceof Work.Script(var call) ? call.name() : "");
                parts.tasks().run(number, () -> runTask(work));
            }
            case Light.Effect.KillScript _ -> parts.scripts().kill();
            case Light.Effect.CutOff _ -> cutOff();
            case Light.Effect.Reply(long token, String error) -> reply(token, error);
            case Light.Effect.Log(var line) -> parts.journal().write(line);
            case Light.Effect.Show(var shown) ->
                    parts.board().set("state.local", shown.toString(), "heart");
            case Light.Effect.Awaits(String needed) ->
                    parts.board().set(Obstacle.RESOURCE, needed, "heart");
            case Light.Effect.Exit(boolean forced) ->
                    loop.stop(forced ? ModuleProcess.FORCED : ModuleProcess.ENDED);
        }
    }

    private void cutOff() {
        parts.windows().cutOff();
        parts.scripts().kill();
        try {
            if (traffic != null) {
                traffic.drop();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a virtual address cannot be removed", e);
        }
    }

    /** Executes a step of a transition, on the thread of the {@link TaskRunner}. */
    private boolean runTask(Work work) throws IOException {
        switch (work) {
            case Work.Script(var call) -> {
                return parts.scripts().run(call);
            }
            case Work.TakeAddresses _ -> traffic().claim();
            case Work.OpenTraffic _ -> {
                traffic().open();
                await(traffic()::whenJoined);
            }
            case Work.CloseTraffic _ -> await(traffic()::close);
            case Work.DropAddresses _ -> traffic().drop();
            case Work.Retire _ -> traffic().end();
        }
        return true;
    }

    /** Starts an operation and waits for its callback, which comes within seconds. */
    private static void await(Consumer<Runnable> begun) {
        var over = new CompletableFuture<@Nullable Void>();
        begun.accept(() -> over.complete(null));
        over.join();
    }

    private FarmTraffic traffic() {
        return Objects.requireNonNull(traffic, "a light module has none");
    }

    @Override
    public void onTick() {
        if (traffic != null) {
            parts.board().set("farm.refused", Long.toString(traffic.refused()), "vipd");
        }
        evaluate();
        submitPending();
        withdrawIfFailed();
        parts.onTick(state.shown(), ScriptTable.Options.FARM);
    }

    private void withdrawIfFailed() {
        if (traffic == null) {
            return;
        }
        boolean before = withdrawal.active();
        withdrawal =
                withdrawal.next(
                        parts.recovery().servesClients(),
                        traffic.othersHaveTraffic(),
                        traffic.position(),
                        BootClock.nanos() / 1_000_000);
        if (withdrawal.active() != before) {
            happened(new Light.Event.Withdrawn(withdrawal.active()));
        }
    }

    private void evaluate() {
        rules.evaluate(
                BootClock.nanos() / 1_000_000,
                state.starting(),
                ready(),
                parts.board().snapshot(),
                parts.checkersOn());
    }

    @Override
    public void waitRule(String label) {
        loop.raise(_ -> new Light.Event.WaitRule(label));
    }

    @Override
    public void untested(String awaited) {
        parts.journal().awaits(awaited);
        loop.raise(_ -> new Light.Event.ResourcesAwaited(!awaited.isEmpty()));
    }
}
