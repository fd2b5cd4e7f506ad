package safekit.node.admin.config;

import static safekit.api.catalog.ModuleOperations.ARCHIVE;
import static safekit.api.catalog.ModuleOperations.TEMPLATE;
import static safekit.api.catalog.ModuleOperations.UPLOAD;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.catalog.ModuleOperations;
import safekit.api.config.InstalledModule;
import safekit.api.config.ModuleIdList;
import safekit.api.config.ModuleNames;
import safekit.api.config.Ports;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.network.Farm;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.network.ModulePorts;
import safekit.node.admin.config.archive.Installation;
import safekit.node.admin.config.delivery.DeliveryReceiver;
import safekit.node.admin.config.local.Configuration;
import safekit.node.admin.config.local.Installer;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.cluster.Cluster;
import safekit.node.home.ModuleHome;

/** Installs, lists and removes modules, and manages their keys. */
record InstallHandlers(DaemonContext context, Installer installer, DeliveryReceiver deliveries) {
    private static final int DEFAULT_CLUSTER_PORT = 4800;
    private static final int WEB_CONSOLE_PORT = 9010;

    void register(Handlers handlers) {
        handlers.add(ModuleOperations.INSTALL, this::install);
        handlers.addAction(ModuleOperations.UNINSTALL, this::uninstall);
        handlers.addAction(
                ModuleOperations.GENKEY, call -> installer.generateKey(call.module(), call));
        handlers.addAction(
                ModuleOperations.DELKEY, call -> installer.deleteKey(call.module(), call));
        handlers.add(
                ModuleOperations.LIST,
                _ -> new ModuleNames(List.copyOf(context.modules().installed().keySet())));
        handlers.add(ModuleOperations.LISTID, _ -> ids());
        handlers.add(ModuleOperations.GETPORTS, this::ports);
    }

    private InstalledModule install(Call call) throws IOException, CommandFailed {
        Integer id = call.find(ModuleOperations.NEW_ID);
        if (id != null && id == 0) {
            throw CommandFailed.invalid("a module id is at least 1");
        }
        if (Stream.of(ARCHIVE, TEMPLATE, UPLOAD).filter(call::has).count() > 1) {
            throw CommandFailed.invalid(
                    "module install takes only one of file, template and content");
        }
        if (call.text(TEMPLATE).startsWith("/")) {
            throw CommandFailed.invalid("a template has a name, not an absolute path")
                    .advise("%s lists the names", "safekit module templates");
        }
        deliveries.beforeLocalChange(call.module());
        int wantedId = id == null ? 0 : id;
        boolean reinstall = call.has(ModuleOperations.REINSTALL);
        if (call.has(UPLOAD)) {
            return installer.installUpload(
                    call.module(), call.get(UPLOAD), wantedId, reinstall, call);
        }
        String file = call.find(call.has(TEMPLATE) ? TEMPLATE : ARCHIVE);
        return installer.install(call.module(), file, wantedId, reinstall, call);
    }

    private void uninstall(Call call) throws IOException, CommandFailed {
        deliveries.beforeLocalChange(call.module());
        installer.uninstall(call.module(), call.has(ModuleOperations.DISCARD), call);
        deliveries.afterLocalChange(call.module());
    }

    private ModuleIdList ids() throws IOException {
        return new ModuleIdList(
                context.modules().installed().entrySet().stream()
                        .map(each -> new ModuleIdList.Entry(each.getKey(), each.getValue()))
                        .toList());
    }

    private Ports ports(Call call) throws IOException, CommandFailed {
        String name = call.find(Common.OPTIONAL_MODULE);
        int id = call.has(ModuleOperations.ID) ? call.get(ModuleOperations.ID) : 0;
        if (name == null) {
            for (Map.Entry<String, Integer> entry : context.modules().installed().entrySet()) {
                name = entry.getValue() == id ? entry.getKey() : name;
            }
        } else {
            call.warnIgnored("with -m", ModuleOperations.ID);
        }
        ModuleConfig config = null;
        if (name != null) {
            ModuleHome module = context.modules().required(name);
            id = context.modules().id(module);
            config = context.modules().active(name);
            if (config == null) {
                config = Configuration.readable(module, call.environment());
            }
        }
        if (id < 1 || id > Installation.LARGEST_ID) {
            throw CommandFailed.invalid("a module id is between 1 and " + Installation.LARGEST_ID);
        }
        Cluster applied = context.cluster().current();
        return portList(
                applied == null ? DEFAULT_CLUSTER_PORT : applied.config().port(), id, config);
    }

    /** A module's ports. Without a configuration, those of a mirror with replication. */
    private static Ports portList(int clusterPort, int moduleId, @Nullable ModuleConfig config) {
        List<Ports.Port> ports = new ArrayList<>();
        ports.add(new Ports.Port("safeadmin", "port", "UDP", clusterPort));
        ports.add(new Ports.Port("webconsole", "port", "TCP", WEB_CONSOLE_PORT));
        Heart heart = config == null ? null : config.heart();
        Farm farm = config == null ? null : config.farm();
        if (heart != null || config == null) {
            int port = heart == null ? ModulePorts.heartbeat(moduleId) : heart.port(moduleId);
            ports.add(new Ports.Port("heart", "port", "UDP", port));
        }
        if (farm != null) {
            ports.add(new Ports.Port("farm", "port", "UDP", farm.port(moduleId)));
        }
        if (heart != null || config == null) {
            int port = ModulePorts.replication(moduleId);
            ports.add(new Ports.Port("rfs", "safenfs_port", "TCP", port));
        }
        return new Ports(ports);
    }
}
