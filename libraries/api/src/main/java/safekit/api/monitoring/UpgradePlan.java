package safekit.api.monitoring;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;
import safekit.core.config.upgrade.NodeReport;
import safekit.core.config.upgrade.Step;

/**
 * How the nodes would be upgraded to the installed version.
 *
 * @param steps the restarts, switchovers and repairs, in their order
 * @param verdict what would be true after the steps
 * @param conclusion the verdict in words, with what to do about it
 * @param manual the repairs that are left to the administrator, each with its command
 */
public record UpgradePlan(
        List<Node> nodes,
        List<String> steps,
        Step.Verdict verdict,
        String conclusion,
        List<String> manual)
        implements Result {
    /** The last step. Only the new version can tell which modules it concerns. */
    public static final String REPAIR =
            "safer defaults that interrupt no client: updates of template modules, witnesses and narrower firewall rules. The others are listed with their commands";

    /**
     * The versions of a node.
     *
     * @param failure why they are unknown, and therefore null
     */
    public record Node(
            String name,
            @Nullable String running,
            @Nullable String installed,
            @Nullable String failure) {}

    /** Describes a plan, whose last step is its end. */
    public static UpgradePlan of(
            List<NodeReport> reports, List<Step> plan, UpgradeRepairs repairs) {
        var nodes = new ArrayList<Node>();
        for (NodeReport each : reports) {
            nodes.add(
                    each.silence().isEmpty()
                            ? new Node(each.node(), each.running(), each.installed(), null)
                            : new Node(each.node(), null, null, each.silence()));
        }
        var end = (Step.End) plan.getLast();
        var steps = new ArrayList<String>();
        plan.subList(0, plan.size() - 1).forEach(each -> steps.add(each.text()));
        if (!steps.isEmpty() && end.verdict() == Step.Verdict.WELL) {
            steps.add(REPAIR);
        }
        steps.addAll(repairs.automatic());
        return new UpgradePlan(nodes, steps, end.verdict(), end.text(), repairs.manual());
    }

    @Override
    public void print(Printer out) {
        for (Node each : nodes) {
            out.line(
                    each.failure() == null
                            ? "%s runs SafeKit %s, but has %s installed"
                                    .formatted(each.name(), each.running(), each.installed())
                            : "%s is not known: %s".formatted(each.name(), each.failure()));
        }
        for (int i = 0; i < steps.size(); i++) {
            out.line("%3d. %s".formatted(i + 1, steps.get(i)));
        }
        if (steps.isEmpty() && verdict == Step.Verdict.WELL) {
            out.line(conclusion);
        } else if (steps.isEmpty() || verdict == Step.Verdict.REFUSED) {
            out.errorLine("Error: " + conclusion);
        }
        printManual(manual, out);
    }

    public static void printManual(List<String> repairs, Printer out) {
        if (!repairs.isEmpty()) {
            out.line("Left to you, because it may affect clients or your own settings:");
            repairs.forEach(each -> out.line("  - " + each));
        }
    }

    @Override
    public int exitCode() {
        return verdict == Step.Verdict.REFUSED ? 1 : 0;
    }
}
