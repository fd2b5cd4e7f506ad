package safekit.core.diagnostics.notification;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import safekit.core.web.SharedState;
import safekit.core.web.SharedState.Entry;

/**
 * The notification, bucket, backup, history and replica settings among the shared entries. When
 * nodes that were set up separately meet, only one keeps its web accounts, but both keep their
 * targets.
 */
public final class SharedTargets {
    public static final String PREFIX = "notification/";

    public static final String ENABLED = PREFIX + "enabled";
    public static final String TARGET = PREFIX + "target/";
    public static final String PASSPHRASE = PREFIX + "passphrase/";
    public static final String BUCKET = "bucket/";
    public static final String BACKUP = "backup/";
    public static final String HISTORY = "history/";
    public static final String REPLICA = "replica/";

    private SharedTargets() {}

    /**
     * Like {@link SharedState#merge}, but the lineage that wins adopts the settings that it lacks,
     * unless it has removed them later. If it has nothing but such settings, it also adopts the web
     * accounts. The result does not depend on the order of the arguments.
     */
    public static SharedState merge(SharedState one, SharedState other) {
        SharedState winner = one.merge(other);
        if (one.lineage().equals(other.lineage())) {
            return winner;
        }
        SharedState loser = winner.lineage().equals(one.lineage()) ? other : one;
        boolean hasAccounts = winner.entries().keySet().stream().anyMatch(key -> !isSetting(key));
        var entries = new TreeMap<>(winner.entries());
        boolean adoptsTarget = false;
        for (var each : loser.entries().entrySet()) {
            String key = each.getKey();
            Entry own = entries.get(key);
            boolean lacks =
                    own == null
                            || (own.value() == null && own.version() < each.getValue().version());
            if (lacks && each.getValue().value() != null && (isSetting(key) || !hasAccounts)) {
                entries.put(key, each.getValue());
                adoptsTarget |= key.startsWith(TARGET);
            }
        }
        // Removing the last target has disabled notifications only until there is another one.
        Entry enabled = entries.get(ENABLED);
        if (adoptsTarget && enabled != null && enabled.value() == null) {
            entries.put(ENABLED, new Entry(enabled.version() + 1, loser.get(ENABLED)));
        }
        return new SharedState(
                winner.lineage(),
                winner.established(),
                winner.founder(),
                winner.startedMillis(),
                entries);
    }

    private static boolean isSetting(String key) {
        return key.startsWith(PREFIX)
                || key.startsWith(BUCKET)
                || key.startsWith(BACKUP)
                || key.startsWith(HISTORY)
                || key.startsWith(REPLICA);
    }

    /** The targets that a merge at this time has replaced, and that nobody has changed since. */
    public static List<String> replaced(SharedState former, SharedState current, long mergeMillis) {
        var names = new ArrayList<String>();
        for (var each : former.values().entrySet()) {
            Entry now = current.entries().get(each.getKey());
            if (each.getKey().startsWith(TARGET)
                    && now != null
                    && now.value() != null
                    && !now.value().equals(each.getValue())
                    && now.version() <= mergeMillis) {
                names.add(each.getKey().substring(TARGET.length()));
            }
        }
        return names;
    }
}
