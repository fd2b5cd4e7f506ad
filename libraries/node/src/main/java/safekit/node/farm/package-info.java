/**
 * Applies the decisions of {@code core.ha.farm} and {@code core.ha.balance} to the kernel
 * (docs/design/farms.md). The entry point is {@link safekit.node.farm.FarmTraffic}. It connects a
 * {@code FarmLink}, which communicates with the other nodes, to a {@code Balancer}, which manages
 * the addresses and rules.
 *
 * <p>Invariants: no packet passes through Java; rules are loaded before addresses are set, and
 * removed after them; a view is confirmed to the leader only once it is in effect; all tables are
 * named after the module.
 */
package safekit.node.farm;
