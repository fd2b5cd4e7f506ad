package safekit.core.ha.generation;

import safekit.core.ha.generation.GenerationComparison.Copy;

/**
 * What a resync does to the data of the node that receives it, and what that node must save first
 * in its quarantine: changes that the sender never had.
 *
 * @param plan what is copied
 * @param keep what the node saves before it is overwritten
 * @param own the id of the data that is overwritten
 * @param other the id of the data that replaces it
 * @param givenUp whether an administrator gave the node's own data up
 */
public record OverwritePlan(Copy plan, Keep keep, long own, long other, boolean givenUp) {
    /** What a node saves of its own data. */
    public enum Keep {
        /** The sender has had everything that is overwritten. */
        NOTHING,
        /** The node saves what its own logs of changes name. */
        CHANGES,
        /** All that is overwritten, because no log says what the node had changed. */
        EVERYTHING
    }

    /** Compares the generation records of both nodes at the beginning of a resync. */
    public static OverwritePlan of(GenerationRecord sender, GenerationRecord receiver) {
        Copy plan = GenerationComparison.copy(sender, receiver);
        Keep keep = plan == Copy.EVERYTHING ? Keep.EVERYTHING : Keep.CHANGES;
        return new OverwritePlan(
                plan,
                GenerationComparison.discards(sender, receiver) ? keep : Keep.NOTHING,
                receiver.held(),
                sender.id(),
                receiver.id() == 0);
    }

    /**
     * Whether the next resync is this node's first, so that its directories hold files that SafeKit
     * knows nothing about. That is not so once a resync has begun, or when an administrator has
     * declared the files to be a copy of the other node's data.
     */
    public static boolean isFirstResync(GenerationRecord receiver) {
        return receiver.held() == 0 && receiver.consistent() && !receiver.policy().adopts();
    }

    /** The same resync, but the receiver saves nothing. Only the simulator uses it. */
    public OverwritePlan withoutSaving() {
        return new OverwritePlan(plan, Keep.NOTHING, own, other, givenUp);
    }

    /**
     * The same resync, but the receiver saves all that is overwritten: a directory was added since
     * the nodes were a pair, and no generation record knows what is in it; or the copies differ
     * although the records agree.
     */
    public OverwritePlan savingEverything() {
        return new OverwritePlan(plan, Keep.EVERYTHING, own, other, givenUp);
    }
}
