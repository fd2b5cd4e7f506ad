package safekit.node.module.report;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.failover.Resources;
import safekit.node.store.Dates;
import safekit.node.store.ResourceStore;

/**
 * The current resources of a module on this node. Changes are also written to the {@link
 * ResourceStore}. Not thread-safe.
 */
public final class ResourceBoard {
    private static final List<String> FIRST = List.of("state.local", "state.remote");
    private static final List<String> QUIET_PREFIXES =
            List.of("state.", "heartbeat.", "connections.", "heart.");
    private static final int VALUE_COLUMN = 40;
    private static final int DATE_COLUMN = 58;

    private final ResourceStore store;
    private final Map<String, ResourceStore.Assignment> current = new TreeMap<>();
    private final Map<String, Change> changes = new HashMap<>();
    private final LongSupplier cause;
    private int changed;
    private Resources snapshot = Resources.NONE;

    /**
     * The last change of a value.
     *
     * @param number counts all changes
     * @param cause what it followed from
     */
    private record Change(int number, long cause) {}

    /**
     * @param cause gives the cause of the assignment that is made now
     */
    public ResourceBoard(ResourceStore store, LongSupplier cause) {
        this.store = store;
        this.cause = cause;
    }

    /** Sets a value. Returns false when the resource had it already. */
    public boolean set(String name, String value, String by) {
        var before = current.get(name);
        if (before != null && before.value().equals(value)) {
            return false;
        }
        assign(name, value, by);
        return true;
    }

    /** Sets a value. The resource gets a new date also when the value is the same. */
    public void assign(String name, String value, String by) {
        var assignment = new ResourceStore.Assignment(name, value, Dates.nowMicros(), by);
        var before = current.put(name, assignment);
        if (before == null || !before.value().equals(value)) {
            changed++;
            changes.put(name, new Change(changed, cause.getAsLong()));
        }
        snapshot = snapshot.with(name, value);
        store.put(assignment);
    }

    /** The cause of the last change of these resources; 0 when none of them has a value. */
    public long causeOf(Collection<String> names) {
        return names.stream()
                .map(changes::get)
                .filter(Objects::nonNull)
                .max(Comparator.comparingInt(Change::number))
                .map(Change::cause)
                .orElse(0L);
    }

    /** Removes a resource that nobody sets any more. Its history stays. */
    public void remove(String name) {
        if (current.remove(name) != null) {
            snapshot = snapshot.without(name);
            store.remove(name);
        }
    }

    /** The value of a resource; empty when it has none. */
    public String value(String name) {
        var found = current.get(name);
        return found == null ? "" : found.value();
    }

    public Resources snapshot() {
        return snapshot;
    }

    /** The line for the log when a checker has found this value. */
    public static LogLine checked(String name, String value, String checker) {
        var message = value.equals(Resources.DOWN) ? Message.RESOURCE_DOWN : Message.RESOURCE_UP;
        return message.line(name, checker).from(checker);
    }

    /**
     * Whether {@code safekit set} writes a line to the log when its user does not say so. It does
     * not for resources that change often.
     */
    public static boolean isLoggedByDefault(String name) {
        return QUIET_PREFIXES.stream().noneMatch(name::startsWith) && !name.endsWith("_bandwidth");
    }

    /**
     * Prints all resources, each in a line: name, value and date in columns that scripts of users
     * rely on.
     */
    public String print() {
        var others = current.keySet().stream().filter(name -> !FIRST.contains(name));
        return Stream.concat(FIRST.stream(), others)
                .map(current::get)
                .filter(Objects::nonNull)
                .map(ResourceBoard::line)
                .collect(Collectors.joining());
    }

    private static String line(ResourceStore.Assignment each) {
        String nameAndValue = pad(each.name(), VALUE_COLUMN) + each.value();
        return pad(nameAndValue, DATE_COLUMN) + Dates.toSecond(each.dateMicros()) + "\n";
    }

    private static String pad(String text, int column) {
        return text + " ".repeat(Math.max(1, column - text.length()));
    }
}
