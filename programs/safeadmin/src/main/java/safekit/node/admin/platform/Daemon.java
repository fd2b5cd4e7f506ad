package safekit.node.admin.platform;

import static java.lang.System.Logger.Level.ERROR;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.api.Caller;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.monitoring.NodeStatus;
import safekit.core.base.ModuleState;
import safekit.core.config.compare.SharedSettings;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.message.CommandLogLine;
import safekit.core.diagnostics.status.MemberText;
import safekit.core.ha.farm.MemberTable;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.platform.event.EventBus;
import safekit.node.admin.platform.event.EventHandlers;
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
import safekit.node.admin.platform.store.Peers;
import safekit.node.admin.platform.store.SharedEntries;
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
import safekit.node.cluster.Cluster;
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

/** Connects the services of the platform, and takes the features through their life cycle. */
public final class Daemon implements ModuleStateProvider, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Daemon.class.getName());

    // The services that the list of features hands out.
    public final DaemonContext context;
    public final ProblemBoard board = new ProblemBoard();
    public final EventBus events = new EventBus();
    public final BootStarts bootStarts;
    public final Dispatcher dispatcher;
    public final LinkListener listener;
    public final LocalModules local;
    public final MirrorPairs pairs;
    public final Records records;
    public final SharedEntries store;

    private final List<Feature> features = new CopyOnWriteArrayList<>();
    private final Handlers handlers = new Handlers();
    private final Home home;
    private final Modules modules;
    private final Supervisor supervisor;
    private final ModuleStates states;
    private final ClusterCommands cluster;
    private final ClusterMembers members;
    private final ModuleEvents moduleEvents;
    private final PeerNodes peerEvents;
    private final VolumeWatch volumes;
    private final ScheduledExecutorService later = Threads.scheduler("boot");

    /** Whether the module processes that an earlier safeadmin left are known. */
    private volatile boolean adopted;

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
        records = parts.records();
        HeartbeatProxies proxies = parts.proxies();
        modules = new Modules(home);

        supervisor =
                new Supervisor(
                        modules, parts.launcher(), proxies, parts.cleaner(), features, this::node);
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
        var client = new NodeClient(home, cluster, this::answerHere);
        var jobs = new Jobs(events::publish);
        var nodes = new KnownNodes(modulesDirectory(), cluster, members, this::ownTable, features);
        var forwarder = new NodeForwarder(client, handlers, nodes);
        dispatcher = new Dispatcher(handlers, jobs, forwarder, records, board::refreshSoon);
        var endings = new Endings(records);
        var conditions =
                new ModuleConditions(
                        modules, publisher, members::publishConditions, endings, board);
        board.setListener(conditions::publish);
        publisher.setListeners(members::viewFor, conditions::moduleChanged);
        states = new ModuleStates(supervisor);

        bootStarts = new BootStarts(modules, supervisor, later, features);

        local = new LocalModules(modules, conditions, supervisor.calls());
        listener = new LinkListener(this::answerHere, dispatcher::restrictedEntry);
        volumes = new VolumeWatch(modules, supervisor, bootStarts, proxies);
        store = new SharedEntries(home, new Peers.Linked(cluster, members, client));

        var stops = new Stops(supervisor, states);
        context =
                new DaemonContext(
                        home,
                        modules,
                        cluster,
                        members,
                        supervisor,
                        states,
                        stops,
                        nodes,
                        client,
                        handlers);

        store.register(handlers);
        handlers.add(
                MonitoringOperations.STATUS_NODE,
                _ -> new NodeStatus(MemberText.print(local.asMember(""))));
        new EventHandlers(events, modules).register(handlers);
        new JobHandlers(jobs).register(handlers);
    }

    /** Call this before {@link #open}. */
    public <F extends Feature> F add(F feature) {
        feature.register(handlers);
        features.add(feature);
        return feature;
    }

    private Path modulesDirectory() {
        return home.safe().resolve("modules");
    }

    /**
     * Takes over the modules that already run, starts those that start with the machine, and begins
     * to answer commands.
     */
    public LocalServer open() throws IOException {
        handlers.requireComplete();
        Files.createDirectories(home.cluster());
        Housekeeping.restrictFiles(home, modules);
        for (Feature feature : features) {
            feature.recover();
        }
        loadCluster(true);
        var bootMark = new BootMark(home.var().resolve("safeadmin.boot"));
        boolean boot = bootMark.isNewBoot();
        supervisor.adopt(boot);
        adopted = true;
        features.forEach(Feature::modulesAdopted);

        peerEvents.start();
        moduleEvents.adoptionDone();
        publish();
        bootStarts.findPending(boot, bootMark.exists());
        for (Feature feature : features) {
            feature.beforeBootStarts(boot);
        }
        bootMark.set();
        bootStarts.begin();
        board.addSource("the data volumes", volumes);
        board.addSource("the command log", records::problems);
        store.start();
        features.forEach(Feature::start);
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
                LOG.log(ERROR, "the cluster is not used yet: {0}", e.sentence());
                store.clusterWaiting(cluster.waiting());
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
            LOG.log(ERROR, "the cluster cannot be read: {0}", e);
        }
    }

    /**
     * Stops all modules in order, because the machine may go down. If only safeadmin restarts, it
     * starts them again.
     */
    public void shutdown(Consumer<String> sink) {
        features.forEach(Feature::beforeShutdown);
        later.shutdownNow();
        supervisor.close();
        bootStarts.noteRunning();
        new Shutdown(supervisor).stopAll("root", sink);
    }

    private void clusterChanged(@Nullable Cluster applied) throws IOException {
        store.clusterChanged(applied);
        features.forEach(Feature::clusterChanged);
        members.apply(applied);
        listener.apply(applied);
        peerEvents.clusterChanged(applied);
        if (applied != null) {
            publish();
        }
    }

    private void membersChanged() {
        pairs.membersChanged();

        peerEvents.membersChanged();
        store.membersChanged();
        features.forEach(Feature::membersChanged);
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
            LOG.log(ERROR, "cannot update the modules whose peer has changed: {0}", e);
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

    /** Sends this node's table of modules to the other nodes. */
    public void publish() {
        moduleEvents.modulesChanged();
        try {
            if (cluster.current() != null) {
                pairs.update();
                members.publish(ownTable());
                local.conditions().reloadAndPublish();
                features.forEach(Feature::modulesChanged);
            }
        } catch (IOException | CommandFailed e) {
            LOG.log(ERROR, "the module table is not published: {0}", e);
        }
    }

    private MemberTable ownTable() throws IOException, CommandFailed {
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
                                Modules.configuredAt(module),
                                ConfigSignature.of(module.active()).hex(),
                                SharedSettings.of(config, ModuleKey.ownId(module))));
            }
        }
        var own = MemberTable.of(confinfo, table, pairs.peers(), modules.installed());
        for (Feature feature : features) {
            own = feature.extend(own);
        }
        return own;
    }

    @Override
    public void close() {
        later.shutdownNow();
        features.reversed().forEach(Feature::close);
        store.close();
        supervisor.close();
        board.close();
        events.close();
        moduleEvents.close();
        peerEvents.close();

        listener.close();
        members.close();
    }
}
