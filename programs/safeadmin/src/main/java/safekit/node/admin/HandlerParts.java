package safekit.node.admin;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.status.Verdict;
import safekit.node.admin.configure.Services;
import safekit.node.admin.event.EventBus;
import safekit.node.admin.handler.cluster.ClusterHandlers;
import safekit.node.admin.handler.cluster.InitHandlers;
import safekit.node.admin.handler.cluster.TopologyHandlers;
import safekit.node.admin.handler.control.AllNodesHandlers;
import safekit.node.admin.handler.control.CleanHandlers;
import safekit.node.admin.handler.control.DrainHandlers;
import safekit.node.admin.handler.control.ExpectedState;
import safekit.node.admin.handler.control.LoopHandlers;
import safekit.node.admin.handler.control.MaintenanceHandlers;
import safekit.node.admin.handler.control.PrimAcceptance;
import safekit.node.admin.handler.control.ResyncProgress;
import safekit.node.admin.handler.control.StartHandlers;
import safekit.node.admin.handler.control.StopHandlers;
import safekit.node.admin.handler.control.SwitchHandlers;
import safekit.node.admin.handler.control.Transitions;
import safekit.node.admin.handler.control.WaitHandlers;
import safekit.node.admin.handler.data.AddressHandlers;
import safekit.node.admin.handler.data.FarmHandlers;
import safekit.node.admin.handler.data.ImageHandlers;
import safekit.node.admin.handler.data.ModuleDataHandlers;
import safekit.node.admin.handler.data.QuarantineHandlers;
import safekit.node.admin.handler.draft.ClusterDraftHandlers;
import safekit.node.admin.handler.draft.FencingHandlers;
import safekit.node.admin.handler.draft.ModuleDraftHandlers;
import safekit.node.admin.handler.monitoring.AcknowledgeHandlers;
import safekit.node.admin.handler.monitoring.LayoutHandlers;
import safekit.node.admin.handler.monitoring.LogHandlers;
import safekit.node.admin.handler.monitoring.MetricsHandlers;
import safekit.node.admin.handler.monitoring.ProblemHistory;
import safekit.node.admin.handler.monitoring.ProcessHandlers;
import safekit.node.admin.handler.monitoring.SharedStates;
import safekit.node.admin.handler.monitoring.StateHandlers;
import safekit.node.admin.handler.monitoring.StatusHandlers;
import safekit.node.admin.handler.monitoring.UpgradeHandlers;
import safekit.node.admin.handler.monitoring.VersionHandlers;
import safekit.node.admin.handler.monitoring.WhatIfHandlers;
import safekit.node.admin.handler.replication.ComparisonHandlers;
import safekit.node.admin.handler.replication.ResyncHandlers;
import safekit.node.admin.health.CurrentMembers;
import safekit.node.admin.init.FirstModule;
import safekit.node.admin.init.LocalChecks;
import safekit.node.admin.install.Modules;
import safekit.node.admin.link.LinkListener;
import safekit.node.admin.link.NodeClient;
import safekit.node.admin.maintenance.DrainMark;
import safekit.node.admin.maintenance.MaintenanceKeeper;
import safekit.node.admin.notification.Notifications;
import safekit.node.admin.operation.Handlers;
import safekit.node.admin.proxy.Records;
import safekit.node.admin.supervision.BootStarts;
import safekit.node.admin.supervision.Endings;
import safekit.node.admin.supervision.MembershipPublisher;
import safekit.node.admin.supervision.ModuleStates;
import safekit.node.admin.supervision.Stops;
import safekit.node.admin.supervision.Supervisor;
import safekit.node.admin.support.SupportHandlers;
import safekit.node.admin.table.LocalModules;
import safekit.node.admin.topology.LocalClusterChange;
import safekit.node.admin.topology.Topology;
import safekit.node.cluster.ClusterCommands;
import safekit.node.cluster.ClusterMembers;
import safekit.node.home.Home;
import safekit.node.problem.ProblemBoard;

