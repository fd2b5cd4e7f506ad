package safekit.node.admin;

import safekit.api.catalog.ArbiterOperations;
import safekit.api.catalog.CompareOperations;
import safekit.node.admin.arbiter.Buckets;
import safekit.node.admin.arbiter.LockStore;
import safekit.node.admin.change.ChangeHandlers;
import safekit.node.admin.configure.Configurator;
import safekit.node.admin.configure.InstallLock;
import safekit.node.admin.configure.Installer;
import safekit.node.admin.context.DaemonContext;
import safekit.node.admin.coverage.StandbyFiles;
import safekit.node.admin.delivery.ArbiterChange;
import safekit.node.admin.delivery.DeliveryReceiver;
import safekit.node.admin.event.EventBus;
import safekit.node.admin.event.EventHandlers;
import safekit.node.admin.event.HistoryHandlers;
import safekit.node.admin.event.TimelineHandlers;
import safekit.node.admin.handler.cluster.ClusterHandlers;
import safekit.node.admin.handler.cluster.InitHandlers;
import safekit.node.admin.handler.cluster.TopologyHandlers;
import safekit.node.admin.handler.config.ConfigHandlers;
import safekit.node.admin.handler.config.DeliveryHandlers;
import safekit.node.admin.handler.config.FileHandlers;
import safekit.node.admin.handler.config.InstallHandlers;
import safekit.node.admin.handler.control.AllNodesHandlers;
import safekit.node.admin.handler.control.CleanHandlers;
import safekit.node.admin.handler.control.DrainHandlers;
import safekit.node.admin.handler.control.ExpectedState;
import safekit.node.admin.handler.control.LoopHandlers;
import safekit.node.admin.handler.control.MaintenanceHandlers;
import safekit.node.admin.handler.control.PrimAcceptance;
import safekit.node.admin.handler.control.RepairHandlers;
import safekit.node.admin.handler.control.StartHandlers;
import safekit.node.admin.handler.control.StopHandlers;
import safekit.node.admin.handler.control.SwitchHandlers;
import safekit.node.admin.handler.control.WaitHandlers;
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
import safekit.node.admin.handler.monitoring.ProcessHandlers;
import safekit.node.admin.handler.monitoring.ServiceHandlers;
import safekit.node.admin.handler.monitoring.SharedStates;
import safekit.node.admin.handler.monitoring.StateHandlers;
import safekit.node.admin.handler.monitoring.StatusHandlers;
import safekit.node.admin.handler.monitoring.UpgradeHandlers;
import safekit.node.admin.handler.monitoring.WhatIfHandlers;
import safekit.node.admin.handler.replication.ComparisonHandlers;
import safekit.node.admin.handler.replication.ResyncHandlers;
import safekit.node.admin.health.ApplicationPackages;
import safekit.node.admin.init.FirstModule;
import safekit.node.admin.install.Modules;
import safekit.node.admin.link.LinkListener;
import safekit.node.admin.maintenance.CommandRuns;
import safekit.node.admin.maintenance.MaintenanceKeeper;
import safekit.node.admin.operation.Handlers;
import safekit.node.admin.release.ReleaseAgent;
import safekit.node.admin.support.SupportHandlers;
import safekit.node.admin.topology.LocalClusterChange;
import safekit.node.admin.topology.Topology;

/**
 * Creates and registers the handlers that have nothing to start or to close. An operation's guards
 * and preconditions run in registration order, so that order decides which refusal a user sees.
 */
record HandlerSetup(DaemonContext context, Handlers handlers) {
    void monitoring(StatusHandlers status, EventBus events, WebParts web) {
        Modules modules = context.modules();
        context.board().addSource("the command log", context.records()::problems);
        status.register(handlers);
        new AcknowledgeHandlers(context, status).register(handlers);
        new LayoutHandlers(context, web.settings()::current).register(handlers);
        new StateHandlers(context, new SharedStates(context.states()::of)).register(handlers);
        new LogHandlers(context).register(handlers);
        new ServiceHandlers(context).register(handlers);
        new WhatIfHandlers(context).register(handlers);
        new UpgradeHandlers(context).register(handlers);
        new ProcessHandlers(context.home()).register(handlers);
        new SupportHandlers(context.home()).register(handlers);
        new EventHandlers(events, modules).register(handlers);
        new HistoryHandlers(modules).register(handlers);
        new TimelineHandlers(context).register(handlers);
    }

    void control(MaintenanceKeeper maintenance) {
        handlers.addPrecondition(new ExpectedState(context));
        handlers.addPrecondition(new PrimAcceptance(context));
        new AllNodesHandlers(context).register(handlers);
        new StartHandlers(context).register(handlers);
        new StopHandlers(context).register(handlers);
        new WaitHandlers(context).register(handlers);
        new CleanHandlers(context).register(handlers);
        new LoopHandlers(context).register(handlers);
        new SwitchHandlers(context).register(handlers);
        var runs =
                new CommandRuns(
                        context.modules(),
                        context.states(),
                        maintenance,
                        new ApplicationPackages());
        new MaintenanceHandlers(context, maintenance, runs).register(handlers);
        new RepairHandlers(context, maintenance).register(handlers);
        new DrainHandlers(context, maintenance).register(handlers);
    }

    void data() {
        new ResyncHandlers(context).register(handlers);
        new ComparisonHandlers(context).register(handlers);
        new FarmHandlers(context).register(handlers);
        new QuarantineHandlers(context).register(handlers);
        new ModuleDataHandlers(context.modules()).register(handlers);
        new ImageHandlers(context).register(handlers);
        new StandbyFiles(context).register(handlers);
        new LockStore(context.home().arbiter()).register(handlers, context.board());
    }

    void configuration(InstallLock lock, Configurator configurator, DeliveryReceiver receiver) {
        var installer = new Installer(context, lock, configurator);
        new InstallHandlers(context, installer, receiver).register(handlers);
        new ConfigHandlers(context.home(), configurator, installer, receiver).register(handlers);
        new FileHandlers(context, installer, receiver).register(handlers);
        new DeliveryHandlers(context, receiver).register(handlers);
        new ModuleDraftHandlers(context).register(handlers);
        new ChangeHandlers(context).register(handlers);
        new ReleaseAgent(context).register(handlers);
        new FencingHandlers(context).register(handlers);
        handlers.add(ArbiterOperations.PROTECTION, call -> configurator.protection(call.module()));
    }

    void cluster(Topology topology, LinkListener listener, Buckets buckets) {
        new ClusterHandlers(context, new LocalClusterChange(context)).register(handlers);
        new ClusterDraftHandlers(context).register(handlers);
        new TopologyHandlers(topology, context.cluster(), listener).register(handlers);
        buckets.register(handlers);
        var arbiter = new ArbiterChange(context, buckets);
        handlers.addAction(ArbiterOperations.ADD, arbiter::add);
        handlers.add(CompareOperations.ARBITER, arbiter::compare);
        handlers.addAction(ArbiterOperations.REMOVE, arbiter::remove);
        handlers.addAction(ArbiterOperations.PROBE, _ -> {});
        new InitHandlers(context, new FirstModule(context, topology, arbiter)).register(handlers);
    }
}
