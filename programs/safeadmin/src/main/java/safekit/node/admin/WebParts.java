package safekit.node.admin;

import org.jspecify.annotations.Nullable;
import safekit.api.Caller;
import safekit.api.web.WebSettings;
import safekit.node.admin.configure.Services;
import safekit.node.admin.event.EventBus;
import safekit.node.admin.link.NodeClient;
import safekit.node.admin.operation.Dispatcher;
import safekit.node.admin.operation.Handlers;
import safekit.node.admin.web.account.AccountHandlers;
import safekit.node.admin.web.account.Accounts;
import safekit.node.admin.web.account.Peers;
import safekit.node.admin.web.account.SharedEntries;
import safekit.node.admin.web.certificate.Certificates;
import safekit.node.admin.web.gateway.WebGateway;
import safekit.node.admin.web.service.WebPresence;
import safekit.node.admin.web.service.WebService;
import safekit.node.admin.web.service.WebServiceHandlers;
import safekit.node.admin.web.service.WebSettingsSource;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterMembers;
import safekit.node.problem.ProblemBoard;
import safekit.node.web.WebRoute;

/** Connects the parts of safeadmin that serve the web service. */
final class WebParts implements AutoCloseable {
    private final SharedEntries entries;
    private final Accounts accounts;
    private final Certificates certificates;
    private final WebPresence presence = new WebPresence();
    private final WebSettingsSource settings;
    private final WebService service;
    private final WebGateway gateway;

    /** Registers the handlers; nothing runs in the background before {@link #start}. */
    WebParts(
            Services services,
            ClusterMembers members,
            Handlers handlers,
            Dispatcher dispatcher,
            EventBus events) {
        var query =
                new NodeClient(
                        services.home(), services.cluster(), dispatcher.entry(Caller.Origin.NODE));
        entries =
                new SharedEntries(
                        services.home(), new Peers.Linked(services.cluster(), members, query));
        accounts = new Accounts(services.home(), entries);
        certificates = new Certificates(services.home(), services.cluster(), entries);
        settings =
                new WebSettingsSource(services.home(), services.cluster(), accounts, certificates);
        service = new WebService(services.home(), settings, presence);
        gateway =
                new WebGateway(
                        services.home(),
                        services.cluster(),
                        dispatcher,
                        accounts,
                        new WebGateway.Service(settings::current, presence::announce),
                        events::isInTransition);
        settings.addListener(gateway::settingsChanged);
        new WebServiceHandlers(service, accounts, entries, certificates).register(handlers);
        certificates.register(handlers);
        entries.register(handlers);
        new AccountHandlers(accounts, entries).register(handlers);
    }

    void start(ProblemBoard board) {
        entries.start();
        accounts.start(board);
        certificates.start(board);
        gateway.open();
        service.start(board);
    }

    SharedEntries entries() {
        return entries;
    }

    WebSettings settings() {
        return settings.current();
    }

    @Nullable String consoleUrl() {
        return settings.consoleUrl();
    }

    WebRoute route() {
        return service.route();
    }

    /** Called when a cluster is applied, or with null when it is removed. */
    void clusterChanged(@Nullable Cluster applied) {
        entries.clusterChanged(applied);
        certificates.refresh();
    }

    /** Called at boot with the stored cluster if this machine has none of its addresses. */
    void clusterWaiting(@Nullable Cluster waiting) {
        entries.clusterWaiting(waiting);
    }

    /** Called when a node may have come online or gone offline. Does not block. */
    void membersChanged() {
        entries.membersChanged();
    }

    @Override
    public void close() {
        gateway.close();
        service.close();
        certificates.close();
        entries.close();
    }
}
