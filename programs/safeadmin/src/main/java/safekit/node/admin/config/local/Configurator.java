package safekit.node.admin.config.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.api.cluster.ModuleProtection;
import safekit.core.base.Substate;
import safekit.core.config.Finding;
import safekit.core.config.compare.Difference;
import safekit.core.config.compare.SharedSettings;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.network.Fencing;
import safekit.core.diagnostics.problem.Language;
import safekit.core.ha.farm.MemberTable;
import safekit.core.ha.protection.Protection;
import safekit.node.address.VirtualAddresses;
import safekit.node.admin.config.archive.History;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.firewall.Firewall;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.supervision.ExclusiveWork;
import safekit.node.admin.platform.supervision.Supervisor;
import safekit.node.admin.platform.table.MirrorPairs;
import safekit.node.admin.platform.volume.Volumes;
import safekit.node.cluster.Cluster;
import safekit.node.errd.ModuleServices;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;
import safekit.node.setup.PairFile;
import safekit.node.store.ResourceStore;
import safekit.node.store.UserSetting;

/**
 * Applies and removes the configurations of this node's modules, running or stopped. A command
 * first waits for a stop that is in progress, and only then takes the install lock, so that other
 * modules can be configured meanwhile. Thread-safe.
 */
public final class Configurator {
    private static final int RESTART_SECONDS = 60;

    private final DaemonContext context;
    private final MirrorPairs pairs;
    private final Runnable publish;
    private final InstallLock lock;
    private final Modules modules;
    private final Supervisor supervisor;
    private final Configuration configuration;

    public Configurator(
            DaemonContext context, MirrorPairs pairs, Runnable publish, InstallLock lock) {
        this.context = context;
        this.pairs = pairs;
        this.publish = publish;
        this.lock = lock;
        modules = context.modules();
        supervisor = context.supervisor();
        configuration = new Configuration(modules);
    }

    /** Rolls back what a crash of safeadmin has interrupted. */
    public void recover() throws IOException {
        configuration.recover();
    }

    /** Checks the edited configuration and returns it. Changes nothing. */
    public ModuleConfig check(String name, Map<String, String> environment, Reporter reporter)
            throws IOException, CommandFailed {
        return configuration.confcheck(name, context.cluster().required(), environment, reporter);
    }

    /** Fails if the module is running and could not apply this configuration without a stop. */
    public void requireApplicable(String name, ModuleConfig next, Reporter reporter)
            throws IOException, CommandFailed {
        if (supervisor.runs(name)) {
            running(name, reporter).admit(modules.required(name), next);
        }
    }

    /**
     * Tries what the edited configuration adds, and warns of each failure. If {@code isStrict},
     * refuses a risk.
     */
    public void tryChange(String name, ModuleConfig next, boolean isStrict, Reporter reporter)
            throws IOException, CommandFailed {
        ModuleHome module = modules.required(name);
        Path scripts = module.current().resolve("bin");
        boolean changesStart = ChangeTrial.changesStartScripts(module, scripts);
        var trial = new ChangeTrial(context, name, next, changesStart, Language.ENGLISH);
        var findings = new ArrayList<>(trial.servicesAndAddresses());
        findings.addAll(trial.checkers(scripts));
        findings.forEach(each -> reporter.warn(each.text()));
        if (isStrict && findings.stream().anyMatch(Finding::isRisk)) {
            throw new CommandFailed(
                            Problem.Code.CONFLICT,
                            "this configuration of %s is likely to cause an outage".formatted(name))
                    .advise("correct it, or repeat the command with --force to apply it anyway");
        }
    }

    /**
     * Fails if the other nodes cannot use the arbiter or the fencing of this configuration.
     *
     * @param nodes the nodes that get the configuration
     */
    public void requireProtection(
            String name, ModuleConfig next, List<String> nodes, Reporter reporter)
            throws IOException, CommandFailed {
        requireProtection(name, next, nodes, nodes.size() == 2, reporter);
    }

    private void requireProtection(
            String name, ModuleConfig next, List<String> pair, boolean onBoth, Reporter reporter)
            throws IOException, CommandFailed {
        List<String> protectedOn =
                context.nodes().tables().stream()
                        .filter(table -> isProtected(table, name))
                        .map(table -> table.confinfo().node())
                        .toList();
        var change =
                new ProtectionCheck.Change(
                        name, modules.readable(name), next, pair, onBoth, protectedOn);
        new ProtectionCheck(context.home(), context.cluster().required()).check(change, reporter);
    }

