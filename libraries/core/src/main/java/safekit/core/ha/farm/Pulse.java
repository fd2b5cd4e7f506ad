package safekit.core.ha.farm;

/**
 * The heartbeat that each node sends to all others.
 *
 * @param from the index of the sender
 * @param view the sender's current view
 */
public record Pulse(int from, GossipState gossip, View view) {}
