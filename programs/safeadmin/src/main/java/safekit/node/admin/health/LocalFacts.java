package safekit.node.admin.health;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import safekit.api.CommandFailed;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.network.HeartbeatConfig;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.health.Fact;
import safekit.core.diagnostics.health.Fact.Topic;
import safekit.core.diagnostics.health.FirewallChecks;
import safekit.core.diagnostics.health.SetupChecks;
import safekit.core.diagnostics.notification.Spool;
import safekit.core.diagnostics.status.Condition;
import safekit.linux.mount.CacheSettings;
import safekit.node.admin.control.BootOwnership;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.Requirements;
import safekit.node.admin.platform.module.SetupScript;
import safekit.node.admin.platform.operation.TimedTasks;
import safekit.node.cluster.Cluster;
import safekit.node.errd.ModuleServices;
import safekit.node.home.ModuleHome;

/**
 * Collects this node's facts about a module. Each topic has its own thread and a deadline, so a
 * disk or a service that hangs costs only the facts that depend on it. Thread-safe.
 */
public final class LocalFacts {
    private static final Duration STATE_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration TOPIC_TIMEOUT = Duration.ofMillis(3500);
    private static final Duration ACCOUNTS_TIMEOUT = Duration.ofSeconds(2);

    private final DaemonContext context;
    private final ModuleProbe probe;
    private final List<HealthFeature.RiskSource> risks;
    private final TimedTasks tasks = new TimedTasks();
    private final ApplicationPackages application = new ApplicationPackages();

    public LocalFacts(
            DaemonContext context, ModuleProbe probe, List<HealthFeature.RiskSource> risks) {
        this.context = context;
        this.probe = probe;
        this.risks = risks;
    }

    /**
     * @param full whether to include the facts that are costly, or can only lead to warnings
     */
    public List<Fact> collect(String module, boolean full) throws IOException, CommandFailed {
        ModuleConfig config = context.modules().active(module);
        if (config == null) {
            return List.of(new Fact.NoAnswer(Fact.Cause.NOT_CONFIGURED, ""));
        }
        Optional<Condition> before = condition(module);
        var running = new EnumMap<Topic, TimedTasks.Running<List<Fact>>>(Topic.class);
        for (var topic : topics(context.home().module(module), config, before, full).entrySet()) {
            String key = module + " " + topic.getKey();
            running.put(topic.getKey(), tasks.start(key, TOPIC_TIMEOUT, topic.getValue()));
        }
        var facts = new ArrayList<Fact>();
        running.forEach((topic, task) -> facts.addAll(await(topic, task)));
        probe.seriousProblems(module).forEach(problem -> facts.add(new Fact.Reported(problem)));
        if (full) {
            facts.addAll(
                    SetupChecks.of(
                            module, config, probe.survivesReboot(context.home().module(module))));
            facts.addAll(
                    SetupChecks.ofNotifications(
                            Files.exists(context.home().var().resolve(Spool.ENABLED))));
            facts.addAll(SetupChecks.ofExports(config, VolumeFacts.nfsExports()));
            facts.addAll(SetupChecks.ofDirtyLimit(config, CacheSettings.lacksDirtyLimit()));
            probe.dataRisks(module).forEach(problem -> facts.add(new Fact.Risk(problem)));
            for (HealthFeature.RiskSource source : risks) {
                facts.addAll(source.find(context.home().module(module), config));
            }
        }
        Optional<Condition> after = condition(module);
        if (after.isPresent() && after.map(Condition::state).equals(before.map(Condition::state))) {
            facts.add(new Fact.State(after.get()));
        } else {
            // Mounts come and go during a transition, so an obstacle may be a false one.
            facts.removeIf(Fact.StartObstacle.class::isInstance);
        }
        return facts;
    }

    /** The accounts with these names or ids, and the time of this node's clock. */
    public List<Fact> accounts(List<String> users, List<String> groups) {
        var facts = new ArrayList<Fact>(List.of(new Fact.Clock(System.currentTimeMillis(), 0)));
        Callable<List<Fact>> lookup = () -> AccountFacts.lookUp(users, groups);
        facts.addAll(await(Topic.ACCOUNTS, tasks.start("accounts", ACCOUNTS_TIMEOUT, lookup)));
        return facts;
    }

