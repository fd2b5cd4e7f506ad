package safekit.core.config.delivery;

import java.util.Map;

/**
 * The configuration versions of a module on one node. From them it decides how to finish an
 * interrupted {@link Distribution}, and whether it has missed one. Later versions have higher
 * numbers.
 *
 * @param committed the last version that all recipients applied; 0 if there is none
 * @param offered a version whose outcome this node does not know; 0 if there is none
 * @param applied whether the offered version is active here
 * @param sender the node that offered it; empty for this node
 */
public record VersionState(long committed, long offered, boolean applied, String sender) {

    public static VersionState settled(long committed) {
        return new VersionState(committed, 0, false, "");
    }

    /** What a node must do to have the same configuration as the others. */
    public sealed interface Decision {

        record Wait() implements Decision {}

        record Commit() implements Decision {}

        record RollBack() implements Decision {}

        record Fetch(String from) implements Decision {}
    }

    /**
     * @param others the committed version of each reachable node, or 0
     */
    public Decision decide(Map<String, Long> others) {
        String newest = "";
        long number = 0;
        for (Map.Entry<String, Long> each : others.entrySet()) {
            if (each.getValue() > number) {
                newest = each.getKey();
                number = each.getValue();
            }
        }
        if (offered == 0) {
            return number > committed ? new Decision.Fetch(newest) : new Decision.Wait();
        }
        if (!applied) {
            return new Decision
                    .RollBack(); // The sender commits only after all nodes have applied it.
        }
        if (sender.isEmpty() || number >= offered) {
            return new Decision.Commit();
        }
        return others.containsKey(sender) ? new Decision.RollBack() : new Decision.Wait();
    }

    /**
     * A number above all known versions. As a timestamp, it also exceeds those of unreachable
     * nodes.
     *
     * @param millis the time since 1970
     * @param known the greatest number that the nodes know
     */
    public static long nextVersion(long millis, long known) {
        return Math.max(millis, known + 1);
    }
}
