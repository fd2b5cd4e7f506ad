package safekit.core.ha.mirror;

import java.util.List;
import safekit.core.config.IpAddress;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.SyncPolicy;
import safekit.core.ha.protection.LockAnswer;
import safekit.core.ha.script.RestartScope;

/**
 * Everything that can happen to a mirror module. {@code now} is the time of CLOCK_BOOTTIME in
 * nanoseconds: it never goes back and also counts while the machine is suspended.
 */
public sealed interface Event {
    /** When it happened. */
    long now();

    /**
     * The module's process has started. This is the first event.
     *
     * @param incarnation a number greater than any that this module has used on this node before;
     *     the upper 48 bits count processes, the lower 16 the runs of one process
     * @param receiver whether the node may only receive, because it ended as PRIM while its peer
     *     could take over
     * @param failover whether automatic failover is on
     * @param reservedNanos how long this node must still not decide, because safeadmin has promised
     *     that to the peer
     * @param request the command that started the module
     */
    record Started(
            long now,
            long incarnation,
            GenerationRecord generation,
            long bootId,
            boolean anchorHolds,
            boolean receiver,
            boolean failover,
            long reservedNanos,
            ModuleCommand request)
            implements Event {}

    /** Time has passed. This event comes at least every half pulse. */
    record Tick(long now) implements Event {}

    /**
     * A heartbeat arrived. It is authentic and newer than the last one on the same network.
     *
     * @param lan the number from {@link MirrorState#lan}
     */
    record HeartbeatReceived(long now, int lan, Heartbeat heartbeat) implements Event {}

    /**
     * A heartbeat arrived from the peer's own address and was refused. So the peer is alive, and
     * nothing else is known.
     *
     * @param why what differs between the nodes and what to do, for people
     */
    record HeartbeatRejected(long now, String why) implements Event {}

    /**
     * The peer says that it serves and does not understand this node. The message came from the
     * peer's own address, under the key of the latest pairing.
     */
    record RivalStatusReceived(long now, Heartbeat heartbeat) implements Event {}

    /** The stream to the peer is connected. */
    record StreamUp(long now) implements Event {}

    /** The stream failed, was closed, or was refused. */
    record StreamDown(long now, String why) implements Event {}

    /** A message arrived on the stream, in its order. */
    record ControlReceived(long now, Control control) implements Event {}

    /** Changes or acknowledgements arrived on the stream. One such event per pulse is enough. */
    record StreamActive(long now) implements Event {}

    /** Answers {@link Effect.SyncDisk}: everything that was received is applied and synced. */
    record DiskSynced(long now, long token) implements Event {}

    /**
     * Answers {@link Effect.Drain}: the mount is closed, no write is under way, and the disk is
     * synced.
     */
    record Drained(long now, long token) implements Event {}

    /**
     * Answers {@link Effect.SyncDisk} or {@link Effect.Drain}: a received change cannot be applied,
     * or the disk cannot be synced.
     */
    record SyncFailed(long now, long token, String why) implements Event {}

    /** Answers {@link Effect.Copy}: everything is sent and on the receiver's disk. */
    record Copied(long now, long session) implements Event {}

    /** Answers {@link Effect.Checkpoint}: everything before it is on both disks. */
    record Checkpointed(long now, long token) implements Event {}

    /**
     * On a secondary: everything before this checkpoint is on the disk. {@link Effect.Confirm}
     * tells the primary, which then forgets what could have differed before.
     */
    record CheckpointHeld(long now, long session, long number) implements Event {}

    /** Many extents have changed since the last checkpoint. */
    record ActivityGrew(long now) implements Event {}

    /**
     * A write has waited for the secondary longer than {@code locktimeout} or {@code sendtimeout}.
     */
    record Stalled(long now, long session, String why) implements Event {}

    /** This node cannot write its extent log, or cannot apply a change of the primary. */
    record ReplicationFailed(long now, String why) implements Event {}

    /** The disk of a serving node may have lost data that it had accepted. */
    record DiskFailed(long now, String why) implements Event {}

    /** The file system in an image has reported an error, which a bad block may have caused. */
    record DamageSuspected(long now) implements Event {}

    /** The running {@link Task.Mount} has found an image damaged, and will fail. */
    record DamageFound(long now) implements Event {}

