/**
 * Turns the messages between nodes into bytes and back (docs/protocol). The simulator sends the
 * same bytes as real nodes.
 *
 * <p>All numbers are little endian, and everything has a limit. Each version can talk with the one
 * before: a reader takes a message when both sides understand the other's version, and it skips
 * fields that it does not know at the end of a record. Bad input gives {@link
 * safekit.core.protocol.bytes.Refused} and never another exception; receivers drop the message and
 * count it.
 *
 * <ul>
 *   <li>{@link Header}, {@link Identity}, {@link Envelope}: whole messages, and who sent them to
 *       whom
 *   <li>{@link ClusterKey}, {@link Scope}, {@link Sealer}, {@link Seals}, {@link ReplayWindow}:
 *       encryption, and protection against repeated messages
 *   <li>{@link HeartbeatCodec}, {@link ControlCodec}: what the two nodes of a mirror say
 *   <li>{@link PulseCodec}: what the nodes of a farm and of the cluster say; {@link
 *       PinnedConnectionCodec}: only those of a farm; {@link TableCodec}: only those of the cluster
 *   <li>{@link Hello}, {@link FrameWriter}, {@link FrameReader}, {@link FrameSeal}: the replication
 *       stream
 *   <li>{@link WriteCodec}, {@link CopyCodec}, {@link OperationCursor}, {@link OperationWriter},
 *       {@link AckCodec}: changes of files, and their acknowledgements. Writes, copied data and
 *       acknowledgements allocate nothing
 *   <li>{@link Signal}: checkpoints, differences, logs and the end of the stream
 * </ul>
 */
package safekit.core.protocol.wire;
