package safekit.sim;

import java.util.function.BooleanSupplier;
import safekit.core.ha.mirror.Event;
import safekit.sim.disk.DataRule;
import safekit.sim.network.Frame;

/**
 * Makes the checkpoints of a simulated primary: it numbers them in the stream and knows which disks
 * have reached them.
 */
final class Checkpointing {
    private final Host host;
    private final World world;
    private final DataPlane data;
    private final Changes changes;
    private final BooleanSupplier syncFails;
    private long last;
    private long token;
    private long number;
    private boolean own;
    private boolean peers;

    Checkpointing(
            Host host, World world, DataPlane data, Changes changes, BooleanSupplier syncFails) {
        this.host = host;
        this.world = world;
        this.data = data;
        this.changes = changes;
        this.syncFails = syncFails;
    }

    /** A session begins. Its first checkpoint says with which number the changes begin. */
    void open() {
        last = 0;
        send();
    }

    /** Sends a checkpoint on the stream. */
    void send() {
        last++;
        host.stream().send(new Frame.Checkpoint(data.session(), last, data.newest()));
    }

    void forget() {
        token = 0;
        number = 0;
    }

    /** The module wants a checkpoint. It comes after all changes that are being made. */
    void begin(long wanted) {
        token = wanted;
        number = 0;
        own = false;
        peers = false;
        long of = data.session();
        Runnable mark =
                () -> {
                    if (data.session() == of && token == wanted) {
                        send();
                        number = last;
                        syncWhenDone(wanted, data.newest());
                    }
                };
        if (world.obeys(DataRule.CHECKPOINT_AWAITS_CHANGES)) {
            changes.whenMade(mark);
        } else {
            mark.run();
        }
    }

    /** Syncs the disk when everything before the checkpoint is done. */
    private void syncWhenDone(long wanted, long upTo) {
        host.diskWork(() -> {
            if (token != wanted) {
                return;
            }
            if (!data.doneUpTo(upTo)) {
                syncWhenDone(wanted, upTo);
            } else if (syncFails.getAsBoolean()) {
                host.raise(now -> new Event.DiskFailed(now, "simulated: disk"));
            } else {
                host.disk.sync();
                own = true;
                whenBoth();
            }
        });
    }

    private void whenBoth() {
        if (own && peers && token != 0) {
            long complete = token;
            token = 0;
            host.raise(now -> new Event.Checkpointed(now, complete));
        }
    }

    /** Tells the secondary that the last checkpoint is complete. */
    void retire() {
        host.stream().send(new Frame.Retire(data.session(), number));
    }

    /** Whether the module waits for the checkpoint that the secondary's disk has reached now. */
    boolean answered(long done) {
        boolean waited = token != 0 && done == number;
        if (waited) {
            peers = true;
            whenBoth();
        }
        return waited;
    }
}
