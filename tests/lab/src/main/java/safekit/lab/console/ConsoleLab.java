package safekit.lab.console;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import safekit.lab.host.Await;
import safekit.lab.host.Lab;
import safekit.lab.product.Clusters;
import safekit.lab.product.FarmTemplate;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;
import safekit.lab.product.Pair;
import safekit.lab.product.Servers;

/** A lab whose web service is set up with HTTPS and is reachable from this machine. */
public final class ConsoleLab implements AutoCloseable {
    /** The password of the user admin. */
    static final String PASSWORD = "lab-password";

    private static final int HTTPS_PORT = 9453;
    private static final long REPLICA_DISK_BYTES = 4L << 30;
    private static final String[] LANS = {"default", "private"};
    private static final Await.Progress QUIET = (_, _) -> {};

    private final String start;
    private final Lab lab;
    private final List<Node> nodes;
    private final Map<Node, Forwarder> forwarders = new LinkedHashMap<>();

    private ConsoleLab(String start, Lab lab, List<Node> nodes) {
        this.start = start;
        this.lab = lab;
        this.nodes = nodes;
    }

    /**
     * Opens a lab. If the property `lab.console` names a directory, the nodes serve the console
     * from there. After a failure, the lab is removed when the JVM ends.
     *
     * @param start fresh (no cluster), cluster (no module), mirror or farm
     */
    public static ConsoleLab open(String start, int count) {
        ConsoleLab opened =
                switch (start) {
                    case "fresh", "cluster" -> withoutModule(start, count);
                    case "mirror" -> mirror(count);
                    case "farm" -> farm(count);
                    default ->
                            throw new IllegalArgumentException(
                                    "no starting point '%s': use fresh, cluster, mirror or farm"
                                            .formatted(start));
                };
        opened.setUpWebService();
        return opened;
    }

    private static ConsoleLab withoutModule(String start, int count) {
        Servers servers = Servers.installed(count, NotesModule.NAME, QUIET, LANS);
        if (start.equals("cluster")) {
            Clusters.apply(servers.nodes(), Clusters.of(servers.lab(), servers.nodes()));
        }
        return new ConsoleLab(start, servers.lab(), servers.nodes());
    }

    private static ConsoleLab mirror(int count) {
        if (count == 3) {
            Pair pair = Pair.openWithThird(NotesModule.quick(), Lab.open(REPLICA_DISK_BYTES, LANS));
            pair.paired();
            return new ConsoleLab(
                    "mirror", pair.lab(), List.of(pair.node1(), pair.node2(), pair.third()));
        }
        if (count != 2) {
            throw new IllegalArgumentException(
                    "the lab of a mirror has 2 or 3 nodes, not " + count);
        }
        Pair pair = Pair.open(NotesModule.quick());
        pair.paired();
        return new ConsoleLab("mirror", pair.lab(), pair.nodes());
    }

    private static ConsoleLab farm(int count) {
        Servers servers = Servers.open(count, FarmTemplate.NAME, QUIET, LANS);
        String pulse = "pulse=\"%d\"";
        // Next to a browser, a node can be without CPU for longer than the template's timeout.
        String config =
                FarmTemplate.userconfig(servers.virtualAddress(), Servers.PORT)
                        .replace(
                                pulse.formatted(FarmTemplate.PULSE.toMillis()),
                                pulse.formatted(Await.patient(FarmTemplate.PULSE).toMillis()));
        servers.configure(config, FarmTemplate.noScripts());
        servers.allServe();
        return new ConsoleLab("farm", servers.lab(), servers.nodes());
    }

    /** Sets it up on the first node. The others follow as soon as they are in its cluster. */
    private void setUpWebService() {
        String console = System.getProperty("lab.console", "");
        for (Node node : nodes) {
            node.shareJava();
            node.host().define("SAFE", node.safe().toString());
            if (!console.isEmpty()) {
                linkConsole(node, Path.of(console).toAbsolutePath());
            }
            String address = node.host().address(lab.lans().getFirst());
            var service = new InetSocketAddress(address, HTTPS_PORT);
            forwarders.put(node, Forwarder.open(0, lab.client().network(), service));
        }
        nodes.getFirst().safekit("webservercfg", "-passwd", PASSWORD).orThrow();
    }

    private static void linkConsole(Node node, Path console) {
        String script = "rm -rf \"$2\" && ln -s \"$1\" \"$2\" && sync -f .";
        String link = node.safe().resolve("web/console").toString();
        node.host().exec("sh", "-c", script, "link", console.toString(), link).orThrow();
    }

    String start() {
        return start;
    }

    Lab lab() {
        return lab;
    }

    public List<Node> nodes() {
        return nodes;
    }

    Node node(String name) {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("this lab has no " + name));
    }

    /** The URL at which this machine reaches the web service of a node. */
    String origin(Node node) {
        return "https://127.0.0.1:" + Objects.requireNonNull(forwarders.get(node)).port();
    }

    @Override
    public void close() {
        forwarders.values().forEach(Forwarder::close);
        lab.close();
    }
}