    private static boolean isProtected(MemberTable table, String module) {
        return table.modules().stream()
                .filter(each -> each.name().equals(module))
                .anyMatch(each -> SharedSettings.isProtected(each.shared()));
    }

    /** Answers the other node, which is about to change the module's protection. */
    public ModuleProtection protection(String name) throws IOException, CommandFailed {
        ModuleHome module = context.home().module(Modules.valid(name));
        return new ModuleProtection(
                ProtectionCheck.describe(modules.readable(name)),
                ProtectionCheck.describe(Configuration.readable(module, Map.of())));
    }

    /** Makes the edited configuration the active one. After a failure the previous one stays. */
    public void configure(ConfigRequest request, Reporter reporter)
            throws IOException, CommandFailed {
        String name = request.module();
        context.stops().awaitEnd(name, "config", reporter);
        lock.run(name, reporter, () -> apply(request, reporter));
    }

    private void apply(ConfigRequest request, Reporter reporter) throws IOException, CommandFailed {
        String name = request.module();
        ModuleHome module = modules.required(name);
        Cluster cluster = context.cluster().required();
        ModuleConfig next = Configuration.readable(module, request.environment());
        // A delivery has checked this already, and its rollback must not be refused.
        if (next != null && !request.isDelivery()) {
            String peer = request.peer();
            boolean isNamed = peer != null && cluster.config().nodes().contains(peer);
            List<String> pair = isNamed ? List.of(cluster.ownNode(), peer) : List.of();
            requireProtection(name, next, pair, false, reporter);
        }
        // A starting process reads the configuration, and could keep one that is then refused.
        supervisor.calls().awaitProcess(name);
        if (supervisor.runs(name)) {
            applyWhileRunning(module, cluster, request, reporter);
        } else {
            supervisor.whileStopped(
                    name, () -> applyWhileStopped(module, cluster, request, reporter));
            publish.run();
            new Firewall(module.home()).openModule(name, reporter);
        }
        if (!request.isDelivery()) {
            reportDifferences(module, reporter);
        }
    }

    private void applyWhileRunning(
            ModuleHome module, Cluster cluster, ConfigRequest request, Reporter reporter)
            throws IOException, CommandFailed {
        String name = module.name();
        String peer = request.peer();
        if (peer != null) {
            // A running pair must stay together, so only a module without a peer can get one.
            if (pairs.obstacle(name) == null) {
                throw Supervisor.refusal(name, "is running and keeps its other node");
            }
            pairs.setPeer(module, peer);
        }
        RunningModule process = running(name, reporter);
        ModuleConfig before = modules.requiredConfig(name);
        var switches = new ArrayList<String>();
        supervisor.whileStartBlocked(
                name,
                () -> {
                    activate(module, cluster, request, process, reporter);
                    switches.addAll(UserSetting.reset(module));
                });
        supervisor.updateHangTimeout(name);
        supervisor.settings().bootConfigured(module);
        publish.run();
        new Firewall(module.home()).openModule(name, reporter);
        process.reset(switches, supervisor.settings().failover(module));
        ModuleConfig after = modules.requiredConfig(name);
        boolean remounts = !FreedDirectories.of(before).equals(FreedDirectories.of(after));
        if (remounts) {
            Volumes.inspect(module, after).accept();
        }
        if (remounts
                || !ModuleServices.managed(before.user())
                        .equals(ModuleServices.managed(after.user()))) {
            // Until the restart has ended, the module would refuse the next command, or an undo.
            boolean _ =
                    context.states()
                            .await(
                                    name,
                                    state ->
                                            !state.state().serves()
                                                    || state.substate() != Substate.Transient,
                                    RESTART_SECONDS,
                                    reporter);
        }
    }

    private void applyWhileStopped(
            ModuleHome module, Cluster cluster, ConfigRequest request, Reporter reporter)
            throws IOException, CommandFailed {
        String name = module.name();
        String peer = request.peer();
        if (peer != null) {
            pairs.setPeer(module, peer);
        }
        new IdAdoption(context).adopt(request, reporter);
        ModuleConfig previous = previous(module);
        List<Path> before = FreedDirectories.of(previous);
        activate(module, cluster, request, null, reporter);
        VirtualAddresses.removeAll(module, previous);
        if (ProtectionCheck.feature(previous) != null) {
            removeProtectionResources(module);
        }
        UserSetting.reset(module);
        supervisor.settings().bootConfigured(module);
        List<Path> after = FreedDirectories.of(modules.active(name));
        List<Path> removed = before.stream().filter(each -> !after.contains(each)).toList();
        List<Path> added = after.stream().filter(each -> !before.contains(each)).toList();
        boolean keepsSome = removed.size() < before.size();
        supervisor.configurationChanged(name, false);
        try {
            FreedDirectories.open(module, removed);
            FreedDirectories.mark(module, keepsSome ? added : List.of());
        } finally {
            supervisor.configurationChanged(name, true);
        }
    }

