package safekit.core.diagnostics.metrics;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.core.base.ModuleState;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.status.CommitState;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.ProtectionState;
import safekit.core.ha.failover.DefaultRules;
import safekit.core.ha.failover.Resources;

/**
 * Derives the metrics of one module on one node. A value that is unknown, or left over from an
 * earlier role or process, yields no sample.
 *
 * @param condition null when the module's process does not answer or has not reported yet
 * @param resources the last values, by name. Users can set resources to any text
 */
public record ModuleMetrics(
        String module, Mode mode, @Nullable Condition condition, Map<String, String> resources) {
    /** The resource with the number of failovers to this node. */
    public static final String FAILOVERS = "heart.failovers";

    /** The resource with the duration of the last failover, in milliseconds. */
    public static final String FAILOVER_DURATION = "heart.failover_duration";

    /** The resource with the bytes that were written since the nodes were last in sync. */
    public static final String UNREPLICATED = "rfs.unreplicated_bytes";

    /** The resource with the bytes that are in flight to the secondary. */
    public static final String UNCONFIRMED_BYTES = "rfs.unconfirmed_bytes";

    /** The resource with the age of the oldest change in flight, in milliseconds. */
    public static final String UNCONFIRMED_AGE = "rfs.unconfirmed_age";

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");
    private static final Pattern PAIR = Pattern.compile("([0-9]{1,18})/([0-9]{1,18})");
    private static final Pattern SHARE = Pattern.compile("farm\\.(.+)_0=([0-9]{1,3})%");
    private static final double PER_KILOBYTE = 1.0 / 1024;
    private static final double MILLIS = 1e3;
    private static final double MICROS = 1e6;

    public void collect(Samples samples) {
        samples.add(Metric.MODULE_INFO, 1, module, mode.word());
        addNumber(samples, Metric.FAILOVERS_TOTAL, FAILOVERS, 1);
        addNumber(samples, Metric.LAST_FAILOVER_DURATION_SECONDS, FAILOVER_DURATION, MILLIS);
        if (condition == null) {
            return;
        }
        state(samples, condition);
        data(samples, condition.copy());
        if (condition.end() != Condition.End.RUNS) {
            return;
        }
        resources.forEach((name, value) -> upOrDown(samples, name, value));
        String failover = value("usersetting.failover");
        if (mode == Mode.MIRROR && (failover.equals("on") || failover.equals("off"))) {
            samples.addFlag(Metric.FAILOVER_ENABLED, failover.equals("on"), module);
        }
        ProtectionState protection = condition.protection();
        if (protection != null) {
            String kind = protection.kind().word();
            samples.add(Metric.PROTECTION_INFO, 1, module, kind, protection.arbiter());
            if (protection.works() || protection.fails()) {
                samples.addFlag(Metric.PROTECTION_UP, protection.works(), module);
            }
        }
        CommitState commit = condition.commit();
        if (commit != null) {
            samples.add(Metric.REPLICATION_INFO, 1, module, commit.mode().word());
        }
        if (condition.state().state().serves()) {
            replication(samples);
            resync(samples, condition.percent());
            resources.forEach((name, value) -> share(samples, name, value));
        }
    }

    private void state(Samples samples, Condition known) {
        ModuleState current = known.state().state();
        for (ModuleState state : ModuleState.values()) {
            if (isPossible(state)) {
                samples.addFlag(Metric.MODULE_STATE, state == current, module, state.name());
            }
        }
        samples.addFlag(Metric.MODULE_READY, known.state().isReady(), module);
        samples.addFlag(Metric.MODULE_FAILED, known.end() == Condition.End.BY_ITSELF, module);
        if (mode == Mode.MIRROR) {
            samples.addFlag(Metric.MODULE_ROLE, current.serves(), module, "primary");
            samples.addFlag(Metric.MODULE_ROLE, current == ModuleState.SECOND, module, "secondary");
        } else {
            samples.addFlag(Metric.MODULE_ROLE, current.serves(), module, "active");
        }
    }

    private boolean isPossible(ModuleState state) {
        return switch (state) {
            case STOP, WAIT -> true;
            case ALONE, PRIM, SECOND -> mode == Mode.MIRROR;
            case UP -> mode != Mode.MIRROR;
            case UNKNOWN -> false;
        };
    }

    private void data(Samples samples, Condition.Copy copy) {
        // With SAME, only the other node knows whether it has continued alone.
        if (copy != Condition.Copy.NONE && copy != Condition.Copy.SAME) {
            samples.addFlag(Metric.DATA_UP_TO_DATE, copy == Condition.Copy.GOOD, module);
        }
    }

    private void upOrDown(Samples samples, String resource, String value) {
        boolean up = value.equals(Resources.UP);
        int dot = resource.indexOf('.');
        if (dot < 0 || !(up || value.equals(Resources.DOWN))) {
            return;
        }
        String type = resource.substring(0, dot);
        String name = resource.substring(dot + 1);
        if (type.equals("heartbeat")) {
            samples.addFlag(Metric.HEARTBEAT_UP, up, module, name);
        } else if (type.equals("proc")) {
            samples.addFlag(Metric.PROCESS_UP, up, module, name);
        } else if (resource.equals("rfs.degraded")) {
            samples.addFlag(Metric.REPLICATION_DEGRADED, up, module);
        } else if (Checker.Kind.of(type).isPresent() && !resource.equals(DefaultRules.WITNESS)) {
            samples.addFlag(Metric.CHECKER_UP, up, module, resource);
        }
    }

    private void share(Samples samples, String resource, String value) {
        Matcher share = SHARE.matcher(resource + "=" + value);
        if (mode == Mode.FARM && share.matches()) {
            double ratio = Integer.parseInt(share.group(2)) / 100.0;
            samples.add(Metric.FARM_SHARE_RATIO, ratio, module, share.group(1));
        }
    }

    private void replication(Samples samples) {
        addNumber(samples, Metric.REPLICATION_BYTES_PER_SECOND, "rfs.rep_bandwidth", PER_KILOBYTE);
        addNumber(samples, Metric.REPLICATION_PENDING_BYTES, UNREPLICATED, 1);
        addNumber(samples, Metric.REPLICATION_UNCONFIRMED_BYTES, UNCONFIRMED_BYTES, 1);
        addNumber(samples, Metric.REPLICATION_UNCONFIRMED_AGE_SECONDS, UNCONFIRMED_AGE, MILLIS);
        Matcher latency = PAIR.matcher(value("rfs.rep_latency"));
        // 0/0 means that nothing was written.
        if (latency.matches() && Long.parseLong(latency.group(2)) > 0) {
            double median = Double.parseDouble(latency.group(1)) / MICROS;
            double slow = Double.parseDouble(latency.group(2)) / MICROS;
            samples.add(Metric.REPLICATION_LATENCY_MEDIAN_SECONDS, median, module);
            samples.add(Metric.REPLICATION_LATENCY_P99_SECONDS, slow, module);
        }
    }

    private void resync(Samples samples, int percent) {
        if (percent < 0) {
            return;
        }
        samples.add(Metric.RESYNC_PROGRESS_RATIO, percent / 100.0, module);
        addNumber(samples, Metric.RESYNC_BYTES_PER_SECOND, "rfs.rei_bandwidth", PER_KILOBYTE);
        addNumber(samples, Metric.RESYNC_REMAINING_SECONDS, "rfs.rei_eta", 1);
        Matcher bytes = PAIR.matcher(value("rfs.rei_bytes"));
        if (bytes.matches()) {
            double left = Double.parseDouble(bytes.group(2)) - Double.parseDouble(bytes.group(1));
            samples.add(Metric.RESYNC_REMAINING_BYTES, Math.max(0, left), module);
        }
    }

    private void addNumber(Samples samples, Metric metric, String resource, double divisor) {
        String value = value(resource);
        if (NUMBER.matcher(value).matches()) {
            samples.add(metric, Double.parseDouble(value) / divisor, module);
        }
    }

    private String value(String resource) {
        return resources.getOrDefault(resource, "");
    }
}
