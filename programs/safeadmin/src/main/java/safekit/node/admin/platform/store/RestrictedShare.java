package safekit.node.admin.platform.store;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * What restricted nodes may do with the entries of one feature. The methods are called with the
 * store's lock, so they may read entries but must not ask for the cluster.
 */
public interface RestrictedShare {
    /** They see the entries as they are, and change none. */
    RestrictedShare READ_ONLY = (_, _, value) -> value;

    /** The value as this node may see it; null hides the entry. */
    @Nullable String shownTo(String node, String key, String value) throws IOException;

    /**
     * Whether the node {@code own} takes this change from a restricted node.
     *
     * @param value null for a removal
     */
    default boolean accepts(String node, String own, String key, @Nullable String value)
            throws IOException {
        return false;
    }

    /** Whether an administrator's changes on a restricted node stay there. */
    default boolean isReadOnly() {
        return equals(READ_ONLY);
    }

    /** Whether this node, which is restricted, keeps a secret that it was given locally. */
    default boolean isNeededHere(String key) throws IOException {
        return false;
    }
}
