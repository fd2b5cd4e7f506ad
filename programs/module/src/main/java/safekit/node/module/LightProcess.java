package safekit.node.module;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.core.config.cluster.ClusterChange;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.light.Light;
import safekit.node.farm.FarmSetup;
import safekit.node.farm.FarmTraffic;
import safekit.node.home.ModuleHome;
import safekit.node.module.Requests.Answer;
import safekit.node.module.report.DifferenceLog;
import safekit.node.module.report.Journal;
import safekit.node.order.ModuleStart;
import safekit.node.script.Scripts;
import safekit.node.setup.ActiveCluster;
import safekit.node.setup.ActiveConfig;

/** Connects all parts of a running light module or farm. */
final class LightProcess implements ModuleProcess {
    /** Failover rules are evaluated twice in this time. */
    private static final long PULSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ModuleLoop<Light.Event> loop;
    private final ModuleParts parts;
    private final ModuleStart arguments;
    private final ModuleConfig initialConfig;
    private final @Nullable FarmTraffic traffic;
    private final LightEffectExecutor executor;
    private final ClusterMove cluster;
    private final DifferenceLog differences;

    /** How often the module has moved to another cluster. */
    private int moves;

    /** Opens the module's files. A farm also starts communicating with its other nodes. */
    LightProcess(ModuleStart arguments, Journal journal, Runnable reboot) throws IOException {
        ModuleHome home = arguments.module();
        ModuleConfig config = ActiveConfig.complete(home);
        this.arguments = arguments;
        initialConfig = config;
        // Before anything is opened: the start may have to wait, and is tried again.
        FarmSetup first = config.mode() == Mode.LIGHT ? null : farmSetup(0);
        var scripts = new Scripts(home, config.user(), journal::ofTask);
        loop = new ModuleLoop<>(PULSE_NANOS, home.name(), journal);
        TaskRunner.Done done =
                (task, success, detail) ->
                        loop.raise(_ -> new Light.Event.Ended(task, success, detail));
        parts = new ModuleParts(home, config, journal, scripts, loop, done);
        differences = new DifferenceLog(journal);
        traffic = first == null ? null : FarmTraffic.start(first, new FromTraffic());
        if (traffic != null) {
            parts.missedOnlyIf(() -> !traffic.hasWithdrawnAddresses());
        }
        if (first != null) {
            parts.showEncryption(first.transport().key() != null);
        }
        executor = new LightEffectExecutor(parts, loop, config, traffic, reboot);
        long id = first == null ? 0 : first.transport().identity().cluster();
        ClusterConfig used = first == null ? null : ActiveCluster.read(home.home()).config();
        cluster = new ClusterMove(parts, new InCluster(used), id);
    }

    /**
     * The farm's setup in the applied cluster. Fails if the module has no part in that cluster.
     * Name lookups may take seconds.
     *
     * @param run 0 for the first cluster of this process, then 1, and so on
     */
    private FarmSetup farmSetup(int run) throws IOException {
        return ActiveCluster.farm(
                arguments.module(),
                initialConfig,
                arguments.moduleId(),
                arguments.nodeName(),
                arguments.incarnation() + run);
    }

    @Override
    public void start(ModuleStart start) throws IOException {
        parts.start(start);
        loop.start(executor, now -> new Light.Event.Started(now, start.order()));
    }

    /**
     * Leaves a farm's traffic alone: the module's last task ends it, or safeadmin after a crash.
     */
    @Override
    public void close() {
        loop.stop(FORCED);
        parts.stop();
        parts.close();
    }

    @Override
    public ModuleParts parts() {
        return parts;
    }

    @Override
    public EffectExecutor executor() {
        return executor;
    }

    @Override
    public void onClusterView(ClusterView view) {
        cluster.onClusterView(view);
        if (traffic != null) {
            var all = new ArrayList<>(view.warnings());
            all.addAll(view.differences().values());
            differences.seen(all, System.nanoTime());
        }
    }

    @Override
    public String pulse() {
        return "- " + executor.state().shown() + (executor.state().ends() ? " ends" : "");
    }

    @Override
    public void reconfigure(ModuleConfig next) {
        executor.reconfigure(parts.reconfigure(next));
    }

    @Override
    public void ask(List<String> words, Consumer<Answer> answer) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        if (traffic != null && verb.equals("groups")) {
            List<String> groups = words.subList(1, words.size());
            traffic.setGroups(groups, error -> answer.accept(Answer.of(error)));
        } else if (traffic != null && verb.equals("balance")) {
            answer.accept(balance(traffic));
        } else {
            answer.accept(Requests.unknown(words));
        }
    }

    private static Answer balance(FarmTraffic traffic) {
        try {
            return Answer.ok(traffic.print());
        } catch (IOException unreadable) {
            return Answer.error("the rules cannot be read: " + unreadable.getMessage());
        }
    }

    @Override
    public ClusterMove cluster() {
        return cluster;
    }

    /** Moves a farm's traffic to another cluster. A light module only notes the change. */
    private final class InCluster implements ClusterMove.Module {
        /** The cluster in which a farm is; null for a light module. */
        private volatile @Nullable ClusterConfig used;

        InCluster(@Nullable ClusterConfig used) {
            this.used = used;
        }

        @Override
        public ClusterMove.Next read() throws IOException {
            ActiveCluster applied = ActiveCluster.read(parts.home().home());
            ClusterConfig before = used;
            if (traffic == null || before == null) {
                return new ClusterMove.Next(applied.id(), List.of(), Map.of(), () -> {});
            }
            FarmSetup next = farmSetup(moves + 1);
            next.requireAddresses();
            return new ClusterMove.Next(
                    next.transport().identity().cluster(),
                    next.nodes(),
                    ClusterChange.of(before, applied.config()).staying(),
                    () -> move(next, applied.config()));
        }

        private void move(FarmSetup next, ClusterConfig config) throws IOException {
            Objects.requireNonNull(traffic).move(next);
            parts.showEncryption(next.transport().key() != null);
            used = config;
            moves++;
        }

        @Override
        public List<String> livePeers() {
            return traffic == null ? List.of() : traffic.livePeers();
        }
    }

    private final class FromTraffic implements FarmTraffic.Listener {
        @Override
        public void log(LogLine line) {
            if (line.key() == Message.VIRTUAL_IP_SET.key()) {
                parts.journal().ofTask(line);
            } else {
                parts.journal().write(line, 0);
            }
        }

        @Override
        public void resource(String name, String value) {
            loop.post(() -> parts.board().set(name, value, "vipd"));
        }
    }
}
