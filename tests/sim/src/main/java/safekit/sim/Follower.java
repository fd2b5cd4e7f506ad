package safekit.sim;

import java.util.ArrayDeque;
import java.util.List;
import safekit.core.ha.mirror.Event;
import safekit.core.protocol.bytes.Refused;
import safekit.core.replication.Receiver;
import safekit.sim.disk.Disk;
import safekit.sim.disk.Layout;
import safekit.sim.network.Frame;

/**
 * Plays the secondary in one session. The product's {@link Receiver} refuses changes of another
 * session and missing ones; the others wait in a queue until they are applied.
 */
final class Follower {
    private record Queued(long sequence, List<Frame.Part> parts) {}

    private final Host host;
    private final World world;
    private final Disk disk;
    private final long session;
    private final Receiver order;
    private final ArrayDeque<Queued> queue = new ArrayDeque<>();
    private boolean mixture;
    private boolean failed;
    private boolean failureTold;

    /** The follower of session 0 has nothing and hears nothing. */
    Follower(Host host, World world, Disk disk, long session, boolean mixture) {
        this.mixture = mixture;
        this.host = host;
        this.world = world;
        this.disk = disk;
        this.session = session;
        this.order = new Receiver(session == 0 ? 1 : session);
    }

    List<Integer> queued() {
        return queue.stream().flatMap(one -> one.parts().stream()).map(Frame.Part::number).toList();
    }

    boolean queuedBlock(int block) {
        return queue.stream()
                .flatMap(one -> one.parts().stream())
                .anyMatch(part -> part.place() == block);
    }

    void applyAll() {
        apply(Integer.MAX_VALUE);
    }

    /**
     * A change cannot be applied, so no later one is applied either. Returns what is lost with
     * them.
     */
    List<Integer> fail() {
        List<Integer> lost = queued();
        failed = true;
        queue.clear();
        return lost;
    }

    /** Whether a received change could not be applied. Says so only once. */
    boolean forgetFailure() {
        boolean news = failed && !failureTold;
        failureTold |= news;
        return news;
    }

    void heard(Frame frame) {
        if (failed) {
            return;
        }
        try {
            switch (frame) {
                case Frame.Operation op -> operation(op);
                case Frame.Block block -> {
                    applyAll();
                    place(block.block(), block.number());
                }
                case Frame.Checkpoint check -> {
                    order.checkpoint(check.session(), check.number(), check.after());
                    syncFor(check.number());
                }
                case Frame.Retire retire -> order.retire(retire.session(), retire.number());
                case Frame.Sync sync -> {
                    applyAll();
                    disk.sync();
                    host.stream().send(new Frame.SyncDone(sync.session(), sync.upTo()));
                }
                default -> throw new AssertionError("not for a receiver: " + frame);
            }
        } catch (Refused refused) {
            world.oracle.broken("R2 " + refused.getMessage());
        }
    }

    private void operation(Frame.Operation op) throws Refused {
        order.frame(op.session(), op.sequence());
        order.operation();
        queue.add(new Queued(op.sequence(), op.parts()));
        if (!world.acknowledgeOnReceipt) {
            applyAll();
        }
        host.stream()
                .send(new Frame.Ack(op.session(), order.confirmed(world.acknowledgeOnReceipt)));
    }

    /** Applies some of the changes in the queue. */
    void apply(int atMost) {
        int left = atMost;
        while (left-- > 0 && !queue.isEmpty()) {
            Queued one = queue.poll();
            one.parts().forEach(this::put);
            order.applied(one.sequence());
        }
    }

    /** Outside of a copy, each write must find the data over which it was made on the primary. */
    private void put(Frame.Part part) {
        int parent = world.oracle.writes.get(part.number()).parent;
        if (!mixture && disk.memory[part.place()] != parent) {
            world.oracle.broken(
                    "R2 write "
                            + part.number()
                            + " of place "
                            + part.place()
                            + " is applied over "
                            + disk.memory[part.place()]
                            + ", not over "
                            + parent);
        }
        place(part.place(), part.number());
    }

    private void place(int place, int number) {
        if (place == Layout.HIDDEN) {
            world.oracle.broken("R4 what is not replicated reaches node " + host.index);
        }
        disk.memory[place] = number;
    }

    private void syncFor(long number) {
        applyAll();
        mixture &= number == 1;
        host.diskWork(() -> {
            if (failed) {
                return;
            }
            applyAll();
            disk.sync();
            order.synced(number);
            host.raise(now -> new Event.CheckpointHeld(now, session, number));
        });
    }
}
