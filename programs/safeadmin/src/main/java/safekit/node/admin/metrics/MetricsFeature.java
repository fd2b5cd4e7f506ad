package safekit.node.admin.metrics;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import safekit.api.CommandFailed;
import safekit.api.catalog.MetricsOperations;
import safekit.api.monitoring.NodeMetrics;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.address.AddressConfig;
import safekit.core.diagnostics.metrics.Metric;
import safekit.core.diagnostics.metrics.ModuleMetrics;
import safekit.core.diagnostics.metrics.Samples;
import safekit.core.diagnostics.metrics.StatusMetrics;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.Member;
import safekit.node.admin.health.HealthMonitor;
import safekit.node.admin.maintenance.DrainMark;
import safekit.node.admin.monitoring.StatusHandlers;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.event.EventBus;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.supervision.MembershipPublisher;
import safekit.node.admin.platform.table.LocalModules;
import safekit.node.home.ProductVersion;
import safekit.node.store.MaintenanceFiles;

/**
 * Reports this node's metrics from what safeadmin has already received. It asks neither a module
 * process nor another node, so it also answers while they hang.
 *
 * @param sources add the metrics of other features, and must not block
 */
public record MetricsFeature(
        MembershipPublisher processes,
        LocalModules local,
        StatusHandlers status,
        EventBus events,
        HealthMonitor health,
        DrainMark drain,
        List<Consumer<Samples>> sources)
        implements Feature {
    @Override
    public void register(Handlers handlers) {
        handlers.add(MetricsOperations.METRICS, _ -> metrics());
    }

    private NodeMetrics metrics() throws IOException, CommandFailed {
        var samples = new Samples();
        samples.add(Metric.BUILD_INFO, 1, ProductVersion.running());
        samples.addFlag(Metric.NODE_DRAINED, drain.isSet());
        Map<String, String> reports = processes.conditions();
        Member own = local.asMember("", reports);
        StatusMetrics.collect(status.lastKnown(own), samples);
        for (Member.ConfiguredModule module : own.modules()) {
            collect(module, reports.containsKey(module.module()), samples);
        }
        virtualAddresses(own, samples);
        sources.forEach(each -> each.accept(samples));
        return new NodeMetrics(samples.families());
    }

    /** Host names are left out, because resolving them could block. */
    private void virtualAddresses(Member own, Samples samples) throws IOException {
        Set<InetAddress> assigned =
                NetworkInterface.networkInterfaces()
                        .flatMap(NetworkInterface::inetAddresses)
                        .collect(Collectors.toSet());
        for (Member.ConfiguredModule module : own.modules()) {
            ModuleConfig config = local.modules().readable(module.module());
            List<AddressConfig> addresses = config == null ? List.of() : config.virtualAddresses();
            for (AddressConfig each : addresses) {
                String host = each.address().host();
                if (!each.address().isName()) {
                    samples.addFlag(
                            Metric.VIRTUAL_IP_ASSIGNED,
                            assigned.contains(InetAddress.ofLiteral(host)),
                            module.module(),
                            host);
                }
            }
        }
    }

    private void collect(Member.ConfiguredModule module, boolean hasReported, Samples samples)
            throws IOException {
        String name = module.module();
        Condition condition = module.condition();
        if (condition != null && condition.end() == Condition.End.RUNS) {
            boolean hangs = processes.hangs(name);
            if (hangs || hasReported) {
                samples.addFlag(Metric.MODULE_RESPONDING, !hangs, name);
            }
            condition = hasReported && !hangs ? condition : null;
        }
        new ModuleMetrics(name, module.mode(), condition, events.resources(name)).collect(samples);
        boolean maintenance = new MaintenanceFiles(local.modules().home(name)).window().on();
        samples.addFlag(Metric.MODULE_MAINTENANCE, maintenance, name);
        HealthMonitor.Outcome check = health.lastOutcome(name);
        if (check != null) {
            double ended = (double) check.time().getEpochSecond();
            samples.add(Metric.HEALTHCHECK_ERRORS, check.errors(), name);
            samples.addFlag(Metric.HEALTHCHECK_COMPLETE, check.complete(), name);
            samples.add(Metric.HEALTHCHECK_TIMESTAMP_SECONDS, ended, name);
        }
    }
}
