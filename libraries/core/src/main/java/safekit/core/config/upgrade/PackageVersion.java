package safekit.core.config.upgrade;

import java.math.BigInteger;

/** Compares the versions of packages as dpkg does. */
final class PackageVersion {
    private PackageVersion() {}

    /** Compares two versions; the result is less than zero when {@code one} is older. */
    static int compare(String one, String other) {
        int i = 0;
        int j = 0;
        while (i < one.length() || j < other.length()) {
            while (isNonDigit(one, i) || isNonDigit(other, j)) {
                int order = Integer.compare(rank(one, i), rank(other, j));
                if (order != 0) {
                    return order;
                }
                i++;
                j++;
            }
            int endOne = numberEnd(one, i);
            int endOther = numberEnd(other, j);
            int order = number(one, i, endOne).compareTo(number(other, j, endOther));
            if (order != 0) {
                return order;
            }
            i = endOne;
            j = endOther;
        }
        return 0;
    }

    private static boolean isDigit(String text, int index) {
        return index < text.length() && text.charAt(index) >= '0' && text.charAt(index) <= '9';
    }

    private static boolean isNonDigit(String text, int index) {
        return index < text.length() && !isDigit(text, index);
    }

    /**
     * Ranks a character for sorting: a tilde comes before the end of the text, the end before
     * letters, letters before the rest.
     */
    private static int rank(String text, int index) {
        if (!isNonDigit(text, index)) {
            return 0;
        }
        char character = text.charAt(index);
        return character == '~'
                ? -1
                : Character.isLetter(character) ? character : character + Character.MAX_VALUE;
    }

    private static int numberEnd(String text, int from) {
        int end = from;
        while (isDigit(text, end)) {
            end++;
        }
        return end;
    }

    private static BigInteger number(String text, int from, int end) {
        return from == end ? BigInteger.ZERO : new BigInteger(text.substring(from, end));
    }
}
