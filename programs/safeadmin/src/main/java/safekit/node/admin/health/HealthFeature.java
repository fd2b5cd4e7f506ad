package safekit.node.admin.health;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.monitoring.HealthFacts;
import safekit.api.monitoring.HealthReport;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.health.Fact;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.table.ModuleConditions;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;

/** {@code safekit healthcheck}, and the requests with which it collects the facts of each node. */
public final class HealthFeature implements Feature {
    private final Modules modules;
    private final ProblemBoard board;
    private final LocalFacts facts;
    private final HealthChecker checker;
    private final HealthMonitor monitor;
    private final BypassMonitor bypasses;
    private final List<RiskSource> risks = new ArrayList<>();

    /** Lets another feature add warnings to a full health check. */
    public interface RiskSource {
        List<Fact> find(ModuleHome module, ModuleConfig config) throws IOException;
    }

    public HealthFeature(DaemonContext context, ProblemBoard board, ModuleConditions conditions) {
        this.board = board;
        modules = context.modules();
        var probe = new ModuleProbe(context.calls(), conditions, context.settings());
        facts = new LocalFacts(context, probe, risks);
        checker = new HealthChecker(context);
        monitor = new HealthMonitor(context, probe);
        bypasses = new BypassMonitor(context, probe);
    }

    public HealthMonitor monitor() {
        return monitor;
    }

    public void addRisks(RiskSource source) {
        risks.add(source);
    }

    @Override
    public void start() {
        monitor.register(board);
        board.addSource("for writes that bypass replication", bypasses);
    }

    @Override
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
                call.language());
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
