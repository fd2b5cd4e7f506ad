package safekit.api.release;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;

/**
 * What {@code module release} will do, or has done.
 *
 * @param target the node that keeps the application; absent if each node does
 * @param warnings the risks that force accepts
 */
public record ReleasePlan(
        String module,
        @Nullable String target,
        boolean switchover,
        List<NodeSteps> nodes,
        List<String> warnings,
        boolean done)
        implements Result {
    private static final Pattern TARGET =
            Pattern.compile("^Plan: release \\S+ to (\\S+)$", Pattern.MULTILINE);

    /** The changes on one node, and notes about them. */
    public record NodeSteps(String node, List<String> steps) {}

    /**
     * Reads the printed plan, because another node may be primary by the time that the user agrees.
     */
    public static Optional<String> targetIn(String plan) {
        return TARGET.matcher(plan).results().map(each -> each.group(1)).findFirst();
    }

    @Override
    public void print(Printer out) {
        String where = target == null ? "on all its nodes" : "to " + target;
        if (done) {
            out.line("The module %s was released %s.".formatted(module, where));
        } else {
            out.line("Plan: release %s %s".formatted(module, where));
            out.line(
                    target == null
                            ? "Afterwards, each node has its own application again, without SafeKit."
                            : "Afterwards, the application runs only on %s, without replication or failover."
                                    .formatted(target));
            if (switchover) {
                out.line("  - Switch over to " + target);
            }
            out.line("  - Stop the module without a failover, which interrupts the application");
            for (NodeSteps each : nodes) {
                out.line("On %s:".formatted(each.node()));
                each.steps().forEach(step -> out.line("  - " + step));
            }
            out.line("Finally, uninstall the module. Its monitoring and scheduled backups end.");
        }
        warnings.forEach(
                each -> out.line(out.paint(Printer.Highlight.WARNING, "Warning: " + each)));
    }
}
