package safekit.replication;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import safekit.core.ha.mirror.Event;
import safekit.core.replication.Outstanding;
import safekit.replication.primary.Checkpoints;
import safekit.replication.primary.Primary;
import safekit.replication.primary.Sender;
import safekit.replication.secondary.Secondary;
import safekit.replication.settings.ReplicationSettings;
import safekit.replication.tree.FailureMessages;
import safekit.replication.tree.TreeAccess;

/**
 * Syncs the disk when the state machine requests a drain, sync, capture or checkpoint, and raises
 * an event once the changes up to then are durable. Each request first waits for the changes that
 * it covers. If a disk cannot be synced, or a received operation cannot be applied, the event
 * reports that failure instead. Thread-safe.
 */
final class Barriers {
    private final Sender sender;
    private final Primary primary;
    private final Secondary secondary;
    private final TreeAccess tree;
    private final FailureMessages failureMessages;
    private final Executor diskExecutor;
    private final Consumer<LongFunction<Event>> raise;

    /** How long to wait until the state machine has reacted to a failure. */
    private final long timeoutNanos;

    /** Which disks have which checkpoint; guarded by the sender's lock. */
    private final Checkpoints checkpoints = new Checkpoints();

    private long drainToken;

    private final Object syncLock = new Object();
    private final AtomicBoolean probing = new AtomicBoolean();

    /** Why the disk lost data during this session; empty when it lost none. */
    private volatile String diskError = "";

    /**
     * @param failureMessages describes failures
     * @param diskExecutor runs the waits and syncs
     * @param raise passes an event to the state machine
     */
    Barriers(
            Sender sender,
            Primary primary,
            Secondary secondary,
            TreeAccess tree,
            FailureMessages failureMessages,
            Executor diskExecutor,
            Consumer<LongFunction<Event>> raise,
            ReplicationSettings settings) {
        this.sender = sender;
        this.primary = primary;
        this.secondary = secondary;
        this.tree = tree;
        this.failureMessages = failureMessages;
        this.diskExecutor = diskExecutor;
        this.raise = raise;
        timeoutNanos = settings.lockTimeoutNanos();
        primary.onDiskError(this::probe);
    }

    // ---- drain

    /**
     * Refuses new changes, and waits until the secondary has confirmed those that were answered
     * early, or has been dropped.
     */
    void finishWrites() {
        sender.lock.lock();
        try {
            primary.setDraining(true);
            while (isPaired() && !(sender.changeLocks.isIdle() && earlyChangesConfirmed())) {
                sender.changed.awaitUninterruptibly();
            }
        } finally {
            sender.lock.unlock();
        }
    }

    private boolean isPaired() {
        return sender.rule() != Outstanding.Rule.ALONE && sender.rule() != Outstanding.Rule.NOTHING;
    }

    private boolean earlyChangesConfirmed() {
        Outstanding outstanding = sender.inFlight().outstanding();
        return outstanding.passed(outstanding.barrier());
    }

    /**
     * Refuses new changes, waits until all earlier ones are answered, syncs the disk, and raises
     * {@link Event.Drained}.
     *
     * @param alone runs under the lock after the sync, if this node has no secondary
     */
    void drain(long token, Runnable alone) {
        sender.locked(() -> {
            drainToken = token;
            primary.setDraining(true);
        });
        diskExecutor.execute(() -> {
            if (awaitDrained(token)) {
                sync(() -> finishDrain(token, alone), why -> reportSyncFailed(token, why));
            }
        });
    }

    private boolean awaitDrained(long token) {
        sender.lock.lock();
        try {
            awaitIdle(token);
            while (drainToken == token && sender.hasDirtyTimes()) {
                sender.sendTimes();
                awaitIdle(token);
            }
            return drainToken == token;
        } finally {
            sender.lock.unlock();
        }
    }

    private void finishDrain(long token, Runnable alone) {
        sender.locked(() -> {
            if (drainToken == token && sender.rule() == Outstanding.Rule.ALONE) {
                alone.run();
            }
        });
        raise.accept(now -> new Event.Drained(now, token));
    }

