package safekit.core.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A bidirectional map between the file ids of this node and those of the peer. The pairs are in
 * primitive arrays, about 40 bytes each. A file of the peer may also be stored without a local one.
 * The roots of replicated directories are never stored. Not thread-safe.
 */
public final class FilePairs {
    private static final int INITIAL_CAPACITY = 64;
    private static final int NONE = -1;

    private static final int PAGE_PAIRS = 1024;

    // The words of a pair: two file numbers, and both generations in one word.
    private static final int THEIRS = 0;
    private static final int OURS = 1;
    private static final int GENERATIONS = 2;
    private static final int WORDS = 3;

    /** The pairs. Growing by pages needs no second copy of them, which the heap may not hold. */
    private final List<long[]> pages = new ArrayList<>();

    /**
     * A hash table for each side finds a pair: it holds the pair's position plus one; 0 means that
     * the slot is free.
     */
    private int[] byTheirs = new int[2 * INITIAL_CAPACITY];

    private int[] byOurs = new int[2 * INITIAL_CAPACITY];
    private int size;

    public FilePairs() {}

    /** How many files of the other node are remembered. */
    public int size() {
        return size;
    }

    /** Whether this file of the other node is remembered. */
    public boolean contains(FileId their) {
        return position(their) != NONE;
    }

    /** The file of this node that belongs to a file of the other one. */
    public Optional<FileId> ours(FileId their) {
        int at = position(their);
        return at == NONE || get(at, OURS) == 0
                ? Optional.empty()
                : Optional.of(new FileId(get(at, OURS), ourGeneration(at)));
    }

    /** The file of the other node that belongs to a file of this one. */
    public Optional<FileId> theirs(FileId our) {
        int entry = byOurs[ourSlot(our.number(), our.generation())];
        return entry == 0
                ? Optional.empty()
                : Optional.of(new FileId(get(entry - 1, THEIRS), theirGeneration(entry - 1)));
    }

    /**
     * Makes two files a pair. Their earlier pairs end; a file of the other node that loses its
     * partner is still remembered.
     */
    public void put(FileId their, FileId our) {
        remove(their);
        theirs(our).ifPresent(this::unpair);
        ensureCapacity();
        set(size, THEIRS, their.number());
        set(size, OURS, our.number());
        set(
                size,
                GENERATIONS,
                (long) their.generation() << 32 | Integer.toUnsignedLong(our.generation()));
        size++;
        byTheirs[theirSlot(their.number(), their.generation())] = size;
        byOurs[ourSlot(our.number(), our.generation())] = size;
    }

    /** Records that a file of the other node has lost its partner here. It is still remembered. */
    public void unpair(FileId their) {
        int at = position(their);
        if (at != NONE && get(at, OURS) != 0) {
            free(false, ourSlot(get(at, OURS), ourGeneration(at)));
            set(at, OURS, 0);
        }
    }

    /** Forgets a file of the other node. */
    public void remove(FileId their) {
        int at = position(their);
        if (at != NONE) {
            unpair(their);
            free(true, theirSlot(their.number(), their.generation()));
            move(size - 1, at);
            size--;
        }
    }

    /** Forgets all files of the other node that have no partner here. */
    public void removeUnpaired() {
        for (int at = size - 1; at >= 0; at--) {
            if (get(at, OURS) == 0) {
                remove(new FileId(get(at, THEIRS), theirGeneration(at)));
            }
        }
    }

    private int position(FileId their) {
        return byTheirs[theirSlot(their.number(), their.generation())] - 1;
    }

    /** Moves the last pair to the slot of one that was removed. */
    private void move(int from, int to) {
        if (from == to) {
            return;
        }
        byTheirs[theirSlot(get(from, THEIRS), theirGeneration(from))] = to + 1;
        if (get(from, OURS) != 0) {
            byOurs[ourSlot(get(from, OURS), ourGeneration(from))] = to + 1;
        }
        for (int word = 0; word < WORDS; word++) {
            set(to, word, get(from, word));
        }
    }

    private int theirSlot(long number, int generation) {
        int mask = byTheirs.length - 1;
        int slot = FileId.hash(number, generation, 0) & mask;
        while (byTheirs[slot] != 0) {
            int at = byTheirs[slot] - 1;
            if (get(at, THEIRS) == number && theirGeneration(at) == generation) {
                return slot;
            }
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private int ourSlot(long number, int generation) {
        int mask = byOurs.length - 1;
        int slot = FileId.hash(number, generation, 0) & mask;
        while (byOurs[slot] != 0) {
            int at = byOurs[slot] - 1;
            if (get(at, OURS) == number && ourGeneration(at) == generation) {
                return slot;
            }
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    /** Frees a slot of a table, and shifts later entries of its probe chain back. */
    private void free(boolean ofTheirs, int slot) {
        int[] table = ofTheirs ? byTheirs : byOurs;
        int mask = table.length - 1;
        int hole = slot;
        for (int at = (hole + 1) & mask; table[at] != 0; at = (at + 1) & mask) {
            int position = table[at] - 1;
            int wanted =
                    mask
                            & (ofTheirs
                                    ? FileId.hash(
                                            get(position, THEIRS), theirGeneration(position), 0)
                                    : FileId.hash(get(position, OURS), ourGeneration(position), 0));
            if (((at - wanted) & mask) >= ((at - hole) & mask)) {
                table[hole] = table[at];
                hole = at;
            }
        }
        table[hole] = 0;
    }

    private void ensureCapacity() {
        if (size == pages.size() * PAGE_PAIRS) {
            pages.add(new long[PAGE_PAIRS * WORDS]);
        }
        if (3L * (size + 1) > 2L * byTheirs.length) {
            int slots = 2 * byTheirs.length;
            byTheirs = new int[0]; // Frees the old tables before the new ones are allocated.
            byOurs = byTheirs;
            byTheirs = new int[slots];
            byOurs = new int[slots];
            for (int at = 0; at < size; at++) {
                byTheirs[theirSlot(get(at, THEIRS), theirGeneration(at))] = at + 1;
                if (get(at, OURS) != 0) {
                    byOurs[ourSlot(get(at, OURS), ourGeneration(at))] = at + 1;
                }
            }
        }
    }

    private long get(int at, int word) {
        return pages.get(at / PAGE_PAIRS)[at % PAGE_PAIRS * WORDS + word];
    }

    private void set(int at, int word, long value) {
        pages.get(at / PAGE_PAIRS)[at % PAGE_PAIRS * WORDS + word] = value;
    }

    private int theirGeneration(int at) {
        return (int) (get(at, GENERATIONS) >>> 32);
    }

    private int ourGeneration(int at) {
        return (int) get(at, GENERATIONS);
    }
}
