package safekit.node.admin.config;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import safekit.api.CommandFailed;
import safekit.api.catalog.ArbiterOperations;
import safekit.core.config.compare.SharedSettings;
import safekit.core.config.module.ModuleConfig;
import safekit.core.ha.farm.MemberTable;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.node.admin.config.change.ChangeHandlers;
import safekit.node.admin.config.delivery.DeliveryReceiver;
import safekit.node.admin.config.delivery.MissedConfigurations;
import safekit.node.admin.config.local.Configurator;
import safekit.node.admin.config.local.InstallLock;
import safekit.node.admin.config.local.Installer;
import safekit.node.admin.config.local.UnfencedStorage;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.Repair;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.supervision.StartObstacle;
import safekit.node.admin.platform.table.MirrorPairs;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;

/** Installs modules and applies their configurations. */
public final class ConfigFeature implements Feature {
    private final DaemonContext context;
    private final ProblemBoard board;
    private final Configurator configurator;
    private final Installer installer;
    private final DeliveryReceiver receiver;
    private final MissedConfigurations missed;
    private final ChangeHandlers changes;

    public ConfigFeature(
            DaemonContext context, ProblemBoard board, MirrorPairs pairs, Runnable publish) {
        this.context = context;
        this.board = board;
        var lock = new InstallLock();
        configurator = new Configurator(context, pairs, publish, lock);
        installer = new Installer(context, lock, configurator);
        receiver = new DeliveryReceiver(context, publish, configurator);
        missed = new MissedConfigurations(context.client(), context.members(), receiver);
        changes = new ChangeHandlers(context, board);
    }

    public ChangeHandlers changes() {
        return changes;
    }

    @Override
    public void register(Handlers handlers) {
        new InstallHandlers(context, installer, receiver).register(handlers);
        new FileHandlers(context, installer, receiver).register(handlers);
        new ModuleDraftHandlers(context).register(handlers);
        new FencingHandlers(context).register(handlers);
        changes.register(handlers);
        new DeliveryHandlers(context, receiver).register(handlers);
        new ConfigHandlers(context.home(), configurator, installer, receiver).register(handlers);
        handlers.add(ArbiterOperations.PROTECTION, call -> configurator.protection(call.module()));
    }

    @Override
    public void recover() throws IOException {
        configurator.recover();
        receiver.recover();
    }

    @Override
    public void start() {
        board.addSource("for shared storage", new UnfencedStorage(context.modules())::problems);
    }

    @Override
    public MemberTable extend(MemberTable table) throws IOException {
        return table.withConfigVersions(receiver.versions().numbers());
    }

    @Override
    public List<Repair> repairs(Call call) throws IOException, CommandFailed {
        return changes.repairs(call);
    }

    @Override
    public void membersChanged() {
        missed.membersChanged();
    }

    @Override
    public List<StartObstacle> startObstacles(ModuleHome module, ModuleCommand command)
            throws IOException {
        ModuleConfig config = context.modules().readable(module.name());
        Map<String, String> own = config == null ? Map.of() : SharedSettings.of(config, null);
        for (MemberTable table : context.members().others()) {
            for (MemberTable.Module each : table.modules()) {
                if (each.name().equals(module.name())
                        && SharedSettings.areReordered(own, each.shared())) {
                    return List.of(
                            new StartObstacle(
                                    StartObstacle.Kind.OTHER_ORDER,
                                    "%s lists the replicated directories in another order. On the node with the current data, run: safekit module apply -m %s"
                                            .formatted(table.confinfo().node(), module.name())));
                }
            }
        }
        return List.of();
    }

    @Override
    public void beforeModuleStart(String module) {
        missed.beforeStart(module);
    }
}