    /**
     * Waits until the last operation is answered, under any rule, or until the drain is cancelled.
     */
    private void awaitIdle(long token) {
        while (drainToken == token
                && !(sender.changeLocks.isIdle() && sender.inFlight().outstanding().empty())) {
            sender.changed.awaitUninterruptibly();
        }
    }

    /** Accepts changes again after a drain. The caller holds the sender's lock. */
    void cancelDrain() {
        drainToken = 0;
        primary.setDraining(false);
    }

    // ---- sync

    /**
     * Applies everything that was received, and syncs the disk. Raises {@link Event.DiskSynced}
     * when done.
     */
    void syncDisk(long token) {
        diskExecutor.execute(() -> {
            switch (secondary.awaitApplied(timeoutNanos)) {
                case APPLIED -> syncAndReport(token);
                case LOST -> reportSyncFailed(token, "what was received could not be applied");
                case CLOSED -> {}
            }
        });
    }

    /**
     * Waits for the changes in progress, and syncs the disk. Raises the same events as {@link
     * #syncDisk}.
     */
    void capture(long token) {
        var begun = new long[1];
        sender.locked(() -> begun[0] = sender.changeLocks.begun());
        diskExecutor.execute(() -> {
            if (awaitChangesUpTo(begun[0])) {
                syncAndReport(token);
            } else {
                reportSyncFailed(token, "a change did not end");
            }
        });
    }

    private boolean awaitChangesUpTo(long number) {
        long deadline = System.nanoTime() + timeoutNanos;
        sender.lock.lock();
        try {
            boolean inTime = true;
            while (inTime && !sender.changeLocks.endedUpTo(number)) {
                inTime = sender.await(deadline);
            }
            return inTime;
        } finally {
            sender.lock.unlock();
        }
    }

    private void syncAndReport(long token) {
        sync(
                () -> raise.accept(now -> new Event.DiskSynced(now, token)),
                why -> reportSyncFailed(token, why));
    }

    private void reportSyncFailed(long token, String why) {
        raise.accept(now -> new Event.SyncFailed(now, token, why));
    }

    private void sync(Runnable then, Consumer<String> otherwise) {
        synchronized (syncLock) {
            try {
                tree.syncAll();
            } catch (IOException failed) {
                diskError = failureMessages.of(failed);
            }
        }
        // The kernel reports a lost write only once, so the error is kept for later syncs.
        if (diskError.isEmpty()) {
            then.run();
        } else {
            otherwise.accept(diskError);
        }
    }

    /** Finds out whether the disk lost data, after the application got an I/O error. */
    void probe() {
        if (probing.compareAndSet(false, true)) {
            diskExecutor.execute(() -> {
                sync(() -> {}, this::diskFailed);
                probing.set(false);
            });
        }
    }

    private void diskFailed(String why) {
        raise.accept(now -> new Event.DiskFailed(now, why));
    }

    // ---- checkpoints

    /**
     * Puts a checkpoint into the stream, so that both nodes sync all changes before it to their
     * disks. Raises {@link Event.Checkpointed} when done.
     */
    void checkpoint(long token) {
        Checkpoints.Request wanted = Checkpoints.request(sender, token);
        diskExecutor.execute(() -> {
            if (checkpoints.mark(sender, wanted)) {
                sender.awaitDoneUpTo(wanted.after());
                sync(() -> checkpointSynced(wanted.number(), wanted.session()), this::diskFailed);
            }
        });
    }

    /** Called when one of the two disks has the checkpoint with this number. */
    void checkpointSynced(long number, long session) {
        var token = new long[] {Checkpoints.NONE};
        sender.locked(() -> {
            if (sender.session() == session) {
                token[0] = checkpoints.diskSynced(number);
            }
        });
        if (token[0] != Checkpoints.NONE) {
            raise.accept(now -> new Event.Checkpointed(now, token[0]));
        }
    }

    /**
     * Forgets a complete checkpoint and all before it, and returns its numbers in the stream. The
     * caller holds the sender's lock.
     */
    Iterable<Long> retire(long token) {
        return checkpoints.retire(token);
    }

    /** Called when a session ends or another one begins. The caller holds the sender's lock. */
    void forgetCheckpoints() {
        checkpoints.clear();
        diskError = "";
    }
}
