package safekit.lab.product;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import safekit.lab.host.Await;
import safekit.lab.host.Lab;
import safekit.lab.notes.Http;

/** Several nodes with one module that replicates nothing: a farm or a light module. */
public final class Servers implements AutoCloseable {
    /** This address of the first lan is free, because no host of a lab has this number. */
    private static final int VIRTUAL = 200;

    /** The port on which each node serves the mosaic page. */
    public static final int PORT = 9010;

    private static final String TILE = "/safekit/mosaic-tile?module=";
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Pattern TITLE = Pattern.compile("<title>(.*)</title>");

    private final Lab lab;
    private final String module;
    private final List<Node> nodes = new ArrayList<>();

    private Servers(Lab lab, String module) {
        this.lab = lab;
        this.module = module;
    }

    /**
     * Opens nodes on one lan, in one cluster. The module farm.safe is installed under this name,
     * and not configured yet.
     */
    public static Servers open(int count, String module) {
        return open(count, module, (_, _) -> {});
    }

    /** As {@link #open(int, String)}; {@code progress} is told of each wait. */
    public static Servers open(int count, String module, Await.Progress progress) {
        return open(count, module, progress, "default");
    }

    /** As {@link #open(int, String)}, on these lans. */
    public static Servers open(int count, String module, Await.Progress progress, String... lans) {
        Servers servers = installed(count, module, progress, lans);
        try {
            Clusters.configure(servers.lab, servers.nodes);
            servers.nodes.forEach(node ->
                    node.prepare("module", "install", "-m", module, "-M", "1", "farm.safe")
                            .orThrow());
            return servers;
        } catch (RuntimeException | Error failure) {
            servers.close();
            throw failure;
        }
    }

    /** Opens nodes on which the product runs, without a cluster and without a module. */
    public static Servers installed(
            int count, String module, Await.Progress progress, String... lans) {
        var servers = new Servers(Lab.open(lans), module);
        try {
            for (int number = 1; number <= count; number++) {
                var host = servers.lab.host("node" + number);
                servers.nodes.add(new Node(host, module, progress));
            }
            servers.nodes.forEach(node -> node.install(Pair.dist()));
            Node.boot(servers.nodes);
            return servers;
        } catch (RuntimeException | Error failure) {
            servers.close();
            throw failure;
        }
    }

    public Lab lab() {
        return lab;
    }

    /** The nodes, in the order of cluster.xml. */
    public List<Node> nodes() {
        return nodes;
    }

    /** An address of the lan that no host has. */
    public String virtualAddress() {
        return lab.lans().getFirst().address(VIRTUAL);
    }

    /**
     * Applies this configuration on all nodes. The module must be stopped.
     *
     * @param scripts of the module, by name, and no others
     */
    public void configure(String userconfig, Map<String, String> scripts) {
        for (Node node : nodes) {
            Path current = node.safe().resolve("modules/" + module);
            node.sh("rm -f " + current + "/bin/*").orThrow();
            scripts.forEach(node::script);
            Pair.write(node.host(), current.resolve("conf/userconfig.xml"), userconfig);
            node.prepareModule("config").orThrow();
        }
    }

    /** Switches all nodes on, connects them and stops the module; sets a mark in the logs. */
    public void allStopped() {
        for (Node node : allOn()) {
            node.prepareModule("stop");
        }
        nodes.forEach(node -> node.becomes("STOP NotReady").mark());
    }

    private List<Node> allOn() {
        lab.heal();
        nodes.stream().filter(node -> !node.daemonAnswers()).forEach(Node::boot);
        return nodes;
    }

    /** Switches all nodes on, connects them and starts the module where it does not run. */
    public void allServe() {
        for (Node node : allOn()) {
            if (!node.state().equals("UP Ready")) {
                node.prepareModule("start");
            }
        }
        nodes.forEach(node -> node.becomes("UP Ready").mark());
    }

    /** As {@link #allServe}, but starts the module anew everywhere. */
    public void allUp() {
        allStopped();
        nodes.forEach(node -> node.prepareModule("start").orThrow());
        nodes.forEach(node -> node.becomes("UP Ready").mark());
    }

    /**
     * Opens this many connections to the virtual address and counts which node answers how many, by
     * the mosaic page that each sends; "" stands for connections that nobody answered.
     */
    public SortedMap<String, Integer> answers(int connections) {
        return answers(virtualAddress(), connections);
    }

    /** As {@link #answers(int)}, at another virtual address. */
    public SortedMap<String, Integer> answers(String address, int connections) {
        var answers = new TreeMap<String, Integer>();
        for (int each = 0; each < connections; each++) {
            answers.merge(name(ask(address, TILE + module)), 1, Integer::sum);
        }
        return answers;
    }

    /**
     * Whether this many connections are answered by exactly these nodes. Returns false at the first
     * connection that another node answers, or nobody: to wait for all would take too long.
     */
    public boolean isAnsweredBy(Set<String> names, String address, int connections) {
        var answered = new HashSet<String>();
        for (int each = 0; each < connections; each++) {
            String name = name(ask(address, TILE + module));
            if (!names.contains(name)) {
                return false;
            }
            answered.add(name);
        }
        return answered.equals(names);
    }

    /** The node that answers this address of the client; "" when none does so within the time. */
    public String answers(InetAddress client, Duration within) {
        var service = new InetSocketAddress(virtualAddress(), PORT);
        return name(ask(() -> Http.ask(client, service, TILE + module, within)));
    }

    private static String name(Http.Answer tile) {
        Matcher name = TITLE.matcher(tile.body());
        return name.find() ? name.group(1) : "";
    }

    /** Whether the module serves on this node, by its health probe. */
    public boolean isReady(Node node) {
        String address = node.host().address(lab.lans().getFirst());
        return ask(address, "/var/modules/" + node.module() + "/ready.txt").isGood();
    }

    private Http.Answer ask(String address, String path) {
        var service = new InetSocketAddress(address, PORT);
        return ask(() -> Http.ask(service, path, PATIENCE));
    }

    /** A request of the client. */
    private interface Question {
        Http.Answer ask() throws IOException;
    }

    /** Sends a request; the answer has status 0 when nobody answers. */
    private Http.Answer ask(Question question) {
        return lab.client()
                .network()
                .call(() -> {
                    try {
                        return question.ask();
                    } catch (IOException nobody) {
                        return new Http.Answer(0, "");
                    }
                });
    }

    /** States and logs of all nodes. */
    public String describe() {
        var text = new StringBuilder();
        nodes.forEach(node -> text.append(node.describe()));
        return text.toString();
    }

    @Override
    public void close() {
        lab.close();
    }
}
