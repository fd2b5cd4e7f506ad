package safekit.core.ha.farm;

/**
 * Computes a client's bucket as the kernel does: it hashes an address, a port or an IP ID in
 * network byte order with {@code jhash}, and scales the result to {@link Buckets#COUNT}.
 */
public final class BucketHash {
    private static final int JHASH_INITVAL = 0xDEADBEEF;
    private static final int BLOCK = 12;

    private BucketHash() {}

    /** The bucket of these bytes, 0 to 255. All nodes of a farm use the same seed. */
    public static int bucket(byte[] key, int seed) {
        return (int) ((Integer.toUnsignedLong(hash(key, seed)) * Buckets.COUNT) >>> 32);
    }

    static int hash(byte[] key, int seed) {
        int a = JHASH_INITVAL + key.length + seed;
        int b = a;
        int c = a;
        int offset = 0;
        while (key.length - offset > BLOCK) {
            a += word(key, offset);
            b += word(key, offset + 4);
            c += word(key, offset + 8);
            a = (a - c) ^ Integer.rotateLeft(c, 4);
            c += b;
            b = (b - a) ^ Integer.rotateLeft(a, 6);
            a += c;
            c = (c - b) ^ Integer.rotateLeft(b, 8);
            b += a;
            a = (a - c) ^ Integer.rotateLeft(c, 16);
            c += b;
            b = (b - a) ^ Integer.rotateLeft(a, 19);
            a += c;
            c = (c - b) ^ Integer.rotateLeft(b, 4);
            b += a;
            offset += BLOCK;
        }
        if (offset == key.length) {
            return c;
        }
        return finalMix(
                a + word(key, offset), b + word(key, offset + 4), c + word(key, offset + 8));
    }

    private static int finalMix(int first, int second, int third) {
        int c = (third ^ second) - Integer.rotateLeft(second, 14);
        int a = (first ^ c) - Integer.rotateLeft(c, 11);
        int b = (second ^ a) - Integer.rotateLeft(a, 25);
        c = (c ^ b) - Integer.rotateLeft(b, 16);
        a = (a ^ c) - Integer.rotateLeft(c, 4);
        b = (b ^ a) - Integer.rotateLeft(a, 14);
        return (c ^ b) - Integer.rotateLeft(b, 24);
    }

    /** Reads four little-endian bytes, padded with zeros past the end of the key. */
    private static int word(byte[] key, int offset) {
        int word = 0;
        for (int i = Math.min(offset + 4, key.length) - 1; i >= offset; i--) {
            word = (word << 8) | (key[i] & 0xff);
        }
        return word;
    }
}
