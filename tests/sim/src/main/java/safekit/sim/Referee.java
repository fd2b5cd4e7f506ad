package safekit.sim;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.generation.SafetyRule;
import safekit.core.ha.mirror.Event;
import safekit.core.ha.mirror.MirrorState;
import safekit.core.ha.protection.ArbiterLock;
import safekit.core.ha.protection.Hold;
import safekit.core.ha.protection.LockAnswer;
import safekit.core.ha.protection.LockRequest;
import safekit.core.ha.protection.Protection;
import safekit.sim.chance.Draw;
import safekit.sim.network.BucketStore;
import safekit.sim.options.SimulationOptions;

/**
 * Simulates the third host and its links to the two nodes. It is each arbiter that they name, with
 * the product's lock, and the network of their {@link FenceDevices}.
 */
final class Referee implements BucketStore.Site {
    private static final long MILLI = 1_000_000L;

    private final World world;
    private final Draw draw;
    private final List<SafetyRule> removed;
    private final BucketStore bucket;
    private final boolean isBucket;

    /** For each node, whether what it sends to this host is lost. */
    final boolean[] cutFrom = new boolean[2];

    /** For each node, whether what this host sends to it is lost. */
    final boolean[] cutTo = new boolean[2];

    /** How long the messages that are sent from now on take, on top of the usual time. */
    long requestDelay;

    long answerDelay;

    /** Whether messages are lost, repeated and very late at random. */
    private boolean lossy;

    private boolean power = true;
    private long pausedUntil;
    private long droppedBefore;
    private Storage storage = Storage.WORKS;
    private final Map<String, Stored> records = new HashMap<>();

    /** The state of the arbiter's disk. */
    enum Storage {
        WORKS,
        /** No file can be created or grow. */
        FULL,
        FAILED
    }

    /** One arbiter's record. */
    private static final class Stored {
        @Nullable ArbiterLock lock;
        @Nullable ArbiterLock onDisk;
        long testAt;
    }

    Referee(World world, Draw draw, SimulationOptions options) {
        this.world = world;
        this.draw = draw;
        removed = options.removed();
        isBucket = options.bucket();
        bucket = new BucketStore(world.agenda, this, draw, removed);
    }

    // ---- what the nodes ask

    void tell(Host host, LockRequest request) {
        MirrorState state = host.state();
        String arbiter = state == null ? "" : state.settings().protection().arbiter();
        if (!isBucket) {
            request(host.index, () -> handle(arbiter, host, request));
        } else if (state != null) {
            bucket.tell(host.index, state, request);
        }
    }

    @Override
    public void request(int from, Runnable handler) {
        travel(() -> cutFrom[from], requestDelay, () -> receive(handler));
    }

    @Override
    public void respond(int to, Runnable arrival) {
        travel(() -> cutTo[to], answerDelay, arrival);
    }

    private void receive(Runnable handler) {
        if (!power) {
            return;
        }
        if (pausedUntil > world.agenda.now()) {
            world.agenda.at(pausedUntil, () -> receive(handler));
        } else {
            handler.run();
        }
    }

    @Override
    public @Nullable MirrorState state(int node) {
        return world.hosts[node].state();
    }

    @Override
    public void deliver(int node, LockAnswer answer) {
        world.hosts[node].raise(now -> new Event.ArbiterAnswered(now, answer));
    }

    @Override
    public void trace(Supplier<String> line) {
        world.trace(line);
    }

    @Override
    public boolean canWrite() {
        return storage != Storage.FAILED;
    }

    private void handle(String arbiter, Host host, LockRequest request) {
        Stored stored = records.computeIfAbsent(arbiter, _ -> new Stored());
        ArbiterLock before =
                stored.lock == null ? ArbiterLock.fresh(draw.any() | 1, removed) : stored.lock;
        ArbiterLock.Step step = before.handle(request, removed);
        boolean moves = stored.lock == null || !holds(step.next()).equals(holds(before));
        if (moves) {
            world.trace(() -> "ARBITER " + arbiter + " " + request + " -> " + step.next());
        }
        boolean tests = !step.next().equals(before) || world.agenda.now() >= stored.testAt;
        if (moves || (tests && !removed.contains(SafetyRule.ARBITER_TESTS_ITS_DISK))) {
            if (!write(stored, step.next())) {
                return;
            }
        }
        stored.lock = step.next();
        respond(host.index, () -> deliver(host.index, step.answer()));
    }

