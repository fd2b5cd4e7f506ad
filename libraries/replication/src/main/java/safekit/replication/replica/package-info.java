/**
 * Both ends of the stream to a replica (docs/design/replica.md).
 *
 * <ul>
 *   <li>On the pair: {@code ReplicaFeed} runs one {@code FeedSession} after the other, each with a
 *       {@code SendBuffer}. {@code FeedSink} on the primary and {@code RecordingTree} on the
 *       secondary report changes to the {@code ChangeRecorder}.
 *   <li>On the replica: {@code ReplicaReceiver} runs one {@code ReceiverSession} at a time, which
 *       writes to a {@code Destination}.
 * </ul>
 */
@NullMarked
package safekit.replication.replica;

import org.jspecify.annotations.NullMarked;
