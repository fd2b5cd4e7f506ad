package safekit.node.admin.upgrade;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.UpgradeOperations;
import safekit.api.monitoring.UpgradeRepairs;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.web.CertificateRules;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.Repair;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handler;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.problem.ProblemBoard;

/** Lists and applies the repairs of these features, in their order. */
public record UpgradeFeature(ProblemBoard board, Supplier<String> node, List<Feature> features)
        implements Feature {
    /** Earlier releases have caused these problems without reporting them. */
    private static final Set<ProblemCode> INHERITED =
            Set.of(
                    ProblemCode.NODE_PATH_REPLICATED,
                    ProblemCode.BACKUP_SKIPS_DATA,
                    ProblemCode.CA_UNCONSTRAINED);

    @Override
    public void register(Handlers handlers) {
        handlers.add(UpgradeOperations.UPGRADE_REPAIRS, this::list);
        handlers.addAction(UpgradeOperations.UPGRADE_REPAIR, this::apply);
    }

    private UpgradeRepairs list(Call call) throws IOException, CommandFailed {
        var automatic = new ArrayList<String>();
        var manual = new ArrayList<String>();
        for (Feature feature : features) {
            for (Repair each : feature.repairs(call)) {
                (each.action() == null ? manual : automatic).add(each.text());
            }
        }
        board.refresh();
        for (Problem each : board.all()) {
            if (INHERITED.contains(each.code())) {
                String remedy =
                        each.code() == ProblemCode.CA_UNCONSTRAINED
                                ? "clients must import the new CA after: "
                                        + CertificateRules.REPLACE_CA
                                : "for the steps, run: safekit status";
                manual.add(each.reportedBy(node.get()).title(Language.ENGLISH) + "; " + remedy);
            }
        }
        return new UpgradeRepairs(automatic, manual);
    }

    private void apply(Call call) throws IOException, CommandFailed {
        var failures = new ArrayList<String>();
        for (Feature feature : features) {
            for (Repair each : feature.repairs(call)) {
                Handler.Action action = each.action();
                try {
                    if (action != null) {
                        action.run(call);
                    }
                } catch (CommandFailed failed) {
                    failures.add("not done: %s: %s".formatted(each.text(), failed.sentence()));
                }
            }
        }
        if (!failures.isEmpty()) {
            throw new CommandFailed(Code.CONFLICT, String.join("\n", failures));
        }
    }
}
