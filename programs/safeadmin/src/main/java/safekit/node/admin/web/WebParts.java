package safekit.node.admin.web;

import org.jspecify.annotations.Nullable;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.event.EventBus;
import safekit.node.admin.platform.operation.Dispatcher;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.store.Peers;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.admin.web.account.AccountHandlers;
import safekit.node.admin.web.account.Accounts;
import safekit.node.admin.web.certificate.Certificates;
import safekit.node.admin.web.gateway.WebGateway;
import safekit.node.admin.web.service.WebPresence;
import safekit.node.admin.web.service.WebService;
import safekit.node.admin.web.service.WebServiceHandlers;
import safekit.node.admin.web.service.WebSettingsSource;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.home.Home;
import safekit.node.problem.ProblemBoard;
import safekit.node.web.WebRoute;

/** Connects the parts of safeadmin that serve the web service. */
public final class WebParts implements AutoCloseable {
    private final SharedEntries entries;
    private final Accounts accounts;
    private final Certificates certificates;
    private final WebPresence presence = new WebPresence();
    private final WebSettingsSource settings;
    private final WebService service;
    private final WebGateway gateway;

    /** Registers the handlers; nothing runs in the background before {@link #start}. */
    public WebParts(DaemonContext context, Dispatcher dispatcher, EventBus events) {
        Home home = context.home();
        ClusterCommands cluster = context.cluster();
        Handlers handlers = context.handlers();
        entries =
                new SharedEntries(
                        home, new Peers.Linked(cluster, context.members(), context.client()));
        accounts = new Accounts(home, entries);
        certificates = new Certificates(home, cluster, entries);
        settings = new WebSettingsSource(cluster, accounts, certificates);
        service = new WebService(home, settings, presence);
        var server = new WebGateway.Service(settings::current, presence::announce);
        gateway =
                new WebGateway(home, cluster, dispatcher, accounts, server, events::isInTransition);
        settings.addListener(gateway::settingsChanged);
        new WebServiceHandlers(service, accounts, entries, certificates).register(handlers);
        certificates.register(handlers);
        entries.register(handlers);
        new AccountHandlers(accounts, entries).register(handlers);
    }

    public void start(ProblemBoard board) {
        entries.start();
        accounts.start(board);
        certificates.start(board);
        gateway.open();
        service.start(board);
    }

    public SharedEntries entries() {
        return entries;
    }

    public WebSettingsSource settings() {
        return settings;
    }

    public WebRoute route() {
        return service.route();
    }

    /** Called when a cluster is applied, or with null when it is removed. */
    public void clusterChanged(@Nullable Cluster applied) {
        entries.clusterChanged(applied);
        certificates.refresh();
    }

    @Override
    public void close() {
        gateway.close();
        service.close();
        certificates.close();
        entries.close();
    }
}