    private Map<Topic, Callable<List<Fact>>> topics(
            ModuleHome module, ModuleConfig config, Optional<Condition> state, boolean full)
            throws CommandFailed {
        Cluster applied = context.cluster().required();
        var services = new ServiceFacts(config, ModuleServices.managed(config.user()));
        var topics = new EnumMap<Topic, Callable<List<Fact>>>(Topic.class);
        // Status already explains a module that does not run.
        if (isReady(state) || (full && isIn(state, ModuleState.STOP))) {
            topics.put(Topic.REQUIREMENTS, () -> requirements(module, config, full));
        }
        topics.put(Topic.VOLUMES, () -> eachDirectory(config, VolumeFacts::of));
        topics.put(Topic.OWNERS, () -> eachDirectory(config, OwnerSample::of));
        topics.put(Topic.SERVICES, () -> services.units(new BootOwnership(module).isPending()));
        topics.put(Topic.PACKAGES, () -> packages(config, services, full));
        if (FirewallChecks.appliesTo(config)) {
            boolean isActive = state.filter(now -> now.state().state().serves()).isPresent();
            topics.put(
                    Topic.FIREWALL,
                    () -> FirewallFacts.of(applied, module.name(), config, isActive));
        }
        if (full && SelinuxFacts.areAvailable()) {
            topics.put(Topic.SELINUX, () -> SelinuxFacts.of(applied, module, config));
        }
        if (full) {
            topics.put(Topic.CONFIGURATION, () -> configuration(config, services));
            topics.put(Topic.NETWORK, () -> network(applied, module, config, state));
        }
        return topics;
    }

    private static List<Fact> configuration(ModuleConfig config, ServiceFacts services)
            throws IOException {
        return Stream.concat(services.configuration().stream(), AppArmorFacts.of(config).stream())
                .toList();
    }

    private List<Fact> packages(ModuleConfig config, ServiceFacts services, boolean full)
            throws IOException {
        var facts = new ArrayList<>(application.broken(config));
        facts.addAll(services.packages());
        if (config.processes().stream().anyMatch(each -> each.name().startsWith("postgres"))) {
            // Without the distribution's revision, which does not change how text is sorted.
            String version = SystemQuery.output(1, List.of("getconf"), List.of("GNU_LIBC_VERSION"));
            facts.add(
                    new Fact.InstalledPackage(
                            Fact.GLIBC, Fact.GLIBC, version.strip().replace("glibc ", ""), ""));
        }
        if (full) {
            facts.addAll(application.ofUnmanagedServices(config));
        }
        return facts;
    }

    private static boolean isReady(Optional<Condition> state) {
        return state.filter(now -> now.state().substate() == Substate.Ready).isPresent();
    }

    private static boolean isIn(Optional<Condition> state, ModuleState wanted) {
        return state.filter(now -> now.state().state() == wanted).isPresent();
    }

    private static List<Fact> await(Topic topic, TimedTasks.Running<List<Fact>> task) {
        try {
            return task.await();
        } catch (TimeoutException late) {
            return List.of(new Fact.Gap(topic, String.valueOf(late.getMessage()), true));
        } catch (IOException failed) {
            return List.of(new Fact.Gap(topic, String.valueOf(failed.getMessage()), false));
        }
    }

    /** Empty when the module's process does not answer in time. */
    private Optional<Condition> condition(String module) throws IOException {
        try {
            return tasks.start(module + " state", STATE_TIMEOUT, () -> probe.condition(module))
                    .await();
        } catch (TimeoutException late) {
            return Optional.empty();
        }
    }

    private static List<Fact> requirements(ModuleHome module, ModuleConfig config, boolean full)
            throws IOException {
        String unmet = Requirements.unmet(module, config);
        if (unmet.isEmpty() && full) {
            unmet = SetupScript.unmet(module, config);
        }
        return unmet.isEmpty() ? List.of() : List.of(new Fact.StartObstacle(unmet));
    }

    private interface DirectoryFacts {
        List<Fact> of(ReplicatedDirectory directory) throws IOException;
    }

    private static List<Fact> eachDirectory(ModuleConfig config, DirectoryFacts collector)
            throws IOException {
        var facts = new ArrayList<Fact>();
        for (ReplicatedDirectory directory : config.directories()) {
            facts.addAll(collector.of(directory));
        }
        return facts;
    }

    private List<Fact> network(
            Cluster applied, ModuleHome module, ModuleConfig config, Optional<Condition> state)
            throws IOException, TimeoutException {
        var peers = new ArrayList<>(HealthChecker.nodesOf(applied, module, config));
        peers.remove(applied.ownNode());
        int id = context.modules().id(module);
        boolean paired = isIn(state, ModuleState.PRIM) || isIn(state, ModuleState.SECOND);
        var facts = new ArrayList<>(NetworkFacts.of(applied, peers, config, id, paired));
        Heart heart = config.heart();
        if (heart != null && isReady(state)) {
            for (HeartbeatConfig each : heart.heartbeats()) {
                String value = probe.resource(module.name(), "heartbeat." + each.ident());
                String lan = each.lan().isLegacy() ? each.ident() : each.lan().name();
                facts.add(new Fact.Heartbeat(lan, heart.port(id), value.equals("up")));
            }
        }
        return facts;
    }
}
