package safekit.node.module.replication;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import safekit.core.config.module.replication.Rfs;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.mirror.Effect;
import safekit.core.ha.mirror.Event;
import safekit.node.home.ModuleHome;
import safekit.node.setup.ModuleSetup;
import safekit.replication.DiskProbe;
import safekit.replication.settings.FrozenFiles;
import safekit.replication.settings.ResyncStatistics;
import safekit.replication.settings.StreamStatistics;

/**
 * The replication of a module: the stream to the peer, the mounted directories and their logs.
 *
 * <p>{@link #execute} is called by the event loop and returns at once, except for what must be
 * durable when it returns ({@link Effect.Track}); answers come through {@link Events}. {@code
 * sim/DataPlane.java} is the model of an implementation.
 */
public interface Replication extends AutoCloseable {

    /** Receives what happened in the replication. The methods must return at once. */
    interface Events {
        /** Raises an event. The function gets the time (CLOCK_BOOTTIME) when it is handled. */
        void raise(LongFunction<Event> event);

        /** A mount has hung, failed or disappeared. The module must start again. */
        default void mountFailed(String why) {}

        /** A sound mount needs other options. The module must start again on this node. */
        default void remountNeeded(String why) {}

        /** Something on this node keeps the secondary from having the primary's data. */
        default void cannotReplicate(Problem why) {}

        /** What {@link #cannotReplicate} reported is over, or belongs to a former role. */
        default void recovered() {}
    }

    /** Begins to listen for the peer's stream. It is called once, before anything else. */
    void start(Events events) throws IOException;

    /**
     * Executes one of these effects: SendControl, OpenStream, CloseStream, Acknowledge, Track,
     * ForgetLogs, Copy, Receive, Lead, Follow, EndSession, Settle, Capture, Drain, Checkpoint,
     * Confirm, Retire, Reopen, AbortMounts, WriteAnchor, ReportStreamFailure; and SendHeartbeat,
     * which goes to the stream as a pulse when it is connected.
     */
    void execute(Effect effect);

    /** Whether the directories carry the mark that this generation record names. */
    boolean anchorHolds(GenerationRecord generation);

    /** Marks the new directories of these settings, so that they count as a part of the data. */
    default void markAdded(Rfs next) throws IOException {}

    /**
     * Applies the {@code <rfs>} settings that can change at runtime. Other directories take effect
     * with the next {@link #mount} or {@link #unmount}. Any thread may call it.
     */
    default void tune(Rfs changed) {}

    /** A change of the connection with the peer. The event loop makes it. */
    interface Move {
        /** Makes the change. When an address cannot be used, this fails and changes nothing. */
        void make() throws IOException;
    }

    /** Prepares the change to this setup. Any thread may call it; name lookups may take seconds. */
    Move to(ModuleSetup next) throws IOException;

    /** How many messages and connections of the stream were refused. Any thread may call it. */
    long refused();

    /** Fails with the reason if replication cannot start. Runs on the task thread. */
    default void check() throws IOException {}

    /** The probe of the disks that hold the replicated directories. */
    Optional<DiskProbe> probe();

    /**
     * Copies this node's files to the quarantine before its first resync, or fails with the reason.
     * The task thread calls it.
     */
    default void saveOwnFiles(BooleanSupplier cancelled) throws IOException {}

    /** What the stream did since the last call; empty without a stream. For one thread only. */
    Optional<StreamStatistics> figures();

    /** How many changes the application has made in this process. */
    default long changes() {
        return 0;
    }

    /** How far the resync is that this primary serves. Any thread may call it. */
    ResyncStatistics progress();

    /** Keeps the files of this secondary unchanged for a backup, or fails with the reason. */
    FrozenFiles freeze(ModuleHome module, long limit, long reader) throws IOException;

    /** Answers one of the {@code ReplicaWords}. Any thread may call it. */
    default String replica(List<String> words) throws IOException {
        throw new IOException("the module replicates nothing");
    }

    /** The same for the {@code HistoryWords}. */
    default String history(List<String> words) throws IOException {
        throw new IOException("the module replicates nothing");
    }

    /** Writes the caches of the images, for as long as that is {@code wanted}. */
    default void syncImages(BooleanSupplier wanted) throws IOException {}

    /** Writes the caches of the images, and unmounts only these. */
    default void unmountImages() {}

    /** Refuses new changes, and waits until the secondary has those that were answered. */
    default void finishWrites() {}

    /**
     * Reports a failed mount to {@link Events}, and returns the problems of the images. Any thread
     * may call it, and it may wait for a disk.
     *
     * @param supervised false during maintenance, when a lack of space is no reason to restart
     */
    List<Problem> checkMounts(boolean supervised) throws IOException;

    /** Starts computing an answer. Returns why that is impossible, or an empty text. */
    String begin(DataQuestion question);

    /** Returns the page of the answer that begins with line number {@code from}. */
    DataAnswer answer(DataQuestion question, int from);

    /** Mounts the directories for the application. The task thread calls it. */
    void mount() throws IOException;

    /** Unmounts the directories, even if busy, and write-protects them. Runs on the task thread. */
    void unmount() throws IOException;

    /** Shuts the replication down cleanly. After this no event is raised. */
    @Override
    void close();
}
