/**
 * The heartbeats by which the two nodes of a mirror module know each other's state. They travel
 * over UDP, with a socket for each network (docs/protocol/heartbeat.md).
 *
 * <p>Invariants: sending never blocks; what is received is authenticated, of this module and newer
 * than what came before on that lan, else it is dropped and counted; a lan whose local address is
 * gone is silent and opens again by itself.
 *
 * <ul>
 *   <li>{@link safekit.node.heartbeat.Heartbeats}: all sockets of one module and their thread
 *   <li>{@link safekit.node.heartbeat.Route}: addresses of one lan
 *   <li>{@code Heartbeats.HeartbeatChannel}: one lan with its {@link safekit.node.socket.LanSocket}
 *   <li>{@link safekit.node.heartbeat.Listener}: receives the events
 * </ul>
 */
package safekit.node.heartbeat;
