package safekit.node.admin.web.gateway;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import safekit.api.Caller;
import safekit.api.CommandFailed;
import safekit.api.Role;
import safekit.api.web.Envelope;
import safekit.api.web.WebSettings;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.node.admin.NotedRecords;
import safekit.node.admin.platform.job.Jobs;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.admin.platform.operation.Dispatcher;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.operation.JobHandlers;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.platform.store.Peers;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.admin.web.account.AccountHandlers;
import safekit.node.admin.web.account.Accounts;
import safekit.node.cluster.ClusterCommands;
import safekit.node.cluster.ClusterFiles;
import safekit.node.home.Home;

/** The gateway with its socket, real accounts and the dispatcher; tests add the handlers. */
final class TestGateway implements AutoCloseable, Peers {
    static final String PASSWORD = "correct horse";

    final Home home;
    final Handlers handlers = new Handlers();
    final NotedRecords records = new NotedRecords();
    final Accounts accounts;
    final WebGateway gateway;
    final WebClient stranger;
    final BlockingQueue<String> presence = new LinkedBlockingQueue<>();
    volatile String logLevel = "info";
    private final Dispatcher dispatcher;

    TestGateway(Path directory) throws IOException {
        home = new Home(directory.resolve("safe"), directory.resolve("var"));
        Files.createDirectories(home.var());
        var entries = new SharedEntries(home, this);
        accounts = new Accounts(home, entries);
        new AccountHandlers(accounts, entries).register(handlers);
        var jobs = new Jobs(_ -> {});
        new JobHandlers(jobs).register(handlers);
        dispatcher = new Dispatcher(handlers, jobs, (_, _) -> 1, records, () -> {});
        var service =
                new WebGateway.Service(
                        this::settings,
                        (port, _, _) -> {
                            presence.add("listens on " + port);
                            return () -> presence.add("gone");
                        });
        var cluster = new ClusterCommands(new ClusterFiles(home.cluster()), _ -> {});
        gateway = new WebGateway(home, cluster, dispatcher, accounts, service, () -> false);
        gateway.open();
        stranger = new WebClient(home);
    }

    private WebSettings settings() {
        return new WebSettings(
                "host1",
                WebSettings.Transport.HTTPS,
                9453,
                WebSettings.Login.PASSWORD,
                List.of(),
                null,
                false,
                false,
                logLevel,
                null);
    }

    /** Runs a command as root on this node. */
    String run(String... words) throws IOException, CommandFailed {
        return NodeSession.here(dispatcher.entry(Caller.Origin.LOCAL), "root")
                .call(Request.of("root", words));
    }

    WebClient user(String name, Role role) throws IOException, CommandFailed {
        accounts.setPassword(name, PASSWORD, role);
        return stranger.login(name, PASSWORD);
    }

    WebClient key(String name, Role role) throws IOException, CommandFailed {
        String json = run("apikey create", "name=" + name, "role=" + role.title(), "output=json");
        return stranger.with(Envelope.API_KEY, String.valueOf(Json.readObject(json).get("token")));
    }

    @Override
    public Members members() {
        return new Members(List.of(), "");
    }

    @Override
    public List<String> online() {
        return List.of();
    }

    @Override
    public String exchange(String node, String state) throws IOException {
        throw new IOException("there is no other node");
    }

    @Override
    public void close() {
        gateway.close();
    }
}
