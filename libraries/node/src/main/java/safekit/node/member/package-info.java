/**
 * Carries the messages between the members of a farm or of the cluster
 * (docs/protocol/membership.md). The entry point is {@link
 * safekit.node.member.MembershipTransport}; {@code node.farm} and {@code node.cluster} each add one
 * kind of message to its pulses.
 *
 * <p>Sending never blocks. A message is accepted only if it is authenticated, belongs to this farm
 * or cluster, and passes this process's replay check. All others are dropped and counted.
 */
package safekit.node.member;
