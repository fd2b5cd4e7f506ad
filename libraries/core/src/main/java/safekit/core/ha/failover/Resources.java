package safekit.core.ha.failover;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The resources of this node and of the other one at one moment: values by name, in the order of
 * the names. A name is {@code class.id}; the class is the text before the first dot. Immutable.
 */
public record Resources(SortedMap<String, String> local, SortedMap<String, String> remote) {
    /** The resource was not tested yet, or its checker does not run. */
    public static final String INIT = "init";

    /** The resource works. */
    public static final String UP = "up";

    /** The resource does not work. */
    public static final String DOWN = "down";

    /** The other node is unreachable or its module is stopped. */
    public static final String UNKNOWN = "unknown";

    /** No resource has a value yet. */
    public static final Resources NONE = new Resources(new TreeMap<>(), new TreeMap<>());

    public Resources {
        local = Collections.unmodifiableSortedMap(new TreeMap<>(local));
        remote = Collections.unmodifiableSortedMap(new TreeMap<>(remote));
    }

    public static Resources of(Map<String, String> local, Map<String, String> remote) {
        return new Resources(new TreeMap<>(local), new TreeMap<>(remote));
    }

    /** The same resources, but one of this node with another value. */
    public Resources with(String name, String value) {
        var changed = new TreeMap<>(local);
        changed.put(name, value);
        return new Resources(changed, remote);
    }

    /** The same resources without one of this node. */
    public Resources without(String name) {
        var changed = new TreeMap<>(local);
        changed.remove(name);
        return new Resources(changed, remote);
    }

    /**
     * The same resources with those that the other node told last; empty when that node is
     * unreachable.
     */
    public Resources withRemote(Map<String, String> values) {
        return new Resources(local, new TreeMap<>(values));
    }

    /**
     * The resources that a pattern means, with their values. A pattern with an id always gives one
     * resource: without a value it is init on this node and unknown on the other one. A wildcard
     * gives only resources that have a value.
     */
    public SortedMap<String, String> matching(ResourcePattern pattern) {
        var side = pattern.remote() ? remote : local;
        var prefix = pattern.resourceClass() + ".";
        if (pattern.isWildcard()) {
            return side.subMap(prefix, prefix + Character.MAX_VALUE);
        }
        var name = prefix + pattern.id();
        var unassigned = pattern.remote() ? UNKNOWN : INIT;
        var value = side.getOrDefault(name, unassigned);
        return Collections.unmodifiableSortedMap(new TreeMap<>(Map.of(name, value)));
    }

    /** The resources that a pattern means and whose value is init. */
    Stream<String> untested(ResourcePattern pattern) {
        var side = pattern.remote() ? remote : local;
        return matching(pattern).keySet().stream().filter(name -> INIT.equals(side.get(name)));
    }

    @Override
    public String toString() {
        return "local " + local + " remote " + remote;
    }
}
