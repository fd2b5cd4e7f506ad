package safekit.node.admin.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.api.Caller;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.base.ModuleState;
import safekit.core.config.compare.SharedSettings;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.message.CommandLogLine;
import safekit.core.ha.farm.MemberTable;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.HandlerSetup;
import safekit.node.admin.arbiter.Buckets;
import safekit.node.admin.backup.BackupHandlers;
import safekit.node.admin.cluster.Topology;
import safekit.node.admin.config.delivery.DeliveryReceiver;
import safekit.node.admin.config.delivery.MissedConfigurations;
import safekit.node.admin.config.local.Configuration;
import safekit.node.admin.config.local.Configurator;
import safekit.node.admin.config.local.InstallLock;
import safekit.node.admin.config.local.UnfencedStorage;
import safekit.node.admin.coverage.ComparisonMonitor;
import safekit.node.admin.coverage.CoverageMonitor;
import safekit.node.admin.drill.DrillHandlers;
import safekit.node.admin.health.BypassMonitor;
import safekit.node.admin.health.HealthChecker;
import safekit.node.admin.health.HealthHandlers;
import safekit.node.admin.health.HealthMonitor;
import safekit.node.admin.health.LocalFacts;
import safekit.node.admin.health.ModuleProbe;
import safekit.node.admin.maintenance.MaintenanceKeeper;
import safekit.node.admin.metrics.MetricsHandlers;
import safekit.node.admin.monitoring.StatusHandlers;
import safekit.node.admin.notification.Notifications;
import safekit.node.admin.platform.event.EventBus;
import safekit.node.admin.platform.event.ModuleEvents;
import safekit.node.admin.platform.event.PeerNodes;
import safekit.node.admin.platform.job.Jobs;
import safekit.node.admin.platform.link.LinkListener;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.link.NodeConnector;
import safekit.node.admin.platform.link.NodeForwarder;
import safekit.node.admin.platform.module.ConfigSignature;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Dispatcher;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.operation.JobHandlers;
import safekit.node.admin.platform.proxy.Cleaner;
import safekit.node.admin.platform.proxy.HeartbeatProxies;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.admin.platform.supervision.BootMark;
import safekit.node.admin.platform.supervision.BootStarts;
import safekit.node.admin.platform.supervision.Endings;
import safekit.node.admin.platform.supervision.Launcher;
import safekit.node.admin.platform.supervision.MembershipPublisher;
import safekit.node.admin.platform.supervision.ModuleStates;
import safekit.node.admin.platform.supervision.Shutdown;
import safekit.node.admin.platform.supervision.Stops;
import safekit.node.admin.platform.supervision.Supervisor;
import safekit.node.admin.platform.supervision.VolumeWatch;
import safekit.node.admin.platform.table.KnownNodes;
import safekit.node.admin.platform.table.LocalModules;
import safekit.node.admin.platform.table.MirrorPairs;
import safekit.node.admin.platform.table.ModuleConditions;
import safekit.node.admin.snmp.SnmpExport;
import safekit.node.admin.watchdog.Watchdogs;
import safekit.node.admin.web.WebParts;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterChecks;
import safekit.node.cluster.ClusterCommands;
import safekit.node.cluster.ClusterFiles;
import safekit.node.cluster.ClusterMembers;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.local.Answer;
import safekit.node.local.LocalServer;
import safekit.node.order.ModuleCommandCodec;
import safekit.node.problem.ProblemBoard;
import safekit.node.setup.ModuleKey;
import safekit.node.store.Incarnations;
import safekit.node.web.ModuleStateProvider;
import safekit.node.web.WebRoute;

