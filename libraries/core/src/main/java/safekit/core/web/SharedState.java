package safekit.core.web;

import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The entries that all nodes share: users, API keys, httpd.conf and the certificate authority.
 *
 * <p>The first entry that a node writes starts a <em>lineage</em>. States of one lineage are merged
 * entry by entry. Of two lineages one replaces the other completely, so a node that joins adds
 * nothing to the cluster's accounts. The result does not depend on which node begins a merge.
 *
 * @param lineage a random identifier; empty as long as nothing was written
 * @param established whether the lineage has become the cluster's own, which makes it win against
 *     one that has not
 * @param founder the position in cluster.xml of the node that brought the lineage into the cluster,
 *     or {@link #NO_FOUNDER}; among equals the lowest position wins. It is 0 for a lineage that was
 *     started inside the cluster, on whichever node.
 * @param startedMillis when the lineage was started inside the cluster, or 0 if it was brought from
 *     outside; among those with the same founder the earliest wins
 */
public record SharedState(
        String lineage,
        boolean established,
        int founder,
        long startedMillis,
        Map<String, Entry> entries) {
    public static final int NO_FOUNDER = Integer.MAX_VALUE;
    public static final SharedState EMPTY = new SharedState("", false, NO_FOUNDER, 0, Map.of());

    /** The greatest is the winner. At the same version a removal wins. */
    private static final Comparator<Entry> RECENCY =
            Comparator.comparingLong(Entry::version)
                    .thenComparing(entry -> entry.value() == null)
                    .thenComparing(entry -> Objects.requireNonNullElse(entry.value(), ""));

    /** The greatest is the winner. */
    private static final Comparator<SharedState> PRECEDENCE =
            Comparator.comparing((SharedState state) -> !state.isEmpty())
                    .thenComparing(SharedState::established)
                    .thenComparing(SharedState::founder, Comparator.reverseOrder())
                    .thenComparing(SharedState::startedMillis, Comparator.reverseOrder())
                    .thenComparing(SharedState::lineage);

    /**
     * @param value null for a removed entry (a tombstone), which is kept so that a node that was
     *     off cannot bring the entry back
     */
    public record Entry(long version, @Nullable String value) {}

    public SharedState {
        entries = Collections.unmodifiableMap(new TreeMap<>(entries));
    }

    public boolean isEmpty() {
        return lineage.isEmpty();
    }

    /** The entries that are not removed. */
    public Map<String, String> values() {
        var values = new TreeMap<String, String>();
        entries.forEach((key, entry) -> {
            if (entry.value() != null) {
                values.put(key, entry.value());
            }
        });
        return values;
    }

    public @Nullable String get(String key) {
        Entry entry = entries.get(key);
        return entry == null ? null : entry.value();
    }

    /**
     * This state with one entry changed. Its version exceeds all known ones, whatever the clock
     * says. The time only decides between changes of nodes that could not reach each other.
     *
     * @param value null removes the entry
     */
    public SharedState with(String key, @Nullable String value, long nowMillis) {
        if (Objects.equals(get(key), value)) {
            return this;
        }
        long newest = entries.values().stream().mapToLong(Entry::version).max().orElse(0);
        var changed = new TreeMap<>(entries);
        changed.put(key, new Entry(Math.max(newest + 1, nowMillis), value));
        return new SharedState(lineage, established, founder, startedMillis, changed);
    }

    /** Adopts an entry that has got its version elsewhere or earlier, unless a later one exists. */
    public SharedState with(String key, Entry entry) {
        Entry present = entries.get(key);
        if (present != null && present.version() >= entry.version()) {
            return this;
        }
        var changed = new TreeMap<>(entries);
        changed.put(key, entry);
        return new SharedState(lineage, established, founder, startedMillis, changed);
    }

    /** The same lineage with other entries. */
    public SharedState withOnly(Map<String, Entry> others) {
        return new SharedState(lineage, established, founder, startedMillis, others);
    }

    /** The same entries as a new lineage that belongs to no cluster. */
    public SharedState forked(String newLineage) {
        return new SharedState(newLineage, false, NO_FOUNDER, 0, entries);
    }

    /** The same entries as a new lineage that a member of a cluster starts. */
    public SharedState startedInCluster(String newLineage, long nowMillis) {
        return new SharedState(newLineage, false, 0, nowMillis, entries);
    }

    /**
     * This state for a node that may have moved to another cluster. It loses against the state of
     * that cluster, but is still merged entry by entry with those of the node's former peers.
     */
    public SharedState demoted() {
        return forked(lineage);
    }

    /** This state as the node at this position of cluster.xml presents it to the others. */
    public SharedState introducedBy(int position) {
        return isEmpty() || founder != NO_FOUNDER
                ? this
                : new SharedState(lineage, established, position, startedMillis, entries);
    }

    public SharedState asEstablished() {
        return isEmpty() ? this : new SharedState(lineage, true, founder, startedMillis, entries);
    }

    public SharedState merge(SharedState other) {
        if (!lineage.equals(other.lineage)) {
            return PRECEDENCE.compare(this, other) > 0 ? this : other;
        }
        var merged = new TreeMap<>(entries);
        other.entries.forEach((key, entry) ->
                merged.merge(key, entry, (a, b) -> RECENCY.compare(a, b) > 0 ? a : b));
        return new SharedState(
                lineage,
                established || other.established,
                Math.min(founder, other.founder),
                Math.max(startedMillis, other.startedMillis),
                merged);
    }

    /** The keys that only one of the maps has, or whose values differ. */
    public static Set<String> differences(Map<String, String> one, Map<String, String> other) {
        var keys = new TreeSet<>(one.keySet());
        keys.addAll(other.keySet());
        keys.removeIf(key -> Objects.equals(one.get(key), other.get(key)));
        return keys;
    }

    /** Hides the values, which are secrets. */
    @Override
    public String toString() {
        return "SharedState " + lineage + " " + entries.keySet();
    }
}
