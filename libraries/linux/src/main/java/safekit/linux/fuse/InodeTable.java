package safekit.linux.fuse;

import java.lang.foreign.Arena;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;

/**
 * Remembers which inodes the kernel knows, with their generation and how often we returned each (it
 * later says how many of these to forget). Open addressing in slots of 16 bytes, at most three
 * quarters of them used. Outside of Java's heap: how many there are is the kernel's choice, and no
 * number of them may end the process. Thread-safe.
 *
 * <p>An inode that lost its last name while the kernel knows it is pinned by a descriptor: its
 * number is not used again, and it can still be opened.
 */
final class InodeTable implements AutoCloseable {
    private static final int UNKNOWN = -1;

    /**
     * An inode that was returned to the kernel this many times is never forgotten, because its
     * count cannot grow any more.
     */
    private static final int COUNTLESS = Integer.MAX_VALUE;

    private static final int FEWEST_SLOTS = 1024;

    // A slot: inode 64 (0 = free), generation 32, how often 32.
    private static final int SLOT = 16;
    private static final int GENERATION = 8;
    private static final int LOOKUPS = 12;

    private Arena arena = Arena.ofShared();
    private long slots = allocate(FEWEST_SLOTS);
    private int capacity = FEWEST_SLOTS;
    private int count;
    private final Map<Long, Integer> pins = new HashMap<>();

    /** Counts that the kernel is notified of this inode once more. A generation has 32 bits. */
    synchronized void remember(long inode, long generation) {
        long slot = slot(inode);
        if (inode(slot) == 0) {
            if (count >= capacity / 4 * 3) {
                grow();
                slot = slot(inode);
            }
            count++;
            Memory.putLong(slot, inode);
        }
        Memory.putInt(slot + GENERATION, (int) generation);
        Memory.putInt(slot + LOOKUPS, Math.min(lookups(slot), COUNTLESS - 1) + 1);
    }

    /** The generation of an inode that the kernel knows, or -1. */
    synchronized long generation(long inode) {
        long slot = slot(inode);
        return inode(slot) == 0 ? UNKNOWN : Memory.intAt(slot + GENERATION) & 0xffffffffL;
    }

    /** Lowers the kernel's lookup count of this inode; at 0 the table drops it. */
    void forget(long inode, long times) {
        Integer pin = unpinned(inode, times);
        if (pin != null) {
            Files.close(pin); // May free all blocks of a large file: nobody waits for that.
        }
    }

    private synchronized @Nullable Integer unpinned(long inode, long times) {
        long slot = slot(inode);
        if (inode(slot) == 0 || lookups(slot) == COUNTLESS) {
            return null;
        }
        int left = (int) Math.max(lookups(slot) - times, 0);
        Memory.putInt(slot + LOOKUPS, left);
        if (left > 0) {
            return null;
        }
        remove(slot);
        return pins.remove(inode);
    }

    /**
     * Keeps this descriptor open until the kernel forgets the inode. Closes it at once if the
     * kernel has forgotten it already.
     */
    void pin(long inode, int descriptor) {
        if (!pinned(inode, descriptor)) {
            Files.close(descriptor);
        }
    }

    private synchronized boolean pinned(long inode, int descriptor) {
        boolean known = inode(slot(inode)) != 0;
        return known && pins.putIfAbsent(inode, descriptor) == null;
    }

    synchronized int size() {
        return count;
    }

    /** Closes all descriptors and frees the memory; nobody may use the table any more. */
    @Override
    public synchronized void close() {
        pins.values().forEach(Files::close);
        pins.clear();
        arena.close();
    }

    private static long inode(long slot) {
        return Memory.longAt(slot);
    }

    private static int lookups(long slot) {
        return Memory.intAt(slot + LOOKUPS);
    }

    /** The slot of this inode, or the free one where it belongs. */
    private long slot(long inode) {
        long slot = home(inode);
        while (inode(slot) != 0 && inode(slot) != inode) {
            slot = next(slot);
        }
        return slot;
    }

    private long home(long inode) {
        long place = (inode * 0x9e3779b97f4a7c15L) >>> 32 & (capacity - 1);
        return slots + place * SLOT;
    }

    private long next(long slot) {
        long next = slot + SLOT;
        return next == slots + (long) capacity * SLOT ? slots : next;
    }

    /** The distance in bytes from one slot to another, going forward and around the end. */
    private long distance(long from, long to) {
        return (to - from) & ((long) capacity * SLOT - 1);
    }

    /**
     * Frees a slot and moves later entries of its chain forward, so that searches need no marks of
     * removed entries.
     */
    private void remove(long slot) {
        long gap = slot;
        for (long at = next(slot); inode(at) != 0; at = next(at)) {
            if (distance(home(inode(at)), at) >= distance(gap, at)) {
                Memory.copy(at, gap, SLOT);
                gap = at;
            }
        }
        Memory.putLong(gap, 0);
        Memory.putLong(gap + GENERATION, 0);
        count--;
    }

    @SuppressWarnings("MustBeClosedChecker") // The table owns its arena.
    private void grow() {
        Arena former = arena;
        long from = slots;
        long end = slots + (long) capacity * SLOT;
        capacity *= 2;
        arena = Arena.ofShared();
        slots = allocate(capacity);
        for (long old = from; old < end; old += SLOT) {
            if (inode(old) != 0) {
                Memory.copy(old, slot(inode(old)), SLOT);
            }
        }
        former.close();
    }

    private long allocate(int room) {
        return arena.allocate((long) room * SLOT, SLOT).address();
    }
}
