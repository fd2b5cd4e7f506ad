package safekit.node.admin.web;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import safekit.api.CommandFailed;
import safekit.core.config.module.ModuleConfig;
import safekit.core.web.PortDemand;
import safekit.linux.concurrent.PeriodicTask;
import safekit.linux.file.DurableFile;
import safekit.node.admin.platform.Repair;
import safekit.node.admin.platform.firewall.Firewall;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.table.KnownNodes;

/** Opens port 9010 to other machines while something needs it. Thread-safe. */
final class PublicPort implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(PublicPort.class.getName());

    private final Modules modules;
    private final KnownNodes nodes;
    private final BooleanSupplier plainHttp;
    private final Path keptOpen;
    private final PeriodicTask checks =
            new PeriodicTask("port 9010", Duration.ofSeconds(5), this::check);
    private Consumer<Boolean> listensEverywhere = _ -> {};

    PublicPort(Modules modules, KnownNodes nodes, BooleanSupplier plainHttp) {
        this.modules = modules;
        this.nodes = nodes;
        this.plainHttp = plainHttp;
        keptOpen = modules.home().var().resolve("webservice/port-9010-open");
    }

    /** Earlier releases always served the port, and nobody knows who asks it now and then. */
    void keepAfterUpgrade() throws IOException {
        Path decided = keptOpen.resolveSibling("port-9010-on-demand");
        if (Files.notExists(decided)) {
            if (!modules.configured().isEmpty()) {
                DurableFile.write(keptOpen, "");
            }
            DurableFile.write(decided, "");
        }
    }

    synchronized void start(Consumer<Boolean> listener) {
        listensEverywhere = listener;
        checks.start();
    }

    /** Does not block. */
    void refresh() {
        checks.wake();
    }

    /** Leaves the port as it is if the demand is unknown. */
    synchronized void check() {
        try {
            PortDemand demand =
                    demand().and(Files.exists(keptOpen) ? PortDemand.POSSIBLE : PortDemand.LOCAL);
            listensEverywhere.accept(demand != PortDemand.LOCAL || plainHttp.getAsBoolean());
            new Firewall(modules.home()).setProbePort(demand);
        } catch (IOException | CommandFailed e) {
            LOG.log(System.Logger.Level.WARNING, "port 9010 stays as it is: {0}", e);
        }
    }

    private PortDemand demand() throws IOException, CommandFailed {
        List<String> configured = List.copyOf(modules.configured());
        PortDemand demand = PortDemand.LOCAL;
        for (String name : configured) {
            ModuleConfig config = modules.readable(name);
            demand = demand.and(config == null ? PortDemand.NODES : PortDemand.of(config));
        }
        // Any other module may have a checker for one of this node, or be about to try a new one.
        boolean mayBeAsked =
                !configured.isEmpty()
                        && nodes.cluster().current() != null
                        && (configured.size() > 1
                                || nodes.tables().stream()
                                        .flatMap(table -> table.modules().stream())
                                        .anyMatch(each -> !configured.contains(each.name())));
        return mayBeAsked ? demand.and(PortDemand.NODES) : demand;
    }

    List<Repair> repairs() throws IOException, CommandFailed {
        if (Files.notExists(keptOpen) || demand().compareTo(PortDemand.POSSIBLE) >= 0) {
            return List.of();
        }
        return List.of(
                Repair.manual(
                        "Port 9010 stays open, because a load balancer or a monitor may probe it",
                        "if none does, run on each node: rm " + keptOpen));
    }

    @Override
    public void close() {
        checks.close();
    }
}
