package safekit.node.admin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.api.Caller;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.core.base.ModuleState;
import safekit.core.config.compare.SharedSettings;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.message.CommandLogLine;
import safekit.core.ha.farm.MemberTable;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.node.admin.arbiter.Buckets;
import safekit.node.admin.arbiter.LockStore;
import safekit.node.admin.backup.BackupHandlers;
import safekit.node.admin.configure.Services;
import safekit.node.admin.drill.DrillHandlers;
import safekit.node.admin.handler.JobHandlers;
import safekit.node.admin.handler.monitoring.ProblemHistory;
import safekit.node.admin.health.ModuleProbe;
import safekit.node.admin.init.FirstModule;
import safekit.node.admin.install.ConfigSignature;
import safekit.node.admin.install.Configuration;
import safekit.node.admin.install.Modules;
import safekit.node.admin.job.Jobs;
import safekit.node.admin.link.LinkListener;
import safekit.node.admin.link.NodeForwarder;
import safekit.node.admin.link.NodeClient;
import safekit.node.admin.maintenance.MaintenanceKeeper;
import safekit.node.admin.notification.Notifications;
import safekit.node.admin.operation.Dispatcher;
import safekit.node.admin.operation.Handlers;
import safekit.node.admin.proxy.Cleaner;
import safekit.node.admin.proxy.HeartbeatProxies;
import safekit.node.admin.proxy.Records;
import safekit.node.admin.snmp.SnmpExport;
import safekit.node.admin.supervision.BootMark;
import safekit.node.admin.supervision.BootStarts;
import safekit.node.admin.supervision.Endings;
import safekit.node.admin.supervision.Launcher;
import safekit.node.admin.supervision.MembershipPublisher;
import safekit.node.admin.supervision.ModuleStates;
import safekit.node.admin.supervision.Shutdown;
import safekit.node.admin.supervision.Stops;
import safekit.node.admin.supervision.Supervisor;
import safekit.node.admin.supervision.VolumeWatch;
import safekit.node.admin.table.KnownNodes;
import safekit.node.admin.table.LocalModules;
import safekit.node.admin.table.MirrorPairs;
import safekit.node.admin.table.ModuleConditions;
import safekit.node.admin.topology.Topology;
import safekit.node.admin.watchdog.Watchdogs;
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
import safekit.node.web.ModuleSight;
import safekit.node.web.WebRoute;

/** Connects all parts of safeadmin, for one installation. */
final class Daemon implements AutoCloseable {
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

    private final ConfigParts configParts;
    private final Handlers handlers = new Handlers();
    private final Jobs jobs;
    private final Dispatcher dispatcher;

    /** Runs a request from another node, or a step of a cluster-wide operation, on this node. */
    private final Answer.Handler here;

