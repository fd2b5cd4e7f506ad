package safekit.node.admin.health;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.FullVolumes;
import safekit.node.admin.platform.supervision.ModuleCalls;
import safekit.node.admin.platform.supervision.ModuleSettings;
import safekit.node.admin.platform.table.ModuleConditions;
import safekit.node.home.ModuleHome;

/** Reads the state of this node's modules for the health check. Thread-safe. */
public record ModuleProbe(ModuleCalls calls, ModuleConditions conditions, ModuleSettings settings) {
    /** The conditions of all modules, as of their last signs of life. Does not wait. */
    Map<String, Condition> lastKnown() {
        return conditions.current(settings.publisher().conditions());
    }

    /** The condition at this moment; empty when the module's process does not answer. */
    Optional<Condition> condition(String module) {
        if (!settings.publisher().runs(module)) {
            return Optional.ofNullable(lastKnown().get(module));
        }
        try {
            return calls.text(module, "pulse").lines().skip(1).findFirst().map(Condition::parse);
        } catch (IOException startingOrEnding) {
            return Optional.empty();
        }
    }

    /** The module's open problems that affect its application or its data. */
    List<Problem> seriousProblems(String module) {
        return problems(module).filter(each -> each.impact().isImmediate()).toList();
    }

    /** Whether the module's application fails on this node, or has stopped the module. */
    boolean applicationFails(String module) {
        return problems(module).anyMatch(FullVolumes::canCause);
    }

    /** The open problems that endanger the data later. */
    List<Problem> dataRisks(String module) {
        var codes =
                Set.of(
                        ProblemCode.IMAGE_NEARLY_FULL,
                        ProblemCode.IMAGE_EXCEEDS_VOLUME,
                        ProblemCode.DATA_NOT_REPLICATED,
                        ProblemCode.STANDBY_DIFFERS,
                        ProblemCode.FILES_STAY_BEHIND,
                        ProblemCode.FILE_NOT_SYNCED,
                        ProblemCode.STANDBY_LACKS_PACKAGES);
        return problems(module).filter(each -> codes.contains(each.code())).toList();
    }

    private Stream<Problem> problems(String module) {
        return conditions.problems(settings.publisher().conditions()).stream()
                .filter(each -> each.module().equals(module));
    }

    boolean survivesReboot(ModuleHome module) throws IOException {
        return settings.survivesReboot(module);
    }

    /** The value of a resource of a running module. */
    String resource(String module, String name) throws IOException {
        return calls.text(module, "get", name).strip();
    }
}
