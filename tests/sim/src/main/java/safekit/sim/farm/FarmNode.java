package safekit.sim.farm;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.farm.Membership;
import safekit.core.ha.farm.Pulse;
import safekit.core.ha.farm.View;
import safekit.sim.chance.Agenda;
import safekit.sim.chance.Draw;

/** One node of a simulated farm. Loading rules into its kernel takes time. */
final class FarmNode {
    /** What a node does to the rest of the farm. */
    interface World {
        void send(int from, Pulse pulse);

        /** The node's kernel uses another view now. */
        void installed();
    }

    private static final long MILLI = 1_000_000;

    final int index;
    private final Membership.Settings settings;
    private final Agenda agenda;
    private final World world;
    private final Draw draw;
    private final List<Pulse> queued = new ArrayList<>();
    private @Nullable Membership machine;
    private long processes;
    private boolean paused;
    private boolean stuck;
    private View installed = View.NONE;

    FarmNode(Membership.Settings settings, Agenda agenda, World world, Draw draw) {
        this.index = settings.self();
        this.settings = settings;
        this.agenda = agenda;
        this.world = world;
        this.draw = draw;
    }

    boolean isRunning() {
        return machine != null;
    }

    /** The view that the kernel uses. */
    View installed() {
        return installed;
    }

    @Nullable Membership machine() {
        return machine;
    }

    void start() {
        processes++;
        long process = processes;
        machine = new Membership(settings, process << 32, agenda.now());
        installed = View.NONE;
        queued.clear();
        paused = false;
        agenda.after(draw.between(0, settings.pulseNanos()), () -> onTick(process));
    }

    /** Simulates a power loss. */
    void crash() {
        processes++;
        machine = null;
        installed = View.NONE;
    }

    void open(boolean on) {
        step(new Membership.Event.Open(on));
    }

    /** Suspends the node for a while, and queues the pulses that arrive. */
    void pause(long nanos) {
        long process = processes;
        if (machine != null && !paused) {
            paused = true;
            agenda.after(nanos, () -> resume(process));
        }
    }

    private void resume(long process) {
        if (process == processes && machine != null) {
            paused = false;
            step(new Membership.Event.Tick(agenda.now()));
            var late = List.copyOf(queued);
            queued.clear();
            late.forEach(this::receive);
        }
    }

    /** A stuck node keeps sending pulses, but cannot load new rules. */
    void setStuck(boolean on) {
        stuck = on;
        if (machine != null && !on) {
            install(machine.view(), processes);
        }
    }

    boolean isStuck() {
        return stuck;
    }

    void receive(Pulse pulse) {
        if (paused) {
            queued.add(pulse);
        } else {
            step(new Membership.Event.PulseReceived(pulse));
        }
    }

    private void onTick(long process) {
        if (process != processes || machine == null) {
            return;
        }
        if (!paused) {
            step(new Membership.Event.Tick(agenda.now()));
        }
        agenda.after(settings.pulseNanos() / 2, () -> onTick(process));
    }

    private void step(Membership.Event event) {
        Membership now = machine;
        if (now == null) {
            return;
        }
        for (Membership.Effect effect : now.step(event)) {
            switch (effect) {
                case Membership.Effect.Send(Pulse pulse) -> world.send(index, pulse);
                case Membership.Effect.Install(View view) -> install(view, processes);
            }
        }
    }

    private void install(View view, long process) {
        agenda.after(
                draw.between(MILLI, 60 * MILLI),
                () -> {
                    if (process == processes && !stuck && view.number() > installed.number()) {
                        installed = view;
                        world.installed();
                        step(new Membership.Event.Installed(view.number()));
                    }
                });
    }
}
