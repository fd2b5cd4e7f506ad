package safekit.node.admin.web.account;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import safekit.api.Arguments;
import safekit.api.Caller;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.api.Progress;
import safekit.api.Result;
import safekit.api.Role;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.store.Peers;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.home.Home;
import safekit.node.local.Reporter;

/** The accounts of several nodes, which call each other directly instead of over the network. */
final class TestCluster implements AutoCloseable {

    private final Path directory;
    private final Map<String, Node> nodes = new ConcurrentHashMap<>();
    private volatile List<String> members = List.of();

    TestCluster(Path directory) {
        this.directory = directory;
    }

    /** Creates a node, or restarts it on its files. */
    Node node(String name) {
        var node = new Node(name);
        nodes.put(name, node);
        return node;
    }

    /** Applies a cluster.xml with these nodes. */
    void configure(String... names) {
        members = List.of(names);
    }

    @Override
    public void close() {
        nodes.values().forEach(node -> node.entries.close());
    }

    final class Node implements Peers, Reporter {
        final String name;
        final Home home;
        final SharedEntries entries;
        final Accounts accounts;
        final List<String> warnings = new CopyOnWriteArrayList<>();
        volatile boolean off;

        private final Handlers handlers = new Handlers();

        private Node(String name) {
            this.name = name;
            home = new Home(directory.resolve(name), directory.resolve(name + "/var"));
            entries = new SharedEntries(home, this);
            accounts = new Accounts(home, entries);
            new AccountHandlers(accounts, entries).register(handlers);
        }

        <R extends Result> R run(Arguments<R> arguments) throws IOException, CommandFailed {
            var caller = new Caller("root", Role.ADMIN, Caller.Origin.LOCAL);
            return handlers.invoke(arguments, new Call(arguments, caller, "/", Map.of(), this));
        }

        void distribute() throws IOException {
            entries.distribute(this);
        }

        Path file(String file) {
            return home.safe().resolve("web/conf").resolve(file);
        }

        void write(String file, String text) throws IOException {
            Files.createDirectories(file(""));
            Files.writeString(file(file), text);
        }

        String read(String file) throws IOException {
            return Files.readString(file(file));
        }

        @Override
        public Members members() {
            return members.contains(name) ? new Members(members, name) : Members.NONE;
        }

        @Override
        public List<String> online() {
            return members().others().stream()
                    .filter(other -> !off && !nodes.getOrDefault(other, this).off)
                    .toList();
        }

        @Override
        public String exchange(String node, String state) throws IOException, CommandFailed {
            Node other = nodes.getOrDefault(node, this);
            if (off || other.off) {
                throw new CommandFailed(Problem.Code.UNREACHABLE, node + " does not answer");
            }
            return other.entries.receive(state, null);
        }

        @Override
        public void warn(String text) {
            warnings.add(text);
        }

        @Override
        public void step(String text) {}

        @Override
        public void scriptOutput(byte[] bytes) {}

        @Override
        public void progress(Progress progress) {}

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public boolean isAbandoned() {
            return false;
        }
    }
}
