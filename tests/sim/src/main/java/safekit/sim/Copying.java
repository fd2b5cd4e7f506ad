package safekit.sim;

import java.util.ArrayDeque;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.generation.Logs;
import safekit.sim.disk.DataRule;
import safekit.sim.network.Frame;

/**
 * Plays the sender of a resync. It waits for the receiver's logs and for a moment without a change,
 * then copies one place after the other while the application goes on.
 */
final class Copying {
    private static final long MILLI = 1_000_000L;

    private final Host host;
    private final World world;
    private final DataPlane data;
    private final Changes changes;
    private final ArrayDeque<Integer> left = new ArrayDeque<>();
    private GenerationComparison.Copy plan = GenerationComparison.Copy.EVERYTHING;

    /**
     * The logs that the generation record named when the copy was decided. An administrator may
     * change the generation record meanwhile.
     */
    private Logs named = Logs.NONE;

    /** The session of the copy; 0 = none. */
    private long session;

    private boolean awaitsLogs;
    private boolean quiescing;

    Copying(Host host, World world, DataPlane data, Changes changes) {
        this.host = host;
        this.world = world;
        this.data = data;
        this.changes = changes;
    }

    void forget() {
        session = 0;
        awaitsLogs = false;
        quiescing = false;
        left.clear();
    }

    void start(long newSession, GenerationComparison.Copy newPlan) {
        forget();
        session = newSession;
        plan = newPlan;
        named = data.logbook().named();
        awaitsLogs = true;
    }

    /** Whether new changes must wait, because the copy needs a moment without any. */
    boolean quiescing() {
        return quiescing;
    }

    /**
     * The receiver's logs have arrived. What differs is known as soon as nothing is being changed.
     */
    void heard(Frame.Logs receiver) {
        if (!awaitsLogs) {
            return;
        }
        awaitsLogs = false;
        quiescing = true;
        long of = session;
        changes.whenMade(() -> {
            if (session == of && quiescing) {
                begin(receiver);
            }
        });
    }

    private void begin(Frame.Logs receiver) {
        quiescing = false;
        data.openSession();
        var places = data.logbook().toCopy(plan, named, receiver);
        world.trace(() -> "N" + host.index + " copies " + places);
        world.oracle.copies(host, world.peer(host), places);
        left.addAll(places);
        step(session);
    }

    private void step(long of) {
        if (session != of) {
            return;
        }
        int now = 1 + host.draw().below(4);
        while (now-- > 0 && !left.isEmpty()) {
            int place = left.remove();
            if (changes.touch(place) && world.obeys(DataRule.COPY_HOLDS_STILL)) {
                left.add(place);
            } else {
                host.stream().send(new Frame.Block(session, place, data.memory(place)));
            }
        }
        if (left.isEmpty()) {
            session = 0;
            data.copied();
            return;
        }
        long mine = host.life();
        world.agenda.after(
                world.copyPauseNanos + host.draw().between(MILLI / 10, 2 * MILLI),
                () -> host.sleeper().whenAwake(mine, () -> step(of)));
    }
}
