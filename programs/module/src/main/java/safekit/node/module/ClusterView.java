package safekit.node.module;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * safeadmin's view of the cluster, which it sends with each liveness check of the module.
 *
 * @param others {@code up} if another node is alive, otherwise {@code down}; empty if not reported
 * @param applied the id of the cluster that is applied on this node; 0 if none or not reported
 * @param members the live nodes, including this one, that have applied it and on which the module
 *     is stopped or can use it
 * @param behind the live nodes on which the module is running and cannot use that cluster yet
 * @param differences the reason for each node whose module is incompatible with the local one
 * @param warnings other settings that should not differ between the module's nodes
 */
record ClusterView(
        String others,
        long applied,
        List<String> members,
        List<String> behind,
        Map<String, String> differences,
        List<String> warnings) {
    private static final String BEHIND = "!";
    private static final String DIFFERS = "?";
    private static final String WARNING = "~";
    private static final int NAMES = 3;

    /** Reads words such as {@code pulse up 12ab node1 !node2}. */
    static ClusterView of(List<String> words) {
        var members = new ArrayList<String>();
        var behind = new ArrayList<String>();
        var differences = new TreeMap<String, String>();
        var warnings = new ArrayList<String>();
        for (String word : words.subList(Math.min(NAMES, words.size()), words.size())) {
            if (word.startsWith(DIFFERS)) {
                String[] parts = word.substring(DIFFERS.length()).split(" ", 2);
                differences.put(parts[0], parts[parts.length - 1]);
            } else if (word.startsWith(WARNING)) {
                warnings.add(word.substring(WARNING.length()));
            } else if (word.startsWith(BEHIND)) {
                behind.add(word.substring(BEHIND.length()));
            } else {
                members.add(word);
            }
        }
        String others = words.size() > 1 ? words.get(1) : "";
        long applied = words.size() > 2 ? Long.parseUnsignedLong(words.get(2), 16) : 0;
        return new ClusterView(others, applied, members, behind, differences, warnings);
    }
}
