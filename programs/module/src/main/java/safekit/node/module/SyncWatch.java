package safekit.node.module;

import java.io.IOException;
import java.time.LocalDateTime;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.core.base.Substate;
import safekit.core.config.module.replication.CronSchedule;
import safekit.core.config.module.replication.CronTimer;
import safekit.core.config.module.replication.Rfs;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.failover.ResourcePattern;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.mirror.MirrorState;
import safekit.core.ha.mirror.Phase;
import safekit.node.module.report.Journal;
import safekit.node.module.report.ResourceBoard;
import safekit.node.store.StoredValues;

/**
 * Keeps the times that {@code syncdelta} and {@code syncat} of a mirror depend on. For {@code
 * syncdelta} it knows when both nodes last had the same data; that date survives restarts. For
 * {@code syncat} it knows when the next scheduled synchronization begins, and needs no cron.
 * Confined to the event loop.
 */
final class SyncWatch {
    private static final String SYNCED = "rfs.synced";
    private static final String CHECKER = "syncedcheck";
    private static final String LAST = "lastSync";
    private static final long STORE_INTERVAL_MILLIS = 20_000;

    private final long deltaMillis;
    private final @Nullable CronTimer timer;
    private final StoredValues stored;
    private final ResourceBoard board;
    private final Journal journal;
    private long lastSync;
    private long storedSync;
    private boolean wasSynced;

    SyncWatch(@Nullable Rfs rfs, ModuleParts parts) throws IOException {
        stored = StoredValues.open(parts.home().userVar().resolve("synctime"));
        board = parts.board();
        journal = parts.journal();
        boolean active = rfs != null && rfs.resync().syncDeltaActive();
        deltaMillis = rfs != null && active ? rfs.resync().syncDelta().toMillis() : 0;
        String line = rfs == null ? "" : rfs.resync().syncAt();
        timer = line.isEmpty() ? null : new CronTimer(CronSchedule.parse(line));
        lastSync = stored.number(LAST, 0);
        storedSync = lastSync;
    }

    /** Whether the configuration has {@code syncdelta}, so that old data may not serve alone. */
    boolean hasDelta() {
        return deltaMillis > 0;
    }

    /** Takes from safeadmin whether another node of the cluster lives. */
    void clusterSeen(String value) {
        if (hasDelta()) {
            board.set(ResourcePattern.CLUSTER.name(), value, "safeadmin");
        }
    }

    /**
     * With {@code syncdelta}, sets {@code rfs.synced} by whether the data is consistent and recent
     * enough. Called in each turn.
     *
     * @param nowMillis milliseconds since 1970
     */
    void onTick(MirrorState state, long nowMillis) {
        if (!hasDelta()) {
            return;
        }
        boolean pair = state.phase() == Phase.PRIMARY || state.phase() == Phase.SECONDARY;
        boolean synced = pair && state.shown().substate() == Substate.Ready;
        if (synced) {
            lastSync = nowMillis;
        }
        boolean left = wasSynced && !synced;
        wasSynced = synced;
        if (left || Math.abs(lastSync - storedSync) >= STORE_INTERVAL_MILLIS) {
            store();
        }
        long age = nowMillis - lastSync;
        boolean recent = lastSync > 0 && age >= 0 && age < deltaMillis;
        String value = recent && state.generation().consistent() ? Resources.UP : Resources.DOWN;
        if (board.set(SYNCED, value, CHECKER)) {
            journal.write(ResourceBoard.checked(SYNCED, value, CHECKER), 0);
        }
    }

    /**
     * Stores the date of the last synchronization. When the disk is full, the module goes on; after
     * a restart the date is then older, and the data counts as older than it is.
     */
    private void store() {
        storedSync = lastSync; // Before the attempt, so that not every turn tries again.
        try {
            stored.put(Map.of(LAST, Long.toString(lastSync)));
        } catch (IOException full) {
            String why = "the last sync date cannot be saved: " + full.getMessage();
            journal.trace(why, 0);
        }
    }

    /**
     * Whether a scheduled synchronization begins now. True once for each minute in the schedule.
     */
    boolean due(LocalDateTime now) {
        boolean due = timer != null && timer.fires(now);
        if (due) {
            journal.write(Message.RESOURCE_SET.line("rfs.syncat", Resources.UP, "syncat"), 0);
        }
        return due;
    }
}
