package safekit.replication.tree;

import safekit.linux.file.FileFlags;
import safekit.linux.sys.Files;

/**
 * Keeps the chattr(1) flags of a file cleared until it is closed.
 *
 * @param flags the flags that forbade changes; 0 if none
 * @param descriptor used to restore them, even if the file has lost its name; -1 if none
 */
public record LiftedFlags(int flags, int descriptor) implements AutoCloseable {
    static final LiftedFlags NONE = new LiftedFlags(0, -1);

    /** Lifts the flags of an open file, which this closes. */
    static LiftedFlags by(int descriptor) {
        int flags = FileFlags.lift(descriptor);
        if (flags == 0) {
            Files.close(descriptor);
            return NONE;
        }
        return new LiftedFlags(flags, descriptor);
    }

    @Override
    public void close() {
        if (descriptor >= 0) {
            int _ = FileFlags.restore(descriptor, flags);
            Files.close(descriptor);
        }
    }
}
