package safekit.core.replication.replica;

/**
 * The record that the application has moved to its replica. It exists until a failback is complete.
 *
 * @param point the time of the recovery point that was promoted; empty for the newest
 * @param isLossless whether the pair has nothing that this point lacks
 * @param receiver the node of the pair that a failback has begun to overwrite, or empty
 * @param isReturned whether that node has all data, and runs the application from now on
 */
public record Promotion(
        ReplicaPlan plan,
        long epochMillis,
        String point,
        boolean isLossless,
        String receiver,
        boolean isReturned) {
    /** Exactly one node may run the application. */
    public String owner() {
        return isReturned ? receiver : plan.node();
    }

    public Promotion returningTo(String node) {
        return new Promotion(plan, epochMillis, point, isLossless, node, false);
    }

    public Promotion returned() {
        return new Promotion(plan, epochMillis, point, isLossless, receiver, true);
    }
}
