package safekit.core.ha.balance;

import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import safekit.core.ha.farm.Buckets;

/**
 * Prints the owners of a group's buckets as {@code safekit -r vip_if_ctrl -l} does: eight words of
 * eight hexadecimal digits. Stateless.
 */
public final class Bitmap {
    private static final int WORDS = 8;
    private static final int RUN = 8;

    private Bitmap() {}

    /**
     * Prints the owners as eight hexadecimal words, joined by colons.
     *
     * @param owners the node of each bucket, counted from 1; 0 for no owner
     * @param self this node's number
     */
    public static String of(int[] owners, int self, boolean directed) {
        return directed ? directedFormat(owners, self) : invisibleFormat(owners, self);
    }

    /** The complete map on one line. */
    public static String exact(int[] owners) {
        return Arrays.stream(owners)
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(",", "owners=", ""));
    }

    /** One byte for each run of buckets: this node's number where it owns them, else ff. */
    private static String directedFormat(int[] owners, int self) {
        boolean alone = Arrays.stream(owners).allMatch(owner -> owner == self);
        return words(index -> {
            int word = 0;
            for (int run = 0; run < 4; run++) {
                int owner = owners[(4 * index + run) * RUN];
                word = (word << 8) | (owner == self && !alone ? self & 0xff : 0xff);
            }
            return word;
        });
    }

    /** One bit for each bucket, the highest bucket first: 1 where this node owns it. */
    private static String invisibleFormat(int[] owners, int self) {
        return words(index -> {
            int word = 0;
            for (int bit = 0; bit < Integer.SIZE; bit++) {
                int bucket = Buckets.COUNT - 1 - (Integer.SIZE * index + bit);
                word = (word << 1) | (owners[bucket] == self ? 1 : 0);
            }
            return word;
        });
    }

    private static String words(IntUnaryOperator word) {
        return IntStream.range(0, WORDS)
                .map(word)
                .mapToObj("%08x"::formatted)
                .collect(Collectors.joining(":"));
    }
}
