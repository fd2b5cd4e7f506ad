package safekit.node.member;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Caches the members' addresses, so that they survive a DNS failure. Thread-safe. */
public final class AddressBook {
    private final Lookup lookup;
    private volatile List<LanRoutes> known = List.of();
    private boolean complete;

    @FunctionalInterface
    public interface Lookup {
        /**
         * Resolves the names of all members, which may take seconds.
         *
         * @param missing receives a description of each member without an address
         */
        List<LanRoutes> resolveAll(Collection<String> missing);
    }

    public AddressBook(Lookup lookup) {
        this.lookup = lookup;
    }

    /**
     * Resolves the names unless all are known, which may take seconds. Returns those that failed.
     */
    public synchronized List<String> resolve() {
        var missing = new ArrayList<String>();
        if (!complete) {
            known = LanRoutes.merge(known, lookup.resolveAll(missing));
            complete = missing.isEmpty();
        }
        return missing;
    }

    /** Does not wait for a running {@link #resolve}. */
    public List<LanRoutes> known() {
        return known;
    }
}
