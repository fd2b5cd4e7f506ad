package safekit.node.admin.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Deadline;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.firewall.Firewall;
import safekit.node.admin.platform.supervision.Supervisor;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.cluster.SecondaryAddresses;
import safekit.node.local.Reporter;
import safekit.node.order.ModuleCommandCodec;

/** Applies another cluster configuration on this node and tells its modules. Thread-safe. */
public final class LocalClusterChange {
    private static final Duration RESERVATION_TIMEOUT = Duration.ofMinutes(2);

    private final DaemonContext context;
    private final ClusterCommands cluster;
    private final Supervisor supervisor;
    private final FirewallSources sources;

    /** Guarded by this. */
    private @Nullable Reservation reserved;

    /**
     * How to treat a new configuration.
     *
     * @param lock {@code lock}, {@code unlock} or empty
     * @param stopModules whether running modules that cannot continue may be stopped
     * @param forcedCommand the command that would apply it even then, for the advice
     */
    public record Options(String lock, boolean stopModules, String forcedCommand) {}

    /** Reserves this node for one change. It expires, so that a dead coordinator blocks nobody. */
    private record Reservation(String changeId, String author, Deadline expiry) {}

    LocalClusterChange(DaemonContext context, FirewallSources sources) {
        this.sources = sources;
        this.context = context;
        cluster = context.cluster();
        supervisor = context.supervisor();
    }

    /** Keeps other changes out until this one is released. Fails if another one is under way. */
    public synchronized void reserve(String changeId, String author) throws CommandFailed {
        Reservation holder = reserved;
        if (holder != null && !holder.changeId().equals(changeId) && !holder.expiry().hasPassed()) {
            throw new CommandFailed(
                            Code.BUSY,
                            holder.author() + " is currently distributing another cluster.xml")
                    .advise("try again when that has ended");
        }
        reserved = new Reservation(changeId, author, Deadline.after(RESERVATION_TIMEOUT));
    }

    public synchronized void release(String changeId) {
        if (reserved != null && reserved.changeId().equals(changeId)) {
            reserved = null;
        }
    }

    /** Fails if {@link #apply} would fail with this cluster.zip of another node. */
    public void checkZip(Path zip, Options options, Reporter reporter)
            throws IOException, CommandFailed {
        var effects = new ClusterEffects(context, cluster.current());
        cluster.check(
                zip,
                options.lock(),
                (next, ownNode) -> refuseStops(options, effects.report(next, ownNode, reporter)),
                reporter);
    }

    /** Fails if the file is invalid, and warns of what it would do to the modules. */
    public void checkXml(Path file, Reporter reporter) throws IOException, CommandFailed {
        var effects = new ClusterEffects(context, cluster.current());
        cluster.confcheck(
                file,
                (next, ownNode) -> {
                    if (!effects.report(next, ownNode, reporter).isEmpty()) {
                        reporter.warn("safekit cluster config refuses this while they run");
                    }
                },
                reporter);
    }

    /**
     * @param file null for the cluster.xml in place
     */
    public void apply(@Nullable Path file, Options options, Reporter reporter)
            throws IOException, CommandFailed {
        var effects = new ClusterEffects(context, cluster.current());
        Cluster previous = cluster.current();
        Map<String, FirewallSources.Mark> marks = sources.marks();
        var stopped = new TreeMap<String, String>();
        cluster.config(
                file,
                options.lock(),
                (next, ownNode) -> {
                    stopped.putAll(effects.report(next, ownNode, reporter));
                    refuseStops(options, stopped);
                },
                reporter);
        if (previous == null) {
            new Firewall(context.home()).adopt(reporter);
        } else {
            SecondaryAddresses.protect(previous, cluster.required());
        }
        sources.follow(previous, marks, reporter);
        supervisor.clusterChanged(true);
        for (Map.Entry<String, String> each : stopped.entrySet()) {
            stop(each.getKey(), "the cluster does not fit the module any more: " + each.getValue());
        }
        for (String module : effects.running()) {
            if (!stopped.containsKey(module)) {
                move(module, reporter);
            }
        }
        supervisor.settings().publisher().changed();
    }

    private static void refuseStops(Options options, Map<String, String> stopped)
            throws CommandFailed {
        if (!stopped.isEmpty() && !options.stopModules()) {
            throw new CommandFailed(
                            Code.CONFLICT, "it would stop " + String.join(", ", stopped.keySet()))
                    .because("nothing is changed")
                    .advise("%s applies it anyway", options.forcedCommand());
        }
    }

    /** Tells a running module about the new cluster, and reports whether it will use it. */
    private void move(String module, Reporter reporter) {
        var reason = new StringBuilder();
        int code;
        try {
            Request request = Request.of("safeadmin", "cluster");
            code = supervisor.calls().ask(module, request, out -> reason.append(out.text()));
        } catch (IOException notListeningYet) {
            code = 0; // The module is told again with each pulse.
        }
        if (code != 0) {
            // The cluster is applied, so the module's refusal is no failure of this command.
            String why = reason.toString().replaceFirst("^Error: ", "").strip();
            reporter.warn(
                    "Warning: the module %s cannot use this cluster yet: %s"
                            .formatted(module, why));
        }
        String what =
                code == 0
                        ? "uses this cluster as soon as all its running nodes have it"
                        : "keeps the previous cluster configuration";
        reporter.step("The module %s %s".formatted(module, what));
    }

    private void stop(String module, String why) throws IOException {
        supervisor.calls().awaitProcess(module);
        if (!supervisor.runs(module)) {
            return;
        }
        Request order = ModuleCommandCodec.request(ModuleCommand.by("safeadmin", Command.stop));
        supervisor.calls().ask(module, Request.of("safeadmin", "printe", why), _ -> {});
        supervisor.calls().ask(module, order, _ -> {});
    }
}
