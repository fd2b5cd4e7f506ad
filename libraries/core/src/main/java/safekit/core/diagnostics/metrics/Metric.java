package safekit.core.diagnostics.metrics;

import static safekit.core.diagnostics.metrics.MetricFamily.Type.COUNTER;
import static safekit.core.diagnostics.metrics.MetricFamily.Type.GAUGE;
import static safekit.core.diagnostics.metrics.MetricFamily.Type.INFO;

import java.util.List;
import java.util.Locale;

/**
 * All metrics. The name of a constant determines the name of its metric, on which users' alert
 * rules depend, so constants are never renamed. docs/manual/metrics.md lists them.
 */
public enum Metric {
    BUILD_INFO(INFO, "The SafeKit version that safeadmin runs.", "version"),
    NODE_INFO(INFO, "The name of this node in the cluster.", "node"),
    NODE_DRAINED(GAUGE, "Whether this node is drained."),
    PEER_REACHABLE(GAUGE, "Whether another node of the cluster is reachable.", "peer"),
    STATUS_PROBLEMS(GAUGE, "Problems that safekit status reports.", "module", "severity"),
    PROBLEM(GAUGE, "An open problem or notice.", "code", "severity", "module", "node", "item"),

    MODULE_INFO(INFO, "A module that is configured on this node.", "module", "mode"),
    MODULE_RESPONDING(GAUGE, "Whether the process of a started module answers.", "module"),
    MODULE_STATE(GAUGE, "Whether the module is in this state.", "module", "state"),
    MODULE_READY(GAUGE, "Whether the state of the module is Ready.", "module"),
    MODULE_ROLE(GAUGE, "Whether the module has this role.", "module", "role"),
    MODULE_FAILED(GAUGE, "Whether the module has stopped without a command.", "module"),
    MODULE_MAINTENANCE(GAUGE, "Whether the module is in maintenance mode.", "module"),

    FAILOVER_ENABLED(GAUGE, "Whether automatic failover is switched on.", "module"),
    PROTECTION_INFO(
            INFO,
            "What protects a running mirror against split brain.",
            "module",
            "kind",
            "arbiter"),
    PROTECTION_UP(
            GAUGE, "Whether the protection against split brain works on this node.", "module"),
    FAILOVERS_TOTAL(COUNTER, "Failovers to this node since the module was started.", "module"),
    LAST_FAILOVER_DURATION_SECONDS(
            GAUGE,
            "Time from the last contact with the old primary until this node was ready.",
            "module"),

    DATA_UP_TO_DATE(GAUGE, "Whether this node has the newest data.", "module"),
    REPLICATION_INFO(INFO, "The commit mode of a running mirror.", "module", "commit"),
    REPLICATION_DEGRADED(GAUGE, "Whether replication has failed on this primary.", "module"),
    REPLICATION_BYTES_PER_SECOND(
            GAUGE, "Throughput of replicated changes, over 3 seconds.", "module"),
    REPLICATION_LATENCY_MEDIAN_SECONDS(
            GAUGE, "Median time that changes waited for the secondary, over 3 seconds.", "module"),
    REPLICATION_LATENCY_P99_SECONDS(
            GAUGE,
            "99th percentile of the time that changes waited for the secondary, over 3 seconds.",
            "module"),
    REPLICATION_PENDING_BYTES(
            GAUGE, "Bytes written without a secondary and not yet resynced.", "module"),
    REPLICATION_UNCONFIRMED_BYTES(
            GAUGE, "Bytes of completed writes that the secondary has not confirmed.", "module"),
    REPLICATION_UNCONFIRMED_AGE_SECONDS(
            GAUGE,
            "Age of the oldest completed change that the secondary has not confirmed.",
            "module"),
    RESYNC_BYTES_PER_SECOND(GAUGE, "Throughput of the running resync, over 3 seconds.", "module"),
    RESYNC_PROGRESS_RATIO(GAUGE, "Progress of the running resync, from 0 to 1.", "module"),
    RESYNC_REMAINING_BYTES(GAUGE, "Bytes that the resync has yet to compare or send.", "module"),
    RESYNC_REMAINING_SECONDS(GAUGE, "Estimated time until the resync is complete.", "module"),

    HISTORY_STREAMING(GAUGE, "Whether the history is receiving the changes.", "module"),
    HISTORY_OLDEST_POINT_AGE_SECONDS(GAUGE, "How far back the history reaches.", "module"),
    HISTORY_STORE_FREE_BYTES(GAUGE, "Free space in the history's store.", "module"),
    HISTORY_STORE_SIZE_BYTES(GAUGE, "Current size of the history's store.", "module"),

    REPLICA_PROMOTED(GAUGE, "Whether the application has moved to its replica.", "module"),
    REPLICA_STREAMING(GAUGE, "Whether the replica is connected and has caught up.", "module"),
    REPLICA_POINT_AGE_SECONDS(GAUGE, "Age of the replica's newest recovery point.", "module"),
    REPLICA_STORE_FREE_BYTES(GAUGE, "Free space in the replica's store.", "module"),
    REPLICA_STORE_SIZE_BYTES(GAUGE, "Total size of the replica's store.", "module"),

    HEARTBEAT_UP(GAUGE, "Whether heartbeats arrive on this network.", "module", "heartbeat"),
    VIRTUAL_IP_ASSIGNED(
            GAUGE, "Whether an interface of this node has the address.", "module", "address"),
    SERVER_MEMORY_BYTES(GAUGE, "The memory that a whole server uses.", "module"),
    SERVER_MEMORY_LIMIT_BYTES(GAUGE, "The memory that a whole server may use.", "module"),
    SERVER_CPUS(GAUGE, "How many CPUs a whole server keeps busy.", "module"),
    SERVER_CPU_LIMIT(GAUGE, "How many CPUs a whole server may keep busy.", "module"),
    FARM_SHARE_RATIO(
            GAUGE, "This node's share of a load-balancing group, from 0 to 1.", "module", "group"),
    CHECKER_UP(GAUGE, "Whether the last check of a checker succeeded.", "module", "checker"),
    PROCESS_UP(GAUGE, "Whether a monitored process or service is running.", "module", "process"),

    HEALTHCHECK_ERRORS(GAUGE, "Errors that the last background health check found.", "module"),
    HEALTHCHECK_COMPLETE(
            GAUGE, "Whether the last background health check covered all nodes.", "module"),
    HEALTHCHECK_TIMESTAMP_SECONDS(
            GAUGE, "When the last background health check ended, as Unix time.", "module");

    private final MetricFamily.Type type;
    private final String help;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<String> labels;

    Metric(MetricFamily.Type type, String help, String... labels) {
        this.type = type;
        this.help = help;
        this.labels = List.of(labels);
    }

    /** The name that Prometheus shows. */
    public String fullName() {
        return "safekit_" + name().toLowerCase(Locale.ROOT);
    }

    /** The names of the labels that each sample has. */
    public List<String> labels() {
        return labels;
    }

    public MetricFamily family(List<MetricFamily.Sample> samples) {
        return new MetricFamily(fullName(), type, help, List.copyOf(samples));
    }
}
