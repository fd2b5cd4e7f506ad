package safekit.core.diagnostics.health;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.Text;

/**
 * One line of the health check.
 *
 * @param passed what was found to be in order; empty if there is a problem
 * @param problem null for {@link Level#OK}
 */
public record CheckResult(Level level, Check check, Text passed, @Nullable Problem problem) {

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
        WITNESS,
        SETUP
    }

    /** The node that needs the remedy; empty when the result concerns the module as a whole. */
    public String node() {
        return problem == null ? "" : problem.node();
    }

    /** A sentence without a full stop. */
    public String what(Language language) {
        String what = problem == null ? language.render(passed) : problem.what(language);
        // Status shows these after the module's name. Others can begin with the name of a node.
        return check == Check.WITNESS
                ? Character.toUpperCase(what.charAt(0)) + what.substring(1)
                : what;
    }

    public List<Fix> remedies() {
        return problem == null ? List.of() : problem.remedies();
    }

    /** The first few items, and the number of the remaining ones. */
    static Text abridge(List<Text> items, String separator) {
        int shown = Math.min(5, items.size());
        Text first = Text.join(separator, items.subList(0, shown));
        return shown == items.size() ? first : phrase("more", first, items.size() - shown);
    }
}
