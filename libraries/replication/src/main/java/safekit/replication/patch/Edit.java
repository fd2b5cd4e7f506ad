package safekit.replication.patch;

import java.nio.ByteBuffer;
import java.util.List;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Attributes;
import safekit.core.replication.Operation;
import safekit.core.replication.Path;

/** One step of a patch. Repeating a patch from its beginning gives the same result. */
sealed interface Edit {
    /** Deletes a file, or a directory with all that is below it. */
    record Remove(Path path) implements Edit {}

    /** Puts an empty file of this type in the place of whatever has the name. */
    record Create(Path path, int mode, long device, Bytes target) implements Edit {}

    /** Makes the name a hard link to a file that the patch has already passed. */
    record Link(Path path, Path existing) implements Edit {}

    /** Selects the regular file for the following {@link Data} and {@link Hole}. */
    record Open(Path path, long size) implements Edit {}

    record Data(long offset, ByteBuffer bytes) implements Edit {}

    record Hole(long offset, long length) implements Edit {}

    /**
     * The last edit of each file.
     *
     * @param locks the flags of chattr(1) that forbid changes
     */
    record Finish(
            Path path, Attributes attributes, int locks, List<Operation.ExtendedAttribute> extended)
            implements Edit {}
}
