package safekit.core.replication;

import java.nio.ByteBuffer;

/** Computes a 128-bit hash of a block. It need not be cryptographic; the node uses XXH3. */
@FunctionalInterface
public interface BlockHash {
    /**
     * Hashes the bytes between the buffer's position and limit, which do not move. The result goes
     * into {@code halves[2 * block]} and the element after it.
     */
    void hash(ByteBuffer bytes, long[] halves, int block);
}
