package safekit.core.health;

import java.util.List;
import safekit.core.status.Matter;

/**
 * One line of the health check.
 *
 * @param node the node that needs the remedy; empty when the result concerns the module as a whole
 * @param what a sentence without a full stop
 * @param remedy the consequence and what to do, in sentences; empty for {@link Level#OK}
 * @param steps the commands of the remedy, in order
 */
public record CheckResult(
        Level level,
        Check check,
        String node,
        String what,
        String remedy,
        List<Matter.Step> steps) {
    public CheckResult {
        steps = List.copyOf(steps);
    }

    /** Later constants are worse. ERROR is only for what would make a failover fail. */
    public enum Level {
        OK,
        WARN,
        ERROR
    }

    /** What was checked, in the order of the output. */
    public enum Check {
        NODES,
        REPLICATION,
        REQUIREMENTS,
        OWNERS,
        SERVICES,
        PACKAGES,
        CONFIGURATION,
        VOLUMES,
        SPACE,
        FILESYSTEMS,
        MTU,
        CLOCKS,
        PORTS,
        HEARTBEATS,
        WITNESS;

        CheckResult ok(String what) {
            return new CheckResult(Level.OK, this, "", what, "", List.of());
        }

        CheckResult warn(String node, String what, String remedy, Matter.Step... steps) {
            return new CheckResult(Level.WARN, this, node, what, remedy, List.of(steps));
        }

        CheckResult error(String node, String what, String remedy, Matter.Step... steps) {
            return new CheckResult(Level.ERROR, this, node, what, remedy, List.of(steps));
        }
    }

    /** The result as a problem of {@code safekit status}. */
    public Matter toMatter(String module) {
        return new Matter(Matter.Level.ATTENTION, module, what, remedy, steps);
    }

    static Matter.Step step(String node, String command) {
        return new Matter.Step("", node, command);
    }

    /** The findings, or the given OK result when there are none. */
    static List<CheckResult> orElse(List<CheckResult> findings, CheckResult ok) {
        return findings.isEmpty() ? List.of(ok) : findings;
    }

    /** A text as one word of a shell command. */
    static String quote(String word) {
        return word.matches("[A-Za-z0-9_@%+=:,./-]+")
                ? word
                : "'" + word.replace("'", "'\\''") + "'";
    }

    /** The first few items, and the number of the remaining ones. */
    static String abridge(List<String> items, String separator) {
        int shown = Math.min(5, items.size());
        String rest = shown == items.size() ? "" : " and %s more".formatted(items.size() - shown);
        return String.join(separator, items.subList(0, shown)) + rest;
    }
}
