package safekit.node.module;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * safeadmin's view of the cluster, which it sends with each liveness check of the module.
 *
 * @param others {@code up} when another node lives, else {@code down}; empty when safeadmin does
 *     not say it
 * @param applied id of the cluster that is applied on this node; 0 = none, or not said
 * @param members names of the living nodes that have applied it, this one among them, and on which
 *     the module does not run or can be in that cluster
 * @param behind names of the living nodes on which the module runs and cannot be in that cluster
 *     yet
 * @param differences for each node on which the module cannot understand the one here, the reason
 * @param warnings what else differs between the module's nodes and should not
 */
record ClusterSeen(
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
    static ClusterSeen of(List<String> words) {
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
        return new ClusterSeen(others, applied, members, behind, differences, warnings);
    }
}
