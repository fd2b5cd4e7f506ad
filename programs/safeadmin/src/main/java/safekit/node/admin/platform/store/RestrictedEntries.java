package safekit.node.admin.platform.store;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import safekit.core.web.SharedState;
import safekit.core.web.SharedState.Entry;

/** Filters the entries that go to and come from restricted nodes. Thread-safe. */
final class RestrictedEntries {
    private static final RestrictedShare HIDDEN = (_, _, _) -> null;

    /** No later version could override a higher one. */
    private static final long MAX_VERSION = Long.MAX_VALUE / 2;

    private final Map<String, RestrictedShare> shares = new ConcurrentHashMap<>();

    void add(String prefix, RestrictedShare share) {
        shares.put(prefix, share);
    }

    private RestrictedShare shareOf(String key) {
        return shares.entrySet().stream()
                .filter(each -> key.startsWith(each.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(HIDDEN);
    }

    /** A value without its secrets has an earlier version, so the complete one overrides it. */
    SharedState shownTo(String node, SharedState state) throws IOException {
        var shown = new TreeMap<String, Entry>();
        for (var each : state.entries().entrySet()) {
            String key = each.getKey();
            Entry entry = each.getValue();
            String value =
                    entry.value() == null ? null : shareOf(key).shownTo(node, key, entry.value());
            if (Objects.equals(value, entry.value())) {
                shown.put(key, entry);
            } else if (value != null) {
                shown.put(key, new Entry(entry.version() - 1, value));
            }
        }
        return state.withOnly(shown);
    }

    /** The changes that this node takes from a restricted one, in its own lineage. */
    SharedState acceptedFrom(String node, String own, SharedState ours, SharedState theirs)
            throws IOException {
        var accepted = new TreeMap<String, Entry>();
        for (var each : theirs.entries().entrySet()) {
            String key = each.getKey();
            if (each.getValue().version() < MAX_VERSION
                    && shareOf(key).accepts(node, own, key, each.getValue().value())) {
                accepted.put(key, each.getValue());
            }
        }
        return ours.withOnly(accepted);
    }

    /** Whether a restricted node has later accounts or settings than a node with full access. */
    boolean hasOwnSettings(SharedState ours, SharedState theirs) {
        return ours.entries().entrySet().stream()
                .filter(each -> shareOf(each.getKey()).isReadOnly())
                .anyMatch(each -> !theirs.with(each.getKey(), each.getValue()).equals(theirs));
    }

    /** The state of a restricted node without what it must not have. */
    SharedState purged(String own, SharedState state) throws IOException {
        var kept = new TreeMap<>(state.entries());
        for (var each : state.values().entrySet()) {
            RestrictedShare share = shareOf(each.getKey());
            if (!each.getValue().equals(share.shownTo(own, each.getKey(), each.getValue()))
                    && !share.isNeededHere(each.getKey())) {
                kept.remove(each.getKey());
            }
        }
        return state.withOnly(kept);
    }
}
