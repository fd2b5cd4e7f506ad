package safekit.node.admin;

import safekit.api.catalog.ArbiterOperations;
import safekit.api.catalog.CompareOperations;
import safekit.node.admin.arbiter.ArbiterChange;
import safekit.node.admin.arbiter.Buckets;
import safekit.node.admin.arbiter.LockStore;
import safekit.node.admin.cluster.ClusterDraftHandlers;
import safekit.node.admin.cluster.ClusterHandlers;
import safekit.node.admin.cluster.LocalClusterChange;
import safekit.node.admin.cluster.Topology;
import safekit.node.admin.cluster.TopologyHandlers;
import safekit.node.admin.config.ConfigHandlers;
import safekit.node.admin.config.DeliveryHandlers;
import safekit.node.admin.config.FencingHandlers;
import safekit.node.admin.config.FileHandlers;
import safekit.node.admin.config.InstallHandlers;
import safekit.node.admin.config.ModuleDraftHandlers;
import safekit.node.admin.config.change.ChangeHandlers;
import safekit.node.admin.config.delivery.DeliveryReceiver;
import safekit.node.admin.config.local.Configurator;
import safekit.node.admin.config.local.InstallLock;
import safekit.node.admin.config.local.Installer;
import safekit.node.admin.control.AllNodesHandlers;
import safekit.node.admin.control.CleanHandlers;
import safekit.node.admin.control.ExpectedState;
import safekit.node.admin.control.FarmHandlers;
import safekit.node.admin.control.LoopHandlers;
import safekit.node.admin.control.PrimAcceptance;
import safekit.node.admin.control.StartHandlers;
import safekit.node.admin.control.StopHandlers;
import safekit.node.admin.control.SwitchHandlers;
import safekit.node.admin.control.WaitHandlers;
import safekit.node.admin.coverage.StandbyFiles;
import safekit.node.admin.data.ComparisonHandlers;
import safekit.node.admin.data.ImageHandlers;
import safekit.node.admin.data.ModuleDataHandlers;
import safekit.node.admin.data.QuarantineHandlers;
import safekit.node.admin.data.ResyncHandlers;
import safekit.node.admin.health.ApplicationPackages;
import safekit.node.admin.init.FirstModule;
import safekit.node.admin.init.InitHandlers;
import safekit.node.admin.maintenance.CommandRuns;
import safekit.node.admin.maintenance.DrainHandlers;
import safekit.node.admin.maintenance.MaintenanceHandlers;
import safekit.node.admin.maintenance.MaintenanceKeeper;
import safekit.node.admin.maintenance.RepairHandlers;
import safekit.node.admin.monitoring.AcknowledgeHandlers;
import safekit.node.admin.monitoring.HistoryHandlers;
import safekit.node.admin.monitoring.LogHandlers;
import safekit.node.admin.monitoring.ProcessHandlers;
import safekit.node.admin.monitoring.ServiceHandlers;
import safekit.node.admin.monitoring.SharedStates;
import safekit.node.admin.monitoring.StateHandlers;
import safekit.node.admin.monitoring.StatusHandlers;
import safekit.node.admin.monitoring.TimelineHandlers;
import safekit.node.admin.monitoring.UpgradeHandlers;
import safekit.node.admin.monitoring.WhatIfHandlers;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.event.EventBus;
import safekit.node.admin.platform.event.EventHandlers;
import safekit.node.admin.platform.link.LinkListener;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.release.ReleaseAgent;
import safekit.node.admin.support.SupportHandlers;
import safekit.node.admin.web.LayoutHandlers;
import safekit.node.admin.web.WebParts;

/**
 * Creates and registers the handlers that have nothing to start or to close. An operation's guards
 * and preconditions run in registration order, so that order decides which refusal a user sees.
 */
public record HandlerSetup(DaemonContext context, Handlers handlers) {
    public void monitoring(StatusHandlers status, EventBus events, WebParts web) {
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

    public void control(MaintenanceKeeper maintenance) {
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

    public void data() {
        new ResyncHandlers(context).register(handlers);
        new ComparisonHandlers(context).register(handlers);
        new FarmHandlers(context).register(handlers);
        new QuarantineHandlers(context).register(handlers);
        new ModuleDataHandlers(context.modules()).register(handlers);
        new ImageHandlers(context).register(handlers);
        new StandbyFiles(context).register(handlers);
        new LockStore(context.home().arbiter()).register(handlers, context.board());
    }

    public void configuration(
            InstallLock lock, Configurator configurator, DeliveryReceiver receiver) {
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

    public void cluster(Topology topology, LinkListener listener, Buckets buckets) {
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