/** Creates and registers the handlers that need no parts of their own. */
record HandlerParts(
        Services services,
        Records records,
        ClusterMembers members,
        ModuleStates states,
        LocalModules local,
        BootStarts bootStarts,
        NodeClient query,
        ProblemHistory history) {

    void registerMonitoring(Handlers handlers, ProblemBoard problems, WebParts web) {
        Home home = services.home();
        Modules modules = services.modules();
        Supervisor supervisor = services.supervisor();
        problems.addSource("the command log", records::problems);
        status().register(handlers);
        problems.addSource("the status", this::dateProblems);
        new AcknowledgeHandlers(status(), problems).register(handlers);
        new LayoutHandlers(modules, services.cluster(), services.nodes(), web::settings)
                .register(handlers);
        new StateHandlers(
                        modules,
                        supervisor,
                        states,
                        new SharedStates(states::of),
                        records,
                        members::refused)
                .register(handlers);
        new LogHandlers(modules, supervisor, records).register(handlers);
        new WhatIfHandlers(modules, supervisor, states, records).register(handlers);
        new VersionHandlers(modules).register(handlers);
        new UpgradeHandlers(home, local, bootStarts::awaits).register(handlers);
        new ProcessHandlers(home).register(handlers);
        new SupportHandlers(home).register(handlers);
    }

    void registerMetrics(Handlers handlers, EventBus events, HealthParts health, DrainMark drain) {
        MembershipPublisher processes = services.supervisor().settings().sight();
        new MetricsHandlers(status(), processes, events, health.monitor(), drain)
                .register(handlers);
    }

    /**
     * The status from what safeadmin has already received, so that nothing that hangs delays it.
     */
    Verdict lastKnownStatus() throws IOException, CommandFailed {
        MembershipPublisher processes = services.supervisor().settings().sight();
        return status().lastKnown(local.asMember("", processes.conditions()));
    }

    /** Keeps the {@link ProblemHistory} current while nobody asks for the status. */
    private List<Problem> dateProblems() {
        try {
            if (history.isDue()) {
                Verdict _ = lastKnownStatus();
            }
        } catch (IOException | CommandFailed e) {
            // A configuration may just be changing. An error that lasts makes status itself fail.
            System.getLogger(HandlerParts.class.getName())
                    .log(System.Logger.Level.DEBUG, "the problems cannot be dated", e);
        }
        return List.of();
    }

    Notifications.StatusSource statusSource(WebParts web) {
        return new Notifications.StatusSource() {
            @Override
            public Verdict current() throws IOException, CommandFailed {
                return lastKnownStatus();
            }

            @Override
            public @Nullable String console() {
                return web.consoleUrl();
            }
        };
    }

    private StatusHandlers status() {
        return new StatusHandlers(
                services.home(),
                services.modules(),
                services.cluster(),
                services.nodes(),
                local,
                new CurrentMembers(query::ask),
                history);
    }

    void registerControl(Handlers handlers, MaintenanceKeeper maintenance, ProblemBoard problems) {
        Modules modules = services.modules();
        Supervisor supervisor = services.supervisor();
        Stops stops = services.stops();
        var resyncs = new ResyncProgress(supervisor, query);
        var transitions = new Transitions(supervisor, records, resyncs);
        new AllNodesHandlers(handlers, services.cluster(), query, states, resyncs).register();
        new StartHandlers(modules, supervisor, bootStarts, stops, transitions).register(handlers);
        new StopHandlers(modules, supervisor, bootStarts, stops, transitions).register(handlers);
        new WaitHandlers(modules, supervisor, bootStarts, states, new Endings(records), resyncs)
                .register(handlers);
        handlers.addPrecondition(
                new ExpectedState(modules, states, services.cluster(), members::others));
        handlers.addPrecondition(new PrimAcceptance(local, supervisor.settings(), members::others));
        new CleanHandlers(services.home(), modules, supervisor, bootStarts, stops, records)
                .register(handlers);
        new LoopHandlers(modules, supervisor).register(handlers);
        var switches = new SwitchHandlers(services.home(), modules, supervisor, records);
        switches.register(handlers);
        problems.addSource("the switches", switches::notices);
        new MaintenanceHandlers(modules, states, maintenance, members).register(handlers);
        new DrainHandlers(modules, states, maintenance, members, local).register(handlers);
    }

    void registerData(Handlers handlers, ProblemBoard problems) {
        Modules modules = services.modules();
        Supervisor supervisor = services.supervisor();
        new ResyncHandlers(modules, supervisor, records).register(handlers);
        new ComparisonHandlers(modules, supervisor.questions()).register(handlers);
        new ModuleDataHandlers(modules).register(handlers);
        new ImageHandlers(modules).register(handlers);
        new FarmHandlers(modules, supervisor).register(handlers);
        new AddressHandlers(modules, supervisor).register(handlers);
        var quarantines = new QuarantineHandlers(services.home(), modules, supervisor);
        quarantines.register(handlers);
        problems.addSource("the quarantines", quarantines::problems);
    }

    void registerCluster(
            Handlers handlers, Topology topology, LinkListener listener, FirstModule creation) {
        Home home = services.home();
        Modules modules = services.modules();
        ClusterCommands cluster = services.cluster();
        var change = new LocalClusterChange(home, cluster, modules, services.supervisor());
        new ClusterHandlers(home, cluster, change, services.supervisor(), services.nodes())
                .register(handlers);
        new ClusterDraftHandlers(services, query).register(handlers);
        new ModuleDraftHandlers(services, states, query).register(handlers);
        new FencingHandlers(services).register(handlers);
        new TopologyHandlers(topology, cluster, listener).register(handlers);
        new InitHandlers(creation, new LocalChecks(home, modules), modules).register(handlers);
    }
}
