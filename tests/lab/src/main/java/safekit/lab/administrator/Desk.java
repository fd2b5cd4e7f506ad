package safekit.lab.administrator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import safekit.lab.host.Lan;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;
import safekit.lab.product.Pair;

/** The files that an administrator edits and carries from one node to the other. */
final class Desk {
    private static final List<String> FILES = List.of("userconfig.xml", "modulekey.dat");

    private final Pair pair;
    private final String asDelivered;

    /** The cluster.xml that each node has applied, by the name of its host. */
    private final Map<String, Layout> layouts = new HashMap<>();

    /** Begins with the configuration of the module with which the pair was opened. */
    Desk(Pair pair) {
        this.pair = pair;
        this.asDelivered = read(userconfig(pair.node1()));
        pair.nodes().forEach(this::addSpareAddresses);
        firstCluster();
    }

    private void firstCluster() {
        apply(pair.node1(), Layout.FIRST).orThrow();
        carryCluster(pair.node1(), pair.node2()).orThrow();
    }

    private static Path conf(Node node) {
        return node.safe().resolve("modules/" + NotesModule.NAME + "/conf");
    }

    private static Path userconfig(Node node) {
        return node.host().path(conf(node).resolve("userconfig.xml"));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
            sync(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** As an editor does. A power-off would leave the file empty else. */
    private static void sync(Path file) throws IOException {
        try (var channel = FileChannel.open(file)) {
            channel.force(true);
        }
    }

    private static void copy(Path from, Path to) {
        try {
            if (Files.exists(from)) {
                Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
                sync(to);
            } else {
                Files.deleteIfExists(to);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The userconfig.xml of a node. */
    static String configuration(Node node) {
        return read(userconfig(node));
    }

    /** Edits the configuration and applies it; takes the edit back when it is refused. */
    Outcome configure(Node node, int choice) {
        String before = configuration(node);
        write(userconfig(node), Edit.change(before, choice));
        Outcome applied = node.attempt("config", "--force");
        if (!applied.succeeded()) {
            write(userconfig(node), before);
        }
        return applied;
    }

    /** Makes or removes the key of the module, which is used from the next `config` on. */
    Outcome key(Node node, boolean make) {
        return node.safekit("module", make ? "genkey" : "delkey", "-m", NotesModule.NAME);
    }

    /** Copies configuration and key of the module to the other node and applies them there. */
    Outcome carryConfiguration(Node from, Node to) {
        for (String name : FILES) {
            copy(
                    from.host().path(conf(from).resolve(name)),
                    to.host().path(conf(to).resolve(name)));
        }
        return to.attempt("config", "--force");
    }

    /** Makes these changes to the cluster.xml that a node has, and applies it with a new key. */
    Outcome configureCluster(Node node, Set<Layout.Change> changes) {
        return apply(node, layout(node).toggled(changes));
    }

    private Outcome apply(Node node, Layout layout) {
        write(node.host().path(node.safevar().resolve("cluster/cluster.xml")), layout.xml(pair));
        layouts.put(node.name(), layout);
        node.safekit("cluster", "genkey");
        return node.safekit("cluster", "config");
    }

    private Layout layout(Node node) {
        return layouts.getOrDefault(node.name(), Layout.FIRST);
    }

    /** Copies the cluster of a node, with its key, to the other nodes and applies it there. */
    Outcome carryCluster(Node from, Node to) {
        Outcome applied = copyCluster(from, to);
        if (pair.hasThird()) {
            copyCluster(from, pair.third()).orThrow();
        }
        return applied;
    }

    private Outcome copyCluster(Node from, Node to) {
        Path zip = to.host().disk().resolve("cluster.zip");
        copy(from.host().path(from.safevar().resolve("cluster/cluster.zip")), to.host().path(zip));
        layouts.put(to.name(), layout(from));
        return to.safekit("cluster", "config", zip.toString());
    }

    /** Whether both nodes have applied the same cluster.xml. */
    boolean isSameLayoutOnBoth() {
        return layout(pair.node1()).equals(layout(pair.node2()));
    }

    /** Switches a node on if it is off, gives it its spare addresses, and starts its daemon. */
    void boot(Node node) {
        if (!node.host().isOn()) {
            node.host().powerOn();
            addSpareAddresses(node);
        }
        node.boot();
    }

    private void addSpareAddresses(Node node) {
        List<Lan> lans = pair.lab().lans();
        for (int lan = 0; lan < lans.size(); lan++) {
            String address = Layout.spareAddress(lans.get(lan), pair.nodes().indexOf(node));
            node.sh("ip addr add %s/24 dev eth%d".formatted(address, lan)).orThrow();
        }
    }

    /** Whether the two nodes have the same configuration and the same key of the module. */
    boolean isSameOnBoth() {
        return FILES.stream()
                .allMatch(name -> text(pair.node1(), name).equals(text(pair.node2(), name)));
    }

    /** Whether the nodes have applied different keys of the cluster or of the module. */
    boolean keysDiffer() {
        return !appliedKeys(pair.node1()).equals(appliedKeys(pair.node2()));
    }

    private static List<String> appliedKeys(Node node) {
        String cluster = text(node, node.safevar().resolve("cluster/applied"));
        Path module =
                node.safe().resolve("private/modules/" + NotesModule.NAME + "/conf/modulekey.dat");
        return List.of(cluster.lines().toList().get(1), text(node, module));
    }

    private static String text(Node node, String name) {
        return text(node, conf(node).resolve(name));
    }

    private static String text(Node node, Path path) {
        Path file = node.host().path(path);
        return Files.exists(file) ? read(file) : "";
    }

    /**
     * Restores the first cluster, configuration and key of a pair. It stops no more than it must,
     * because each start takes seconds of processor time.
     */
    void clear() {
        if (!appliedKeys(pair.node1()).getLast().isEmpty()) {
            pair.node2().stop().becomes("STOP NotReady");
            pair.node1().becomes("ALONE Ready");
        }
        if (Layout.separates(layout(pair.node1()).changes())) {
            pair.bothStopped();
        }
        if (!layout(pair.node1()).equals(Layout.FIRST)) {
            firstCluster();
        }
        for (Node node : pair.nodes()) {
            write(userconfig(node), asDelivered);
            key(node, false);
        }
        if (!pair.nodes().stream()
                .allMatch(node -> node.attempt("config", "--force").succeeded())) {
            pair.bothStopped();
            pair.nodes().forEach(node -> node.order("config", "--force"));
        }
    }
}
