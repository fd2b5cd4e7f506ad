package safekit.node.admin.web;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.monitoring.Layout;
import safekit.api.web.WebSettings;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.module.ModuleConfig;
import safekit.core.ha.farm.MemberTable;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.table.KnownNodes;
import safekit.node.cluster.Cluster;
import safekit.node.web.PublicPages;

/** Describes the applied configuration. It asks neither a module process nor another node. */
record LayoutHandlers(Modules modules, KnownNodes knownNodes, Supplier<WebSettings> webSettings) {
    void register(Handlers handlers) {
        handlers.add(MonitoringOperations.LAYOUT, _ -> layout());
    }

    private Layout layout() throws IOException, CommandFailed {
        Cluster applied = knownNodes.cluster().current();
        ClusterConfig config = applied == null ? null : applied.config();
        List<MemberTable> tables = applied == null ? List.of() : knownNodes.tables();
        var described = new ArrayList<Layout.Module>();
        for (String name : this.modules.configured()) {
            // Status reports a configuration that cannot be read; it must not hide the others.
            ModuleConfig module = this.modules.readable(name);
            if (module != null) {
                List<String> members =
                        applied == null
                                ? List.of()
                                : knownNodes.of(this.modules.required(name), tables);
                described.add(Layout.Module.of(name, module, members, config));
            }
        }
        return new Layout(
                applied == null ? "" : applied.ownNode(),
                config == null ? List.of() : config.nodes(),
                config == null
                        ? List.of()
                        : config.lans().stream().map(Layout.Network::of).toList(),
                web(),
                described);
    }

    private Layout.@Nullable Web web() {
        WebSettings settings = webSettings.get();
        return switch (settings.transport()) {
            case NONE -> null;
            case HTTP -> new Layout.Web("http", PublicPages.PORT);
            case HTTPS -> new Layout.Web("https", settings.httpsPort());
        };
    }
}
