package safekit.node.admin.web;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.web.WebSettings.Transport;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.Repair;
import safekit.node.admin.platform.event.EventBus;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Dispatcher;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.admin.platform.table.KnownNodes;
import safekit.node.admin.web.account.AccountHandlers;
import safekit.node.admin.web.account.Accounts;
import safekit.node.admin.web.certificate.Certificates;
import safekit.node.admin.web.gateway.WebGateway;
import safekit.node.admin.web.service.WebPresence;
import safekit.node.admin.web.service.WebService;
import safekit.node.admin.web.service.WebServiceHandlers;
import safekit.node.admin.web.service.WebSettingsSource;
import safekit.node.problem.ProblemBoard;
import safekit.node.web.PublicPages;
import safekit.node.web.WebRoute;

/** safeadmin's part of the web service: accounts, certificates and the gateway. */
public final class WebFeature implements Feature {
    private final Modules modules;
    private final KnownNodes nodes;
    private final ProblemBoard board;
    private final SharedEntries store;
    private final Accounts accounts;
    private final Certificates certificates;
    private final WebSettingsSource settings;
    private final WebService service;
    private final WebGateway gateway;
    private final PublicPort port;

    public WebFeature(
            Modules modules,
            KnownNodes nodes,
            ProblemBoard board,
            SharedEntries store,
            Dispatcher dispatcher,
            EventBus events) {
        this.modules = modules;
        this.nodes = nodes;
        this.board = board;
        this.store = store;
        var home = modules.home();
        var cluster = nodes.cluster();
        var presence = new WebPresence();
        accounts = new Accounts(home, store);
        certificates = new Certificates(home, cluster, store);
        settings = new WebSettingsSource(cluster, accounts, certificates);
        service = new WebService(home, settings, presence);
        var server = new WebGateway.Service(settings::current, presence::announce);
        gateway =
                new WebGateway(home, cluster, dispatcher, accounts, server, events::isInTransition);
        settings.addListener(gateway::settingsChanged);
        port =
                new PublicPort(
                        modules, nodes, () -> settings.current().transport() == Transport.HTTP);
    }

    @Override
    public void register(Handlers handlers) {
        new WebServiceHandlers(service, accounts, store, certificates, nodes.cluster(), port::check)
                .register(handlers);
        new AccountHandlers(accounts, store).register(handlers);
        new LayoutHandlers(modules, nodes, settings::current).register(handlers);
        certificates.register(handlers);
    }

    @Override
    public void recover() throws IOException {
        port.keepAfterUpgrade();
    }

    @Override
    public void start() {
        accounts.start(board);
        certificates.start(board);
        gateway.open();
        service.start(board);
    }

    public @Nullable String consoleUrl() {
        return settings.consoleUrl();
    }

    /** Begins to decide on which addresses these pages are served. */
    public void control(PublicPages pages) {
        port.start(pages::setEverywhere);
        settings.addListener(port::refresh);
    }

    @Override
    public void modulesChanged() {
        port.refresh();
    }

    @Override
    public void membersChanged() {
        port.refresh();
    }

    @Override
    public List<Repair> repairs(Call call) throws IOException, CommandFailed {
        return port.repairs();
    }

    public WebRoute route() {
        return service.route();
    }

    @Override
    public void clusterChanged() {
        certificates.refresh();
    }

    @Override
    public void close() {
        port.close();
        gateway.close();
        service.close();
        certificates.close();
    }
}