    private void activate(
            ModuleHome module,
            Cluster cluster,
            ConfigRequest request,
            @Nullable RunningModule process,
            Reporter reporter)
            throws IOException, CommandFailed {
        String name = module.name();
        // A delivery has tried the change on all nodes before any of them applies it.
        Configuration.Review review =
                request.isDelivery()
                        ? _ -> {}
                        : next -> tryChange(name, next, request.isStrict(), reporter);
        configuration.config(name, cluster, request.environment(), process, review, reporter);
        new History(context.home()).keep(module, request.author());
    }

    /** Their values describe the previous configuration. The next run sets those that apply. */
    private static void removeProtectionResources(ModuleHome module) {
        if (Files.exists(module.resources())) {
            try (var store = new ResourceStore(module.resources())) {
                store.remove(Protection.ARBITER_STATE);
                store.remove(Protection.ARBITER_LOCK);
                store.remove(Protection.WITNESS_STATE);
                store.remove(Protection.WITNESS_ADDRESSES);
                store.remove(Fencing.STATE);
            }
        }
    }

    private RunningModule running(String name, Reporter reporter) {
        return new RunningModule(name, modules, supervisor.calls(), reporter);
    }

    /** Warns of what still differs on the other nodes, and names the command that fixes it. */
    private void reportDifferences(ModuleHome module, Reporter reporter)
            throws IOException, CommandFailed {
        String name = module.name();
        List<Difference> differences = context.nodes().differences(name);
        differences.forEach(each -> reporter.warn(each.text()));
        if (!differences.isEmpty()) {
            List<String> pair = PairFile.read(module).nodes();
            reporter.warn(
                    "To apply this configuration on all its nodes: safekit -H %s -E %s"
                            .formatted(pair.isEmpty() ? "\"*\"" : String.join(",", pair), name));
        }
        String obstacle = pairs.obstacle(name);
        if (obstacle != null) {
            reporter.warn("%s cannot start yet: %s".formatted(name, obstacle));
        }
    }

    /** The command that applies a module's edited files on all nodes that have the module. */
    public String applyCommand(ModuleHome module) throws IOException, CommandFailed {
        List<String> all =
                context.cluster().current() == null ? List.of() : context.nodes().of(module);
        return all.size() < 2
                ? "safekit config -m " + module.name()
                : "safekit -H %s -E %s".formatted(String.join(",", all), module.name());
    }

    /** Removes the active configuration of a stopped module. */
    public void deconfigure(String name, Reporter reporter) throws IOException, CommandFailed {
        context.stops().awaitEnd(name, "deconfig", reporter);
        changeStopped(name, reporter, () -> release(name, reporter));
    }

    /** Changes a stopped module under the install lock, then informs the other nodes. */
    void changeStopped(String name, Reporter reporter, ExclusiveWork change)
            throws IOException, CommandFailed {
        lock.run(
                name,
                reporter,
                () -> {
                    supervisor.whileStopped(name, change);
                    publish.run();
                });
    }

    /**
     * Removes the active configuration, and returns the directories that it replicated. Their write
     * protection goes first: if safeadmin crashes in between, the module is still configured, and
     * the next start restores the protection.
     */
    List<Path> release(String name, Reporter reporter) throws IOException, CommandFailed {
        ModuleHome module = modules.required(name);
        ModuleConfig previous = previous(module);
        List<Path> directories = FreedDirectories.of(previous);
        supervisor.configurationChanged(name, false);
        try {
            VirtualAddresses.removeAll(module, previous);
            FreedDirectories.open(module, directories);
            configuration.deconfig(name, reporter);
            PairFile.forget(module);
            new Firewall(module.home()).closeModule(name, reporter);
        } finally {
            if (modules.isConfigured(name)) {
                supervisor.configurationChanged(name, true);
            }
        }
        return directories;
    }

    /**
     * The active configuration; null if there is none or it is unreadable. In the second case it is
     * unknown which directories were protected, so the next resync compares everything.
     */
    private @Nullable ModuleConfig previous(ModuleHome module) throws IOException {
        ModuleConfig config = modules.readable(module.name());
        if (config == null && modules.isConfigured(module.name())) {
            FreedDirectories.distrust(module);
        }
        return config;
    }
}
