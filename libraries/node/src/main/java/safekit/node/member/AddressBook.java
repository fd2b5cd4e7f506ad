package safekit.node.member;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The known addresses of the members. An address that was found once stays known when the name
 * server fails later. Thread-safe.
 */
public final class AddressBook {
    private final Lookup lookup;
    private volatile List<LanRoutes> known = List.of();
    private boolean complete;

    /** Finds the addresses of all members. */
    @FunctionalInterface
    public interface Lookup {
        /**
         * Looks up all names, which may take seconds.
         *
         * @param missing receives the members without an address, in words for people
         */
        List<LanRoutes> now(Collection<String> missing);
    }

    /** Is empty before {@link #resolve}. */
    public AddressBook(Lookup lookup) {
        this.lookup = lookup;
    }

    /**
     * Looks up the names, which may take seconds, unless all are known. Returns the members that
     * are missing.
     */
    public synchronized List<String> resolve() {
        var missing = new ArrayList<String>();
        if (!complete) {
            known = LanRoutes.together(known, lookup.now(missing));
            complete = missing.isEmpty();
        }
        return missing;
    }

    /** The known addresses. Does not wait for a {@link #resolve} that is under way. */
    public List<LanRoutes> known() {
        return known;
    }
}
