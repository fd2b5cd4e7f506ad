package safekit.core.replication;

/**
 * Identifies a file or directory between the two nodes, whatever its path
 * (docs/decisions/003-file-ids.md). It is the inode's number and generation on the node that wrote
 * it, so it has a meaning only within one session or one log file.
 *
 * @param number the number of the inode; 0 only for the root of a replicated directory
 * @param generation the generation of the inode; for the root of a replicated directory its
 *     position in the configuration
 */
public record FileId(long number, int generation) implements Comparable<FileId> {
    /** The root of a replicated directory, by its position in the configuration. */
    public static FileId root(int directory) {
        return new FileId(0, directory);
    }

    /** Whether this is the root of a replicated directory. */
    public boolean isRoot() {
        return number == 0;
    }

    @Override
    public int compareTo(FileId other) {
        int order = Long.compareUnsigned(number, other.number);
        return order != 0 ? order : Integer.compareUnsigned(generation, other.generation);
    }

    /** A well mixed hash for tables with open addressing. */
    static int hash(long number, int generation, long extent) {
        long mixed = number * 0x9E3779B97F4A7C15L + generation;
        mixed = (mixed ^ (mixed >>> 32)) * 0xD6E8FEB86659FD93L + extent;
        mixed = (mixed ^ (mixed >>> 32)) * 0xD6E8FEB86659FD93L;
        return (int) (mixed ^ (mixed >>> 32));
    }
}
