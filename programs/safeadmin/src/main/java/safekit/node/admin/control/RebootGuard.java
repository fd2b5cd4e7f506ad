package safekit.node.admin.control;

import java.io.IOException;
import java.util.function.Predicate;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.Role;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.catalog.SwitchOperations;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleRules;
import safekit.core.config.module.application.Errd;
import safekit.core.ha.failover.RuleAction;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;

/**
 * With {@code automatic_reboot}, an automatic stopstart reboots the node with all its modules, so
 * only Admin may run the commands that provoke one.
 */
record RebootGuard(Modules modules) {
    void register(Handlers handlers) {
        handlers.guard(
                MonitoringOperations.SET,
                call -> check(call, isReadByRule(call.get(MonitoringOperations.RESOURCE))));
        handlers.guard(
                SwitchOperations.ERRD_ENABLE,
                call -> check(call, isMonitored(call.get(SwitchOperations.PROCESS_CLASS))));
    }

    private void check(Call call, Predicate<ModuleConfig> causesStopstart)
            throws IOException, CommandFailed {
        if (call.caller().role().includes(Role.ADMIN)) {
            return;
        }
        ModuleConfig config = modules.active(modules.requiredActive(call.module()).name());
        if (config != null && config.service().automaticReboot() && causesStopstart.test(config)) {
            throw new CommandFailed(
                            Code.FORBIDDEN,
                            "this %s command needs the role Admin"
                                    .formatted(call.operation().name()))
                    .because(
                            "it can cause a stopstart of %s, and automatic_reboot would then reboot the node"
                                    .formatted(call.module()));
        }
    }

    private static Predicate<ModuleConfig> isReadByRule(String resource) {
        return config ->
                ModuleRules.of(config).rules().stream()
                        .filter(rule -> rule.action() == RuleAction.stopstart)
                        .flatMap(rule -> rule.condition().patterns().stream())
                        .anyMatch(each ->
                                each.isWildcard()
                                        ? resource.startsWith(each.resourceClass() + ".")
                                        : resource.equals(each.name()));
    }

    private static Predicate<ModuleConfig> isMonitored(String processClass) {
        return config -> {
            Errd errd = config.errd();
            return errd != null
                    && errd.processes().stream()
                            .filter(each -> each.activationClass().equals(processClass))
                            .anyMatch(each -> each.action().equals(RuleAction.stopstart.name()));
        };
    }
}