    private static List<Hold> holds(ArbiterLock lock) {
        return List.of(lock.first().hold(), lock.second().hold());
    }

    /** After a failed write, the file holds either record, and the next request writes again. */
    private boolean write(Stored stored, ArbiterLock next) {
        boolean allocates =
                stored.onDisk == null || removed.contains(SafetyRule.LOCK_IS_WRITTEN_IN_PLACE);
        if (storage == Storage.FAILED || (storage == Storage.FULL && allocates)) {
            stored.testAt = 0;
            if (!allocates && draw.flip()) {
                stored.lock = next;
                stored.onDisk = draw.flip() ? next : stored.onDisk;
            }
            return false;
        }
        if (!holds(next).contains(Hold.HELD) || !removed.contains(SafetyRule.GRANT_IS_DURABLE)) {
            stored.onDisk = next;
        }
        stored.testAt = world.agenda.now() + diskTestNanos();
        return true;
    }

    @Override
    public long diskTestNanos() {
        return world.timeoutNanos;
    }

    /** Whether what this node sends arrives here. */
    boolean hears(Host host) {
        return power && !cutFrom[host.index];
    }

    @Override
    public boolean isLossy() {
        return lossy;
    }

    /** Whether both nodes run and exchange messages with the same, working arbiter. */
    boolean arbitrates() {
        boolean works = !lossy && storage == Storage.WORKS && pausedUntil <= world.agenda.now();
        for (Host host : world.hosts) {
            works &= host.runs() && hears(host) && !cutTo[host.index];
        }
        Protection first = world.hosts[0].protection();
        return works && first.isArbiter() && first.equals(world.hosts[1].protection());
    }

    private void travel(BooleanSupplier cut, long delay, Runnable arrival) {
        if (cut.getAsBoolean() || (lossy && draw.oneIn(4))) {
            return;
        }
        if (lossy && draw.oneIn(4)) {
            long sentAt = world.agenda.now();
            world.agenda.after(
                    draw.between(MILLI, 8 * world.timeoutNanos),
                    () -> {
                        if (sentAt >= droppedBefore) {
                            arrival.run();
                        }
                    });
            if (draw.flip()) {
                return;
            }
        }
        world.agenda.after(delay + draw.between(MILLI, lossy ? 300 * MILLI : 10 * MILLI), arrival);
    }

    // ---- faults

    /** Does something now and then. */
    void something(Draw choice) {
        int node = choice.below(2);
        switch (choice.below(40)) {
            case 0 -> powerOff();
            case 1 -> {
                powerOff();
                powerOn();
            }
            case 2 -> wipe();
            case 3 -> pausedUntil = world.agenda.now() + choice.between(0, 3 * world.timeoutNanos);
            case 4 -> cutFrom[node] = true;
            case 5 -> cutTo[node] = true;
            case 6 -> cut(node);
            case 7, 8, 9 -> lossy = true;
            case 10, 11, 12, 13, 14, 15, 16, 17 -> repair();
            case 18 -> storage = Storage.FULL;
            case 19 -> storage = Storage.FAILED;
            default -> {
                return;
            }
        }
        world.trace(() ->
                "THIRD HOST disk=%s lossy=%s from=%s to=%s"
                        .formatted(
                                storage, lossy, Arrays.toString(cutFrom), Arrays.toString(cutTo)));
    }

    void powerOff() {
        world.trace(() -> "THIRD HOST POWER OFF");
        power = false;
        records.values().forEach(stored -> stored.lock = stored.onDisk);
    }

    void powerOn() {
        power = true;
    }

    /** The arbiter loses its disk, or is replaced. */
    void wipe() {
        world.trace(() -> "ARBITER WIPED");
        records.clear();
        bucket.deleteObjects();
    }

    /** {@code safekit arbiter add} deletes what this arbiter stores from an earlier use. */
    void forget(String arbiter) {
        records.remove(arbiter);
        bucket.forget(arbiter);
    }

    void dropLateMessages() {
        droppedBefore = world.agenda.now();
    }

    void setStorage(Storage next) {
        storage = next;
    }

    void cut(int node) {
        cutFrom[node] = true;
        cutTo[node] = true;
    }

    void repair() {
        powerOn();
        lossy = false;
        storage = Storage.WORKS;
        pausedUntil = 0;
        requestDelay = 0;
        answerDelay = 0;
        Arrays.fill(cutFrom, false);
        Arrays.fill(cutTo, false);
    }
}
