/**
 * Replicates every change in the directories of a mirror module to the peer
 * (docs/protocol/stream.md).
 *
 * <p>There are four invariants. Operations enter the stream in the order in which they happen on
 * the primary's disk. Data that a resync has read cannot change until it is sent. No lock is held
 * during a network call. Every queue is bounded. Nothing here decides which node is primary: the
 * mirror's state machine does that, through {@link safekit.replication.ReplicationEngine}.
 *
 * <p>The module process uses only this package, {@code patch}, {@code replica}, {@code settings}
 * and {@code quarantine}. docs/design/write-path.md lists all packages; each uses only those below
 * it.
 *
 * <ul>
 *   <li>{@link safekit.replication.ReplicationEngine}: executes the effects of the state machine,
 *       and returns events
 *   <li>{@code FrameDispatcher}: passes incoming frames to their handlers
 *   <li>{@code Barriers}: drains, syncs and checkpoints
 *   <li>{@link safekit.replication.ReplicationQueries}: answers an administrator's queries
 *   <li>{@link safekit.replication.ReplicatedDirectories}: mounts, write-protects and marks the
 *       directories
 *   <li>{@code MountCheck}: detects hung mounts
 * </ul>
 *
 * <p>A bug on any thread ends the process. Every wait is bounded:
 *
 * <ul>
 *   <li>A change waits to begin for at most twice the longer of locktimeout and sendtimeout, and
 *       then fails with EIO. Once made, it waits for a free slot until the secondary acknowledges
 *       an operation, or is dropped after one of those timeouts.
 *   <li>An internal operation waits for a slot in the same way, or until the session ends.
 *   <li>An append to the extent log waits for the write in progress. A failure raises
 *       ReplicationFailed; changes then wait as above until the generation record marks the log as
 *       incomplete.
 *   <li>A drain waits for the last change and its acknowledgement. If that is missing, the state
 *       machine changes the rule after its timeout. {@code reopen}, {@code lead} and {@code close}
 *       cancel a drain.
 *   <li>A checkpoint waits for the changes in progress on the local disk, and for slots to send
 *       their modification times, which take an acknowledgement or the end of the session.
 *   <li>A sync on the secondary waits for the operations received before it, and for the local
 *       disk. After a failed operation, it waits up to locktimeout for the state machine to end the
 *       session, and then raises SyncFailed.
 *   <li>The secondary's reader thread waits on a full queue until the applier thread makes progress
 *       or fails, the session ends, or the engine is closed. The primary ends such a session after
 *       locktimeout.
 *   <li>A resync waits up to locktimeout for the secondary's logs and for a moment without changes,
 *       and up to reitimeout for each answer and each lock; then it closes the stream. The end of
 *       the session cancels it. Its tree walk waits for its readers, which have the same limits.
 *   <li>A change of an excluded name waits, like any change before it begins, until the time of its
 *       directory is logged and sent. After a timeout, that time is not replicated.
 *   <li>A mount check waits for checktime, and then aborts the mount. After the same time again,
 *       the process exits.
 *   <li>A handshake takes at most 5 seconds.
 *   <li>A socket write runs on the link's writer thread or, if little is queued, on the thread that
 *       queued it. On the primary, the state machine closes the stream after sendtimeout. On the
 *       secondary, the write waits for the primary's reader thread, which never waits for a writer.
 * </ul>
 */
package safekit.replication;
