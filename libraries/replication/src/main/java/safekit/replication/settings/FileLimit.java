package safekit.replication.settings;

import java.io.IOException;

/**
 * How many files and directories a module can replicate. Both nodes keep a table of the files of a
 * session in memory, so the limit follows from the heap: 4,000,000 for each 256 MiB.
 */
public record FileLimit(int files) {
    /** The secondary's table needs up to 48 bytes for a file; the rest is for everything else. */
    private static final int HEAP_PER_FILE = 64;

    private static final int ROUNDING = 100_000;
    private static final int MAX_FILES = 200_000_000;

    /** Thrown when there are more files than the limit. */
    public static final class Exceeded extends IOException {
        private static final long serialVersionUID = 1;

        private Exceeded(int limit) {
            super(
                    ("the module replicates more than %d files, the limit for this node's memory; see"
                                    + " \"Number of files\" in volumes.md of the manual")
                            .formatted(limit));
        }
    }

    /** The limit of this process. The property {@code safekit.maxfiles} overrides it. */
    public static FileLimit current() {
        long fitting = Runtime.getRuntime().maxMemory() / HEAP_PER_FILE / ROUNDING * ROUNDING;
        return new FileLimit(
                Integer.getInteger("safekit.maxfiles", Math.clamp(fitting, ROUNDING, MAX_FILES)));
    }

    /** Fails if this many files exceed the limit. */
    public void check(long count) throws Exceeded {
        if (count > files) {
            throw new Exceeded(files);
        }
    }
}
