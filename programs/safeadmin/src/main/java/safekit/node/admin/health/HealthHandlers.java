package safekit.node.admin.health;

import java.io.IOException;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.monitoring.HealthFacts;
import safekit.api.monitoring.HealthReport;
import safekit.core.diagnostics.problem.Language;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;

/** {@code safekit healthcheck}, and the requests with which it collects the facts of each node. */
public record HealthHandlers(Modules modules, LocalFacts facts, HealthChecker checker) {

    public void register(Handlers handlers) {
        handlers.add(MonitoringOperations.HEALTHCHECK, this::healthcheck);
        handlers.add(MonitoringOperations.HEALTHCHECK_FACTS, this::collectFacts);
        handlers.add(MonitoringOperations.HEALTHCHECK_ACCOUNTS, this::lookUpAccounts);
    }

    private HealthReport healthcheck(Call call) throws IOException, CommandFailed {
        return checker.report(
                call.has(Common.MODULE)
                        ? List.of(modules.requiredActive(call.module()).name())
                        : modules.configured(),
                Language.of(call.get(MonitoringOperations.PROBLEM_LANGUAGE)));
    }

    private HealthFacts collectFacts(Call call) throws IOException, CommandFailed {
        return HealthFacts.of(
                facts.collect(
                        Modules.valid(call.module()), call.has(MonitoringOperations.FULL_CHECK)));
    }

    private HealthFacts lookUpAccounts(Call call) {
        return HealthFacts.of(
                facts.accounts(
                        call.get(MonitoringOperations.USERS),
                        call.get(MonitoringOperations.GROUPS)));
    }
}