    /**
     * A test write to the disk of the replicated directories has begun and not completed. It
     * replaces the previous test write, which has completed.
     *
     * @param checkNanos {@code checktime}: how long a primary waits for its disk
     * @param lockNanos {@code locktimeout}: how long a secondary waits for its disk
     */
    record DiskProbeStarted(long now, long checkNanos, long lockNanos) implements Event {}

    /** The test write of {@link DiskProbeStarted} has completed, and no other one is pending. */
    record DiskResponded(long now) implements Event {}

    /** Answers {@link Effect.TestWitness}. */
    record WitnessTested(long now, long token, boolean reached) implements Event {}

    /**
     * The machines on the segment that could be witnesses have changed.
     *
     * @param preferred those in the configuration, or else the gateways
     * @param neighbors other machines, which count when they have answered for a while
     */
    record WitnessesFound(long now, List<IpAddress> preferred, List<IpAddress> neighbors)
            implements Event {}

    /** A machine on the segment has answered {@link Effect.AskWitness}, or another module. */
    record WitnessAnswered(long now, IpAddress address) implements Event {}

    /** Another machine has answered for the virtual IP address. */
    record AddressAnswered(long now) implements Event {}

    /** The {@link Effect.AskForAddress} of another machine has arrived. */
    record QuestionSeen(long now, long tag) implements Event {}

    /**
     * A client has used this node, at this time of the wall clock. One event a second is enough.
     */
    record Used(long now, long epochSecond) implements Event {}

    /** Answers {@link Effect.SendToArbiter}. */
    record ArbiterAnswered(long now, LockAnswer answer) implements Event {}

    /**
     * Answers {@link Effect.TestFenceDevice} or {@link Effect.FencePeer}.
     *
     * @param timeoutNanos how long the agent may run; 0 after a failure
     */
    record FenceAgentEnded(long now, long token, Outcome outcome, String why, long timeoutNanos)
            implements Event {
        /** What the agent has reported. */
        public enum Outcome {
            FAILED,
            /** The device works, and the peer may be running. */
            ANSWERED,
            PEER_OFF
        }
    }

    /**
     * A task has ended. {@code success} is false when its script failed, or when the mount or an
     * address was refused.
     */
    record TaskEnded(long now, long task, boolean success, String detail) implements Event {}

    /** Somebody gave a command. */
    record CommandReceived(long now, ModuleCommand request, long reply) implements Event {}

    /** An administrator switched automatic failover on or off. */
    record FailoverSet(long now, boolean on) implements Event {}

    /** Planned maintenance suspends {@code defaultprim}, or no longer does. */
    record RolesKept(long now, boolean kept) implements Event {}

    /**
     * An administrator says how the next copy between the nodes shall be made.
     *
     * @param kind FULL, or PRIM for a backup of this node
     * @param checked whether the files are protected while the module is stopped; false with {@code
     *     -d}
     */
    record PolicyRequested(long now, SyncPolicy.Kind kind, String uid, boolean checked, long reply)
            implements Event {}

    /** The time of a scheduled synchronization has come, or is over. */
    record SyncDue(long now, boolean due) implements Event {}

    /** The failover rule {@code rfs_forceuptodate} has become true, or is no longer true. */
    record ForceUptodate(long now, boolean holds) implements Event {}

    /** A failover rule holds the module in WAIT. An empty label means that none does any longer. */
    record WaitRule(long now, String label) implements Event {}

    /** The running module gets other heartbeats, timeouts or another protection. */
    record HeartbeatsChanged(long now, Settings.Heartbeats heartbeats) implements Event {}

    /**
     * The running module has moved to a cluster configuration in which its nodes have these names.
     */
    record NodesRenamed(long now, String name, String peerName) implements Event {}

    /** The configuration of the running module got a split-brain witness, or lost its last one. */
    record WitnessConfigured(long now, boolean configured) implements Event {}

    /** Whether the start still waits in WAIT Transient for the first value of a resource. */
    record ResourcesAwaited(long now, boolean awaited) implements Event {}

    /**
     * The running module has other directories or services.
     *
     * @param directories as in the generation record. They may differ only while {@link
     *     MirrorState#acceptsOtherDirectories}
     */
    record Reconfigured(long now, long directories, RestartScope scope) implements Event {}
}
