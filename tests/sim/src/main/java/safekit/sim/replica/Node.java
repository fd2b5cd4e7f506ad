package safekit.sim.replica;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.FileId;
import safekit.core.replication.LogRecord;
import safekit.core.replication.replica.ReplicaLog;
import safekit.sim.chance.Draw;

/** One run of a module process. Its data is one file, with a number in each extent. */
final class Node {
    static final int EXTENTS = 12;
    static final FileId FILE = new FileId(1, 0);
    private static final int THREADS = 3;

    final Disk disk;
    final long[] data;
    final ReplicaLog log;
    boolean isUp;
    boolean isPrimary;
    @Nullable Mount mount;
    @Nullable Feed feed;
    @Nullable PairStream stream;

    /** The number of the last request for a point, and of the last that has been satisfied. */
    long requestedPoints;

    long completedPoints;
    long storedPoint;

    private final Set<Rule> rules;

    /** The changes in progress, oldest first. Each locks its extent. */
    private final List<Change> changes = new ArrayList<>();

    private long begun;

    /** A session with the secondary, which begins with a resync of one extent after another. */
    static final class PairStream {
        final Queue<Consumer<Node>> frames = new ArrayDeque<>();
        final BitSet listed;
        int resynced;
        boolean isPaired;

        PairStream(BitSet listed) {
            this.listed = listed;
        }
    }

    private enum Stage {
        ADMITTED,
        WRITTEN,
        SENT_TO_REPLICA
    }

    private final class Change {
        final long number = ++begun;
        final @Nullable Feed admittedBy = feed != null && feed.isAttached() ? feed : null;
        final int extent;
        final long before;
        final long value;
        Stage stage = Stage.ADMITTED;

        Change(int extent, long value) {
            this.extent = extent;
            this.value = value;
            before = data[extent];
        }
    }

    Node(Disk disk, int maxRecords, Set<Rule> rules) {
        this.disk = disk;
        this.rules = rules;
        data = disk.data;
        log = new ReplicaLog(maxRecords);
    }

    void write(int extent, long value) {
        data[extent] = value;
        log.add(new LogRecord.Data(FILE, extent, 1));
    }

    void beginChange(int extent, long value) {
        if (isRunning() && changes.size() < THREADS && !isLocked(extent)) {
            disk.logged.set(extent);
            changes.add(new Change(extent, value));
        }
    }

    /** Lets any thread take a step, so the two streams get the changes in different orders. */
    void advanceChange(Draw chance) {
        if (changes.isEmpty()) {
            return;
        }
        Change change = changes.get(chance.below(changes.size()));
        switch (change.stage) {
            case ADMITTED -> {
                write(change.extent, change.value);
                change.stage = Stage.WRITTEN;
            }
            case WRITTEN -> {
                if (change.admittedBy != null) {
                    change.admittedBy.send(change.extent, change.value);
                }
                change.stage = Stage.SENT_TO_REPLICA;
            }
            case SENT_TO_REPLICA -> {
                if (stream != null) {
                    stream.frames.add(peer -> {
                        peer.write(change.extent, change.value);
                        peer.disk.wholeStates = List.of();
                    });
                }
                changes.remove(change);
            }
        }
    }

    boolean isLocked(int extent) {
        return changes.stream().anyMatch(change -> change.extent == extent);
    }

    long begun() {
        return begun;
    }

    boolean hasEndedUpTo(long number) {
        return changes.isEmpty() || changes.getFirst().number > number;
    }

    /** The states that a recovery point may have now. */
    List<long[]> states() {
        return isRunning() ? List.of(state()) : disk.wholeStates;
    }

    /** The application's state. A change takes effect at one instant before its call returns. */
    private long[] state() {
        long[] state = data.clone();
        for (Change change : changes) {
            if (change.stage == Stage.WRITTEN) {
                state[change.extent] = change.before;
            }
        }
        return state;
    }

    boolean isRunning() {
        return isPrimary && mount == null;
    }

    boolean mayFeed() {
        return mount == null ? isPrimary : mount.isFeeding();
    }

    boolean isRollingBack() {
        return disk.isRequested || (mount != null && mount.isWaiting()) || disk.patch != null;
    }

    /** Makes this node a primary. A rollback may hold its mount. */
    void startApplication() {
        if (isPrimary) {
            return;
        }
        isUp = true;
        isPrimary = true;
        if (disk.wholeStates.isEmpty()) {
            disk.wholeStates = List.of(data.clone());
        }
        boolean isHeld =
                disk.patch == null
                        ? disk.isRequested && stream == null
                        : rules.contains(Rule.REPEAT_PATCH);
        if (isHeld) {
            mount = new Mount(this, rules);
        } else {
            runApplication();
        }
    }

    void runApplication() {
        mount = null;
        disk.onApplicationStart();
    }

    void stopApplication(Draw chance) {
        while (!changes.isEmpty()) {
            advanceChange(chance);
        }
        isPrimary = false;
        mount = null;
        feed = null;
    }
}
