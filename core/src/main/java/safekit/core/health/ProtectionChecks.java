package safekit.core.health;

import static safekit.core.health.CheckResult.step;

import java.util.LinkedHashMap;
import java.util.List;
import safekit.core.health.CheckResult.Check;
import safekit.core.status.Condition;
import safekit.core.status.ConfiguredProtection;
import safekit.core.status.Matter;
import safekit.core.status.ProtectionJudge;
import safekit.core.status.ProtectionState;

/**
 * Checks a mirror's protection against split brain. Its findings are warnings, because status
 * reports a failing protection itself and would repeat an error.
 */
final class ProtectionChecks {
    private ProtectionChecks() {}

    static List<CheckResult> compare(CheckedModule module, List<NodeFacts> nodes) {
        var conditions = new LinkedHashMap<String, Condition>();
        nodes.forEach(node -> node.condition().ifPresent(now -> conditions.put(node.node(), now)));
        ConfiguredProtection protection = module.protection();
        return switch (protection.kind()) {
            case NONE -> List.of(unprotected(module));
            case WITNESS -> List.of(witness(module, List.copyOf(conditions.values())));
            case ARBITER, FENCING -> {
                String what =
                        protection.kind() == ProtectionState.Kind.ARBITER
                                ? "The arbiter %s is configured".formatted(protection.arbiter())
                                : "Fencing is configured";
                List<CheckResult> findings =
                        new ProtectionJudge(module.name(), conditions)
                                .problems().stream().map(ProtectionChecks::warning).toList();
                yield CheckResult.orElse(findings, Check.WITNESS.ok(what));
            }
        };
    }

    private static CheckResult warning(Matter problem) {
        String what = Character.toUpperCase(problem.what().charAt(0)) + problem.what().substring(1);
        return Check.WITNESS.warn(
                "", what, problem.cause(), problem.steps().toArray(Matter.Step[]::new));
    }

    private static CheckResult unprotected(CheckedModule module) {
        String risk = "If all heartbeats fail, both nodes become primary (split brain). ";
        String what = "No arbiter, fencing or witness is configured";
        if (!module.spareNodes().isEmpty()) {
            return Check.WITNESS.warn(
                    "", what, risk + "An arbiter prevents that.", addArbiter(module));
        }
        return Check.WITNESS.warn(
                "",
                what,
                risk
                        + ("Add a third node to the cluster as arbiter. With two nodes, add <fencing>,"
                                        + " or a <splitbrain> checker with the address of a router, to %s.")
                                .formatted(module.userconfig()));
    }

    private static CheckResult witness(CheckedModule module, List<Condition> conditions) {
        if (conditions.stream()
                .map(Condition::protection)
                .anyMatch(each -> each != null && each.fails())) {
            return Check.WITNESS.warn(
                    "",
                    "The witness does not answer",
                    "A node that reaches no witness waits when the heartbeats stop. Check the addresses of the <splitbrain> checker.",
                    step("", "safekit status"));
        }
        if (module.spareNodes().isEmpty()) {
            return Check.WITNESS.ok("A witness is configured");
        }
        return Check.WITNESS.warn(
                "",
                "A witness is configured, but no arbiter",
                "If both nodes reach the witness but not each other, both become primary (split brain). An arbiter prevents that.",
                addArbiter(module));
    }

    private static Matter.Step addArbiter(CheckedModule module) {
        return step(
                "",
                "safekit arbiter add %s -m %s"
                        .formatted(module.spareNodes().getFirst(), module.name()));
    }
}