    private final LinkListener listener;
    private final Topology topology;
    private final ModuleSight sight;
    private final ModuleConditions conditions;
    private final ProblemBoard problems = new ProblemBoard();
    private final MaintenanceKeeper maintenance;
    private final HealthParts health;
    private final EventParts events;
    private final WebParts web;
    private final SnmpExport snmp;
    private final HandlerParts shared;
    private final Notifications notifications;
    private final BootMark bootMark;
    private final BootStarts bootStarts;
    private final VolumeWatch volumes;
    private final Watchdogs watchdogs;
    private final DrillHandlers drills;
    private final Buckets buckets;
    private final BackupHandlers backups;
    private final ScheduledExecutorService later =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("boot").daemon().factory());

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

    /** What the members of the cluster need from the rest of this node. */
    private record Here(Records records, MembershipPublisher sight, Runnable heard, String modules)
            implements ClusterMembers.Surroundings {
        @Override
        public void changed(CommandLogLine line) {
            records.clusterEvent(line);
        }

        @Override
        public void seen() {
            sight.changed();
            heard.run();
        }

        @Override
        public Set<String> behind(String cluster) {
            return sight.behind(cluster);
        }
    }

    /** Starts nothing before {@link #open}. */
    public Daemon(Home home, Parts parts) {
        this.home = home;
        this.modules = new Modules(home);
        this.supervisor =
                new Supervisor(
                        home,
                        modules,
                        parts.launcher(),
                        parts.proxies(),
                        parts.cleaner(),
                        this::nodeName);
        Path numbers = home.var().resolve("safeadmin.incarnation");
        this.members =
                new ClusterMembers(
                        () -> Incarnations.next(numbers),
                        new Here(
                                parts.records(),
                                supervisor.settings().sight(),
                                this::heardOfNodes,
                                home.safe().resolve("modules").toString()));
        this.events = EventParts.of(home, supervisor.settings().sight(), members);
        this.jobs = new Jobs(events.bus()::publish);
        this.cluster = new ClusterCommands(new ClusterFiles(home.cluster()), this::clusterChanged);
        this.pairs = new MirrorPairs(home, modules, cluster, members, this::pairsChanged);
        this.maintenance = new MaintenanceKeeper(home, modules, supervisor, members, problems);
        this.bootMark = new BootMark(home.var().resolve("safeadmin.boot"));
        this.dispatcher =
                new Dispatcher(
                        handlers,
                        jobs,
                        new NodeForwarder(home, cluster, this::answerHere),
                        parts.records(),
                        problems::refreshSoon);
        this.here = dispatcher.entry(Caller.Origin.NODE);
        Endings endings = new Endings(parts.records());
        this.conditions =
                new ModuleConditions(
                        home,
                        modules,
                        supervisor.settings().sight(),
                        members::tellConditions,
                        endings,
                        problems);
        problems.setListener(conditions::tell);
        supervisor.settings().sight().of(members::sight, conditions::moduleChanged);
        this.states = new ModuleStates(supervisor);
        Stops stops = new Stops(supervisor, states);
        var nodes = new KnownNodes(home, cluster, members, this::own);
        this.sight = new PublicSight(cluster, modules, states);
        var services =
                new Services(
                        home,
                        modules,
                        cluster,
                        supervisor,
                        stops,
                        pairs,
                        nodes,
                        this::idsElsewhere,
                        this::publish);
        this.web = new WebParts(services, members, handlers, dispatcher, events.bus());
        this.buckets = new Buckets(home, web.entries());
        this.configParts = new ConfigParts(services, members, handlers, here, buckets);
        this.backups = new BackupHandlers(services, web.entries(), handlers, here);
        this.bootStarts = new BootStarts(modules, supervisor, later, this::beforeStart);
        this.listener = new LinkListener(here);
        this.topology = new Topology(home, cluster, members, here);
        this.volumes = new VolumeWatch(home, modules, supervisor, bootStarts, parts.proxies());
        var probe = new ModuleProbe(supervisor.questions(), conditions, supervisor.settings());
        this.health = new HealthParts(home, cluster, members, probe, handlers, here);

        this.snmp = new SnmpExport(home, events.bus(), supervisor.settings().sight(), dispatcher);
        this.notifications = new Notifications(home, cluster, web.entries());
        this.watchdogs = new Watchdogs(home, modules, supervisor::wanted, problems);
        this.drills = drills(parts.records());
        this.shared = register(services, parts.records());
    }

    private DrillHandlers drills(Records records) {
        var query = new NodeClient(home, cluster, here);
        return new DrillHandlers(
                new DrillHandlers.Parts(
                        home,
                        modules,
                        cluster,
                        supervisor,
                        bootStarts,
                        records,
                        query,
                        handlers,
                        problems));
    }

    private HandlerParts register(Services services, Records records) {
        var query = new NodeClient(home, cluster, here);
        var local = new LocalModules(modules, conditions, supervisor.questions());
        var shared =
                new HandlerParts(
                        services,
                        records,
                        members,
                        states,
                        local,
                        bootStarts,
                        query,
                        new ProblemHistory());
        shared.registerMonitoring(handlers, problems, web);
        shared.registerControl(handlers, maintenance, problems);
        shared.registerData(handlers, problems);
        shared.registerMetrics(handlers, events.bus(), health, maintenance.drain());
        shared.registerCluster(
                handlers,
                topology,
                listener,
                new FirstModule(
                        home,
                        cluster,
                        topology,
                        here,
                        configParts.delivery(),
                        configParts.arbiter()));
        events.register(handlers, modules, cluster, services.nodes(), query);
        notifications.register(handlers, query, shared.statusSource(web));
        new LockStore(home.arbiter()).register(handlers, problems);
        new JobHandlers(jobs).register(handlers);
        handlers.requireComplete();
        return shared;
    }

    /**
     * Takes over the modules that already run, starts those that start with the machine, and begins
     * to answer commands.
     */
    public LocalServer open() throws IOException {
        Files.createDirectories(home.cluster());
        FileModes.restrict(home, modules);
        configParts.recover();
        drills.load();
        boolean _ = maintenance.reconcile();
        loadCluster(true);
        boolean boot = bootMark.isNewBoot();
        supervisor.adopt(boot);
        adopted = true;
        watchdogs.start();
        events.start();
        publish();
        bootStarts.note(boot, bootMark.exists());
        maintenance.start(bootStarts, boot);
        bootMark.set();
        bootStarts.begin();
        problems.addSource("the data volumes", volumes);
        problems.addSource(
                "the host names", () -> ClusterChecks.unresolvedNames(cluster.current()));
        topology.recover();
        health.start(problems);
        drills.start();
        snmp.start(shared::lastKnownStatus);
        web.start(problems);
        notifications.start(problems);
        buckets.start(problems);
        backups.start(problems);
        return LocalServer.open(home.controlSocket(), dispatcher.entry(Caller.Origin.LOCAL));
    }

    private int answerHere(Request request, Answer answer) throws IOException {
        return here.answer(request, answer);
    }

    /** Returns when the decision about modules that is being made now is done. */
    void awaitDecision() {
        List<String> _ = supervisor.running();
    }

    /** What the public pages may show of this node. */
    ModuleSight sight() {
        return sight;
    }

    WebRoute webRoute() {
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
                web.clusterWaiting(cluster.waiting());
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

    /** The name of this node; empty when no cluster is configured. */
    private String nodeName() {
        Cluster applied = cluster.current();
        return applied == null ? "" : applied.ownNode();
    }

    private void clusterChanged(@Nullable Cluster applied) throws IOException {
        web.clusterChanged(applied);
        members.apply(applied);
        listener.apply(applied);
        events.peers().clusterChanged(applied);
        if (applied != null) {
            publish();
        }
    }

    private Map<String, Integer> idsElsewhere() {
        Map<String, Integer> ids = new TreeMap<>();
        for (MemberTable table : members.others()) {
            ids.putAll(table.installed());
            table.modules().forEach(module -> ids.put(module.name(), module.id()));
        }
        return ids;
    }

    private void heardOfNodes() {
        pairs.heard();
        configParts.missed().heard();
        events.peers().membersChanged();
        web.membersChanged();
        maintenance.wake();
    }

    /** Catches up with what the other nodes were given while this one was off. */
    private void beforeStart(String module) {
        configParts.missed().beforeStart(module);
        boolean _ = maintenance.reconcile();
    }

    /**
     * Tells the other nodes when a mirror has another second node than before, and whoever stands
     * in for the module.
     */
    private void pairsChanged() {
        if (!adopted) {
            return; // Nobody stands in yet: first it must be known which processes run.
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
     * Makes a module wait again that has no second node any more. That happens to a node that was
     * replaced while it was off: it must not begin to serve just because it hears nobody. A module
     * that serves already goes on.
     */
    private void waitForPair(String module) throws IOException, CommandFailed {
        if (supervisor.runs(module) && states.of(module).state() == ModuleState.WAIT) {
            Request again =
                    ModuleCommandCodec.request(ModuleCommand.by("safeadmin", Command.stopstart));
            int _ = supervisor.questions().askPatiently(module, again, _ -> {});
        }
    }

    private void publish() {
        events.modules().modulesChanged();
        try {
            if (cluster.current() != null) {
                pairs.update();
                members.publish(own());
                conditions.tellAnew();
                maintenance.wake();
            }
        } catch (IOException | CommandFailed e) {
            LOG.log(System.Logger.Level.ERROR, "the module table is not published: {0}", e);
        }
    }

    private MemberTable own() throws IOException, CommandFailed {
        MemberTable.Confinfo confinfo = cluster.confinfo();
        if (confinfo == null) {
            throw new CommandFailed(Problem.Code.CONFLICT, "the cluster is not configured");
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
                .editions(configParts.versions().numbers());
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
        topology.close();
        listener.close();
        members.close();
    }
}
