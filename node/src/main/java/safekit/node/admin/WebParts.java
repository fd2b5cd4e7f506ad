package safekit.node.admin;

import org.jspecify.annotations.Nullable;
import safekit.node.admin.configure.Services;
import safekit.node.admin.link.NodeQuery;
import safekit.node.admin.operation.Handlers;
import safekit.node.admin.web.account.AccountHandlers;
import safekit.node.admin.web.account.Accounts;
import safekit.node.admin.web.account.Peers;
import safekit.node.admin.web.account.SharedEntries;
import safekit.node.admin.web.certificate.Certificates;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterMembers;
import safekit.node.local.Answer;
import safekit.node.problem.ProblemBoard;

/** Connects the parts of safeadmin that serve the web service. */
final class WebParts implements AutoCloseable {
    private final SharedEntries entries;
    private final Accounts accounts;
    private final Certificates certificates;

    /**
     * Registers the handlers; nothing runs in the background before {@link #start}.
     *
     * @param here runs a command on this node
     */
    WebParts(Services services, ClusterMembers members, Handlers handlers, Answer.Handler here) {
        var query = new NodeQuery(services.home(), services.cluster(), here);
        entries =
                new SharedEntries(
                        services.home(), new Peers.Linked(services.cluster(), members, query));
        accounts = new Accounts(services.home(), entries);
        certificates = new Certificates(services.home(), services.cluster(), entries);
        certificates.register(handlers);
        entries.register(handlers);
        new AccountHandlers(accounts, entries).register(handlers);
    }

    void start(ProblemBoard board) {
        entries.start();
        accounts.start(board);
        certificates.start(board);
    }

    /** Called when a cluster is applied, or with null when it is removed. */
    void clusterChanged(@Nullable Cluster applied) {
        entries.clusterChanged(applied);
        certificates.refresh();
    }

    /** Called when a node may have come online or gone offline. Does not block. */
    void membersChanged() {
        entries.membersChanged();
    }

    @Override
    public void close() {
        certificates.close();
        entries.close();
    }
}
