package safekit.core.ha.drill;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;

/** The reasons for which a drill does not begin. */
public final class DrillRefusals {
    private DrillRefusals() {}

    public static Problem because(String module, Text reason, String... commands) {
        return ProblemCode.DRILL_REFUSED
                .problem()
                .in(module)
                .with("reason", reason)
                .fixedBy(Arrays.stream(commands).map(Fix::run).toList());
    }

    public static Problem busy(String module) {
        return because(module, phrase("drill.refused.busy"), "safekit drill report -m " + module);
    }

    public static Problem unpaired(String module) {
        return because(module, phrase("drill.refused.unpaired"), "safekit status -m " + module);
    }

    public static Optional<Problem> ofPair(String module, DrillView primary, DrillView secondary) {
        for (DrillView node : List.of(primary, secondary)) {
            DrillRecord stored = node.stored();
            if (node.coordinating()
                    || (stored != null && stored.phase() != DrillRecord.Phase.CLOSED)) {
                return Optional.of(busy(module));
            }
            if (node.status().suspended()) {
                return Optional.of(
                        because(
                                module,
                                phrase("drill.refused.suspended"),
                                "safekit status -m " + module));
            }
        }
        return DrillRecovery.arePaired(primary.status(), secondary.status())
                ? Optional.empty()
                : Optional.of(unpaired(module));
    }

    public static Optional<Problem> ofPlan(DrillPlan plan, boolean hasProbeCommand) {
        Drill.Setup setup = plan.setup();
        Text reason;
        String option;
        if (!hasProbeCommand && setup.address() == null) {
            reason = phrase("drill.refused.noaddress");
            option = "--probe COMMAND";
        } else if (!hasProbeCommand && setup.port() == null) {
            reason = phrase("drill.refused.noport");
            option = "--port PORT";
        } else if (plan.powersOff() && setup.coordinator().equals(setup.primary())) {
            reason = phrase("drill.refused.fenced", setup.primary(), setup.secondary());
            option = "--lose-primary";
        } else {
            return Optional.empty();
        }
        String command = "safekit drill -m " + setup.module() + " " + option;
        return Optional.of(because(setup.module(), reason, command));
    }

    /** Why the drill must not take down the primary now; empty if no other module needs it. */
    public static Optional<Text> ofOtherModules(String primary, List<OtherModule> others) {
        List<String> dependent =
                others.stream()
                        .filter(each -> each.dependsOn(primary))
                        .map(OtherModule::name)
                        .toList();
        return dependent.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        phrase("drill.refused.others", primary, String.join(", ", dependent)));
    }
}
