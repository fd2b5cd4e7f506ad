/**
 * The transport between the two nodes: connections, handshakes, frames and queues
 * (docs/protocol/stream.md).
 *
 * <p>An {@code Endpoint} accepts connections, and opens them in a {@code ConnectAttempt}. After
 * each {@code Handshake}, {@code WaitingConnections} collects the connections of a stream, and
 * {@code StripedChannel} combines them into the channel of a {@code Link}, which sends the frames
 * in its {@code Outbox}. {@code Connection} holds the current link.
 */
package safekit.replication.stream;