/** Connects all parts of safeadmin, for one installation. */
public final class Daemon implements ModuleStateProvider, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Daemon.class.getName());

    private final Home home;
    private final Modules modules;
    private final Supervisor supervisor;
    private final ClusterCommands cluster;
    private final ClusterMembers members;
    private final MirrorPairs pairs;
    private final ModuleStates states;

    /** Whether the module processes that an earlier safeadmin left are known. */
    private volatile boolean adopted;

    private final NodeClient client;
    private final DaemonContext context;
    private final Configurator configurator;
    private final DeliveryReceiver receiver;
    private final MissedConfigurations missed;
    private final Handlers handlers = new Handlers();
    private final Dispatcher dispatcher;

    private final LinkListener listener;
    private final Topology topology;
    private final ModuleConditions conditions;
    private final ProblemBoard problems = new ProblemBoard();
    private final MaintenanceKeeper maintenance;
    private final ModuleProbe probe;
    private final HealthMonitor health;
    private final EventBus events = new EventBus();
    private final ModuleEvents moduleEvents;
    private final PeerNodes peerEvents;
    private final WebParts web;
    private final SnmpExport snmp;
    private final StatusHandlers status;
    private final Notifications notifications;
    private final BootMark bootMark;
    private final BootStarts bootStarts;
    private final VolumeWatch volumes;
    private final Watchdogs watchdogs;
    private final DrillHandlers drills;
    private final Buckets buckets;
    private final BackupHandlers backups;
    private final ScheduledExecutorService later = Threads.scheduler("boot");

    /**
     * The parts that tests replace.
     *
     * @param launcher starts module processes
     * @param proxies speaks for modules that do not run
     * @param cleaner removes what dead processes left
     * @param records logs and resources on the disk
     */
    public record Parts(
            Launcher launcher, HeartbeatProxies proxies, Cleaner cleaner, Records records) {}

    private record MembershipCallbacks(
            Records records,
            MembershipPublisher publisher,
            Runnable onMembersChanged,
            String modulesDirectory)
            implements ClusterMembers.Callbacks {
        @Override
        public void logEvent(CommandLogLine line) {
            records.clusterEvent(line);
        }

        @Override
        public void onViewChanged() {
            publisher.changed();
            onMembersChanged.run();
        }

        @Override
        public Set<String> modulesBehind(String cluster) {
            return publisher.behind(cluster);
        }
    }

    /** Starts nothing before {@link #open}. */
    public Daemon(Home home, Parts parts) {
        this.home = home;
        Records records = parts.records();
        HeartbeatProxies proxies = parts.proxies();
        modules = new Modules(home);
        supervisor =
                new Supervisor(modules, parts.launcher(), proxies, parts.cleaner(), this::node);
        MembershipPublisher publisher = supervisor.settings().publisher();
        Path numbers = home.var().resolve("safeadmin.incarnation");
        var callbacks =
                new MembershipCallbacks(
                        records, publisher, this::membersChanged, modulesDirectory().toString());
        members = new ClusterMembers(() -> Incarnations.next(numbers), callbacks);
        moduleEvents = new ModuleEvents(home, events, publisher::askNow);
        publisher.setListener(moduleEvents);
        PeerNodes.Connector connector = (to, node) -> new NodeConnector(home, to).connect(node);
        peerEvents = new PeerNodes(events, connector, members::others, members::unreachable);
        cluster = new ClusterCommands(new ClusterFiles(home.cluster()), this::clusterChanged);
        pairs = new MirrorPairs(modules, cluster, members, this::pairsChanged);
        maintenance = new MaintenanceKeeper(modules, supervisor, members, problems);
        client = new NodeClient(home, cluster, this::answerHere);
        var jobs = new Jobs(events::publish);
        var forwarder = new NodeForwarder(client);
        dispatcher = new Dispatcher(handlers, jobs, forwarder, records, problems::refreshSoon);
        var endings = new Endings(records);
        conditions =
                new ModuleConditions(
                        modules, publisher, members::publishConditions, endings, problems);
        problems.setListener(conditions::publish);
        publisher.setListeners(members::viewFor, conditions::moduleChanged);
        states = new ModuleStates(supervisor);
        bootMark = new BootMark(home.var().resolve("safeadmin.boot"));
        bootStarts = new BootStarts(modules, supervisor, later, this::beforeStart);

        context = context(records);
        web = new WebParts(context, dispatcher, events);
        buckets = new Buckets(home, web.entries());
        var lock = new InstallLock();
        configurator = new Configurator(context, lock);
        receiver = new DeliveryReceiver(context, configurator);
        missed = new MissedConfigurations(client, members, receiver);
        backups = new BackupHandlers(context, web.entries());
        listener = new LinkListener(this::answerHere);
        topology = new Topology(context);
        volumes = new VolumeWatch(modules, supervisor, bootStarts, proxies);
        probe = new ModuleProbe(supervisor.calls(), conditions, supervisor.settings());
        health = new HealthMonitor(context, probe);
        snmp = new SnmpExport(home, events, publisher, dispatcher);
        status = new StatusHandlers(context);
        notifications =
                new Notifications(
                        context, web.entries(), status::lastKnown, web.settings()::consoleUrl);
        watchdogs = new Watchdogs(modules, supervisor::wanted, problems);
        drills = new DrillHandlers(context);

        var setup = new HandlerSetup(context, handlers);
        setup.configuration(lock, configurator, receiver);
        setup.monitoring(status, events, web);
        setup.control(maintenance);
        setup.data();
        setup.cluster(topology, listener, buckets);
        var facts = new LocalFacts(context, probe);
        new HealthHandlers(modules, facts, new HealthChecker(context)).register(handlers);
        new MetricsHandlers(context, status, events, health, maintenance.drain())
                .register(handlers);
        new JobHandlers(jobs).register(handlers);
        handlers.requireComplete();
    }

    private DaemonContext context(Records records) {
        return new DaemonContext(
                home,
                modules,
                cluster,
                members,
                supervisor,
                states,
                new Stops(supervisor, states),
                bootStarts,
                records,
                new KnownNodes(modulesDirectory(), cluster, members, this::own),
                new LocalModules(modules, conditions, supervisor.calls()),
                client,
                handlers,
                problems,
                pairs,
                this::publish);
    }

    private Path modulesDirectory() {
        return home.safe().resolve("modules");
    }

    /**
     * Takes over the modules that already run, starts those that start with the machine, and begins
     * to answer commands.
     */
    public LocalServer open() throws IOException {
        Files.createDirectories(home.cluster());
        Housekeeping.restrictFiles(home, modules);
        configurator.recover();
        receiver.recover();
        drills.load();
        boolean _ = maintenance.reconcile();
        loadCluster(true);
        boolean boot = bootMark.isNewBoot();
        supervisor.adopt(boot);
        adopted = true;
        watchdogs.start();
        peerEvents.start();
        moduleEvents.adoptionDone();
        publish();
        bootStarts.findPending(boot, bootMark.exists());
        maintenance.start(bootStarts, boot);
        bootMark.set();
        bootStarts.begin();
        problems.addSource("the data volumes", volumes);
        problems.addSource(
                "the host names", () -> ClusterChecks.unresolvedNames(cluster.current()));
        topology.recover();
        health.register(problems);
        var bypasses = new BypassMonitor(context, probe);
        problems.addSource("for writes that bypass replication", bypasses);
        problems.addSource("for shared storage", new UnfencedStorage(modules)::problems);
        var comparisons = new ComparisonMonitor(context);
        problems.addSource(CoverageMonitor.SUBJECT, new CoverageMonitor(context, comparisons));
        comparisons.start();
        drills.start();
        snmp.start(status::lastKnown);
        web.start(problems);
        notifications.start(problems);
        buckets.start(problems);
        backups.start(problems);
        return LocalServer.open(home.controlSocket(), dispatcher.entry(Caller.Origin.LOCAL));
    }

    /** Runs a request from another node, or a step of a cluster-wide operation, on this node. */
    private int answerHere(Request request, Answer answer) throws IOException {
        return dispatcher.entry(Caller.Origin.NODE).answer(request, answer);
    }

    /** Returns when the decision about modules that is being made now is done. */
    public void awaitDecision() {
        List<String> _ = supervisor.running();
    }

    @Override
    public String node() {
        Cluster applied = cluster.current();
        return applied == null ? "" : applied.ownNode();
    }

    @Override
    public int nodeIndex() {
        Cluster applied = cluster.current();
        return applied == null ? 0 : applied.ownIndex();
    }

    @Override
    public @Nullable PublicState publicState(String module) throws IOException {
        return modules.configured().contains(module) ? states.publicState(module) : null;
    }

    public WebRoute webRoute() {
        return web.route();
    }

    /**
     * Reads the cluster that was applied. While this machine lacks the address that cluster.xml
     * gives it, the cluster is read again each second.
     */
    private void loadCluster(boolean first) throws IOException {
        try {
            if (cluster.current() == null) {
                cluster.load();
            }
        } catch (CommandFailed e) {
            if (first) {
                LOG.log(
                        System.Logger.Level.ERROR,
                        "the cluster is not used yet: {0}",
                        e.sentence());
                web.entries().clusterWaiting(cluster.waiting());
                listener.listen(cluster.waiting());
            }
            Future<?> _ = later.schedule(this::loadLater, 1, TimeUnit.SECONDS);
        }
    }

    private void loadLater() {
        try {
            loadCluster(false);
            supervisor.clusterChanged(cluster.current() != null);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.ERROR, "the cluster cannot be read: {0}", e);
        }
    }

    /**
     * Stops all modules in order, because the machine may go down. If only safeadmin restarts, it
     * starts them again.
     */
    public void shutdown(Consumer<String> sink) {
        watchdogs.close();
        later.shutdownNow();
        supervisor.close();
        bootStarts.noteRunning();
        new Shutdown(supervisor).stopAll("root", sink);
    }

    private void clusterChanged(@Nullable Cluster applied) throws IOException {
        web.clusterChanged(applied);
        members.apply(applied);
        listener.apply(applied);
        peerEvents.clusterChanged(applied);
        if (applied != null) {
            publish();
        }
    }

    private void membersChanged() {
        pairs.membersChanged();
        missed.heard();
        peerEvents.membersChanged();
        web.entries().membersChanged();
        maintenance.wake();
    }

    /** Catches up with what the other nodes were given while this one was off. */
    private void beforeStart(String module) {
        missed.beforeStart(module);
        boolean _ = maintenance.reconcile();
    }

    /** Informs the other nodes and the heartbeat proxies when a mirror has a new peer. */
    private void pairsChanged() {
        if (!adopted) {
            return; // No proxy may start before the running processes are adopted.
        }
        publish();
        try {
            supervisor.clusterChanged(true);
            for (String module : modules.configured()) {
                if (pairs.obstacle(module) != null) {
                    waitForPair(module);
                }
            }
        } catch (IOException | CommandFailed e) {
            LOG.log(System.Logger.Level.ERROR, "modules with other nodes than before: {0}", e);
        }
    }

    /**
     * Restarts the wait of a module that has lost its peer. A node that was replaced while it was
     * off must not become primary just because it gets no heartbeats. A primary keeps running.
     */
    private void waitForPair(String module) throws IOException, CommandFailed {
        if (supervisor.runs(module) && states.of(module).state() == ModuleState.WAIT) {
            Request again =
                    ModuleCommandCodec.request(ModuleCommand.by("safeadmin", Command.stopstart));
            int _ = supervisor.calls().askWhenListening(module, again, _ -> {});
        }
    }

    private void publish() {
        moduleEvents.modulesChanged();
        try {
            if (cluster.current() != null) {
                pairs.update();
                members.publish(own());
                conditions.reloadAndPublish();
                maintenance.wake();
            }
        } catch (IOException | CommandFailed e) {
            LOG.log(System.Logger.Level.ERROR, "the module table is not published: {0}", e);
        }
    }

    private MemberTable own() throws IOException, CommandFailed {
        MemberTable.Confinfo confinfo = cluster.confinfo();
        if (confinfo == null) {
            throw new CommandFailed(Code.CONFLICT, "the cluster is not configured");
        }
        List<MemberTable.Module> table = new ArrayList<>();
        for (String name : modules.configured()) {
            ModuleConfig config = modules.readable(name);
            ModuleHome module = home.module(name);
            if (config != null) {
                table.add(
                        new MemberTable.Module(
                                name,
                                config.mode(),
                                modules.id(module),
                                Configuration.configuredAt(module),
                                ConfigSignature.of(module.active()).hex(),
                                SharedSettings.of(config, ModuleKey.ownId(module))));
            }
        }
        return new MemberTable(confinfo, table)
                .installed(modules.installed())
                .peers(pairs.peers())
                .configVersions(receiver.versions().numbers());
    }

    @Override
    public void close() {
        watchdogs.close();
        later.shutdownNow();
        notifications.close();
        web.close();
        supervisor.close();
        snmp.close();
        maintenance.close();
        problems.close();
        events.close();
        moduleEvents.close();
        peerEvents.close();
        topology.close();
        listener.close();
        members.close();
    }
}
