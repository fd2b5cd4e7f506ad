package safekit.linux.file;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a log: a file whose {@code fdatasync} always follows the same number of writes. Its
 * sync can begin with the last of them, and the application's call then only waits for that
 * <em>early sync</em> (docs/design/write-path.md). A wrong guess costs one flush.
 *
 * <p>An early sync stands for the application's only if no change of the file has begun since. So
 * {@link #changing} and {@link #begin} need the lock that a change of the file holds from its begin
 * to its end. Thread-safe.
 */
public final class SyncPredictor {
    /** How many syncs in a row must have followed the same number of writes. */
    private static final int STREAK = 8;

    private static final int SLOTS = 256;

    /** Follows the file that was synced last, among those that share it. */
    private static final class Slot {
        @Nullable InodeId file;
        int writes;
        int usualWrites;
        int streak;
        @Nullable CompletableFuture<Integer> early;
    }

    private final List<Slot> slots = Stream.generate(Slot::new).limit(SLOTS).toList();

    public SyncPredictor() {}

    private Slot slot(long inode) {
        return slots.get((int) (inode & (SLOTS - 1)));
    }

    /** Called before any change of a file. */
    public void changing(long inode) {
        Slot slot = slot(inode);
        synchronized (slot) {
            if (slot.early != null && slot.file != null && slot.file.inode() == inode) {
                slot.early = null;
                slot.streak = 0;
            }
        }
    }

    /** Counts a write, and returns whether a sync will probably follow it. */
    public boolean written(InodeId file) {
        Slot slot = slot(file.inode());
        synchronized (slot) {
            return file.equals(slot.file)
                    && ++slot.writes == slot.usualWrites
                    && slot.streak >= STREAK;
        }
    }

    /** Announces an early sync. The caller completes the result with its errno, or 0. */
    public CompletableFuture<Integer> begin(InodeId file) {
        var early = new CompletableFuture<Integer>();
        Slot slot = slot(file.inode());
        synchronized (slot) {
            if (file.equals(slot.file)) {
                slot.early = early;
            }
        }
        return early;
    }

    /** Called for the application's sync. Returns the early sync that covers it, if any. */
    public @Nullable CompletableFuture<Integer> syncing(InodeId file, boolean dataOnly) {
        Slot slot = slot(file.inode());
        synchronized (slot) {
            boolean follows = dataOnly && file.equals(slot.file);
            CompletableFuture<Integer> early = follows ? slot.early : null;
            slot.streak =
                    follows && slot.writes == slot.usualWrites
                            ? Math.min(slot.streak + 1, STREAK)
                            : 0;
            slot.file = file;
            slot.usualWrites = slot.writes;
            slot.writes = 0;
            slot.early = null;
            return early;
        }
    }
}
