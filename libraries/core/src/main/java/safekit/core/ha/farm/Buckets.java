package safekit.core.ha.farm;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The owner of each bucket of a load-balancing group, which {@link Preferences} computes for one
 * set of members. Immutable.
 */
public final class Buckets {
    public static final int COUNT = 256;

    /** The owner of a bucket when no member of the group has any power. */
    public static final int NO_OWNER = -1;

    private final int[] owners;

    Buckets(int[] owners) {
        this.owners = owners;
    }

    /** The node that owns this bucket, or {@link #NO_OWNER}. */
    public int owner(int bucket) {
        return owners[bucket];
    }

    public int count(int node) {
        return (int) IntStream.of(owners).filter(owner -> owner == node).count();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Buckets buckets && Arrays.equals(owners, buckets.owners);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(owners);
    }

    @Override
    public String toString() {
        return Arrays.toString(owners);
    }
}
