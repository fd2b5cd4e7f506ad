package safekit.sim;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.LogRecord;
import safekit.sim.disk.DataRule;
import safekit.sim.disk.Layout;
import safekit.sim.disk.Logbook;
import safekit.sim.network.Frame;

/**
 * Makes the application's changes on one host in single steps: first into the log, then into the
 * stream, then onto the disk; for names the last two are the other way round. A fault may come
 * between any two steps.
 */
final class Changes {
    /** A change that has begun, and what it writes where. */
    private static final class Underway {
        private final Layout.Change change;
        private final List<Frame.Part> parts;

        Underway(Layout.Change change, List<Frame.Part> parts) {
            this.change = change;
            this.parts = parts;
        }
    }

    private final Host host;
    private final World world;
    private final DataPlane data;
    private final Set<Underway> begun = new LinkedHashSet<>();
    private final Set<Integer> busy = new TreeSet<>();
    private final List<Waiting> waiting = new ArrayList<>();

    /** Something that waits until these changes are made. */
    private record Waiting(Set<Underway> changes, Runnable then) {}

    Changes(Host host, World world, DataPlane data) {
        this.host = host;
        this.world = world;
        this.data = data;
    }

    void lost() {
        begun.clear();
        busy.clear();
        waiting.clear();
    }

    boolean none() {
        return begun.isEmpty();
    }

    /** Whether a change of this place is under way. */
    boolean touch(int place) {
        return busy.contains(place);
    }

    /** The application makes this change. */
    void want(Layout.Change change) {
        if (!data.admits() || change.places().stream().anyMatch(busy::contains)) {
            return;
        }
        List<LogRecord> missing = data.unlogged() ? List.of() : data.logbook().missing(change);
        if (missing.isEmpty()) {
            begin(change);
        } else if (!data.logbook().busy()) {
            log(change, missing);
        }
    }

    private void log(Layout.Change change, List<LogRecord> missing) {
        Logbook logbook = data.logbook();
        logbook.begins(missing);
        if (!world.obeys(DataRule.LOG_BEFORE_CHANGE)) {
            begin(change);
        }
        host.diskWork(() -> {
            if (logbook.busy()) {
                logbook.ends();
            }
            want(change); // A checkpoint may have begun: begin again.
        });
    }

    private void begin(Layout.Change change) {
        if (change.places().contains(Layout.HIDDEN) && world.obeys(DataRule.HIDDEN_STAYS)) {
            data.put(new Frame.Part(Layout.HIDDEN, number(change, Layout.HIDDEN)));
            return;
        }
        var parts = new ArrayList<Frame.Part>();
        for (int place : change.places()) {
            int number = number(change, place);
            parts.add(new Frame.Part(place, number));
            data.logbook().written(place);
        }
        world.trace(() -> "N" + host.index + " changes " + parts);
        var one = new Underway(change, List.copyOf(parts));
        begun.add(one);
        busy.addAll(change.places());
        if (Layout.name(change.places().getFirst())) { // As names do in the product.
            onDisk(() -> {
                made(one);
                later(() -> ended(one, data.travels(one.parts)));
            });
        } else {
            Answers.@Nullable Ticket ticket = data.travels(one.parts);
            onDisk(() -> {
                made(one);
                ended(one, ticket);
            });
        }
    }

    private int number(Layout.Change change, int place) {
        int before = data.memory(place);
        if (change.kind() != Layout.Kind.EXCHANGED || !Layout.name(place)) {
            return world.oracle.written(place, before, host.index);
        }
        List<Integer> names = change.places().subList(0, 2);
        int other = names.get(names.getFirst() == place ? 1 : 0);
        int file = host.disk.names.made(other);
        return world.oracle.moved(place, before, host.index, file);
    }

    private void onDisk(Runnable write) {
        later(() -> host.hanging.write(write));
    }

    private void later(Runnable step) {
        if (host.draw().oneIn(4)) {
            host.diskWork(step);
        } else {
            step.run();
        }
    }

    private void made(Underway one) {
        one.parts.forEach(part -> data.put(part));
        data.logbook().made(one.change);
    }

    private void ended(Underway one, Answers.@Nullable Ticket ticket) {
        begun.remove(one);
        one.parts.forEach(part -> busy.remove(part.place()));
        data.done(ticket);
        for (Waiting each : List.copyOf(waiting)) {
            each.changes.remove(one);
            if (each.changes.isEmpty() && waiting.remove(each)) {
                each.then.run();
            }
        }
    }

    /** Runs something when all changes that have begun are made; at once when there are none. */
    void whenMade(Runnable then) {
        if (begun.isEmpty()) {
            then.run();
        } else {
            waiting.add(new Waiting(new LinkedHashSet<>(begun), then));
        }
    }
}
