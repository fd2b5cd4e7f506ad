package safekit.core.replication.replica;

/**
 * The record that the application has moved to its replica. It exists until a failback is complete.
 *
 * @param point the time of the recovery point that was promoted; empty for the newest
 * @param lossless whether the pair has nothing that this point lacks
 * @param receiver the node of the pair that a failback has begun to overwrite, or empty
 * @param returned whether that node has all data, and runs the application from now on
 */
public record Promotion(
        ReplicaPlan plan,
        long epochMillis,
        String point,
        boolean lossless,
        String receiver,
        boolean returned) {
    /** Exactly one node may run the application. */
    public String owner() {
        return returned ? receiver : plan.node();
    }

    public Promotion at(String time) {
        return new Promotion(plan, epochMillis, time, lossless, receiver, returned);
    }

    public Promotion masked() {
        return new Promotion(plan.masked(), epochMillis, point, lossless, receiver, returned);
    }

    public Promotion returningTo(String node) {
        return new Promotion(plan, epochMillis, point, lossless, node, false);
    }

    public Promotion asReturned() {
        return new Promotion(plan, epochMillis, point, lossless, receiver, true);
    }
}
