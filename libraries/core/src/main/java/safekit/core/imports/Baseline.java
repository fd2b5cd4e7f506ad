package safekit.core.imports;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import safekit.core.imports.Rehearsal.Item;

/**
 * The ports that a running server should have open. It begins with those of its rehearsal.
 *
 * @param changedAt since when a port of the baseline has been closed, or another one open
 */
public record Baseline(List<Item> ports, Map<Item, Duration> changedAt) {
    static final Duration LEARNS_AFTER = Duration.ofMinutes(10);
    static final Duration MISSES_AFTER = Duration.ofMinutes(1);

    /** Docker and systemd open and close ports for others. */
    static boolean isWatched(Item item) {
        return item.isPort()
                && item.unit().endsWith(".service")
                && !item.unit().matches("(docker|containerd|user@.*|.*@\\d+-.*)\\.service");
    }

    /**
     * @param removed the units that an administrator has disabled or uninstalled
     * @param now the time on any steady clock
     */
    public Baseline after(List<Item> open, List<String> removed, Duration now) {
        var next = new ArrayList<Item>();
        var changes = new HashMap<Item, Duration>();
        for (Item port : ports) {
            if (has(open, port)) {
                next.add(port);
            } else if (!removed.contains(port.unit()) && !isReplaced(port, open)) {
                next.add(port);
                changes.put(port, changedAt.getOrDefault(port, now));
            }
        }
        for (Item port : open) {
            if (isWatched(port) && !has(next, port)) {
                Duration since = changedAt.getOrDefault(port, now);
                if (now.minus(since).compareTo(LEARNS_AFTER) >= 0) {
                    next.add(port);
                } else {
                    changes.put(port, since);
                }
            }
        }
        return new Baseline(next, changes);
    }

    private static boolean has(List<Item> items, Item port) {
        return items.stream().anyMatch(each -> each.key().equals(port.key()));
    }

    /** Its service has chosen another one, or has been configured to. */
    private boolean isReplaced(Item port, List<Item> open) {
        return open.stream()
                .filter(each -> each.unit().equals(port.unit()) && each.kind().equals(port.kind()))
                .anyMatch(each -> !has(ports, each));
    }

    /** The ports that have been closed for longer than a restart takes. */
    public List<Item> lost(Duration now) {
        return ports.stream()
                .filter(each ->
                        now.minus(changedAt.getOrDefault(each, now)).compareTo(MISSES_AFTER) >= 0)
                .toList();
    }

    /** The text of the file import/baseline. */
    public String text() {
        return CopyList.text(ports.stream().map(Item::line).toList());
    }
}
