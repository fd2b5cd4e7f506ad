package safekit.core.ha.farm;

/**
 * The heartbeat that each node sends to all others. It contains all that the node knows, so nodes
 * that cannot reach each other are informed through a third one.
 *
 * @param from the sender, by its position in the cluster
 * @param known what the sender knows; it does not change any more
 * @param view the view that the sender uses
 */
public record Pulse(int from, GossipState known, View view) {}
