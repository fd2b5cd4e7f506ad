/**
 * Exchanges messages between the members of a farm, or of the cluster
 * (docs/protocol/membership.md). What they say beside their pulses is up to {@code node.farm} and
 * {@code node.cluster}.
 *
 * <p>Invariants: sending never blocks; what is taken is authenticated, of this farm or cluster and
 * newer than what came before, for as long as the process lives; all else is dropped and counted.
 *
 * <ul>
 *   <li>{@link safekit.node.member.MembershipTransport}: the thread with the membership and the
 *       sockets
 *   <li>{@link safekit.node.member.LanRoutes}: the addresses of one lan
 *   <li>{@code MemberLan}: who is heard on it
 * </ul>
 */
package safekit.node.member;
