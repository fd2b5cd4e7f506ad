package safekit.core.diagnostics.health;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.ConfiguredProtection;
import safekit.core.diagnostics.status.ProtectionEvaluator;
import safekit.core.diagnostics.status.ProtectionState;

/**
 * Checks a mirror's protection against split brain. Its findings are warnings, because status
 * reports a failing protection itself and would repeat an error.
 */
final class ProtectionChecks {
    private ProtectionChecks() {}

    static void compare(CheckedModule module, List<NodeFacts> nodes, CheckLog log) {
        var conditions = new LinkedHashMap<String, Condition>();
        nodes.forEach(node -> node.condition().ifPresent(now -> conditions.put(node.node(), now)));
        ConfiguredProtection protection = module.protection();
        switch (protection.kind()) {
            case NONE -> log.warn(unprotected(module));
            case WITNESS -> witness(module, conditions, log);
            case ARBITER, FENCING -> {
                Text what =
                        protection.kind() == ProtectionState.Kind.ARBITER
                                ? phrase("ok.arbiter", protection.arbiter())
                                : phrase("ok.fencing");
                new ProtectionEvaluator(module.name(), conditions).problems().forEach(log::warn);
                log.otherwiseOk(what);
            }
        }
    }

    private static Problem unprotected(CheckedModule module) {
        Problem problem = ProblemCode.NO_PROTECTION.problem();
        return module.spareNodes().isEmpty()
                ? problem.with("advice", phrase("arbiter.alternatives", module.userconfig()))
                : problem.with("advice", phrase("arbiter.prevents")).fixedBy(addArbiter(module));
    }

    private static void witness(
            CheckedModule module, Map<String, Condition> conditions, CheckLog log) {
        var failing = new ArrayList<String>();
        conditions.forEach((node, condition) -> {
            ProtectionState state = condition.protection();
            if (state != null && state.fails()) {
                failing.add(node);
            }
        });
        if (!failing.isEmpty()) {
            log.warn(
                    ProblemCode.WITNESS_UNREACHABLE
                            .problem()
                            .with("nodes", Text.and(failing))
                            .fixedBy("safekit status"));
        } else if (!module.spareNodes().isEmpty()) {
            log.warn(ProblemCode.WITNESS_ONLY.problem().fixedBy(addArbiter(module)));
        }
        log.otherwiseOk(phrase("ok.witness"));
    }

    private static Fix addArbiter(CheckedModule module) {
        return Fix.run(
                "safekit arbiter add %s -m %s"
                        .formatted(module.spareNodes().getFirst(), module.name()));
    }
}
