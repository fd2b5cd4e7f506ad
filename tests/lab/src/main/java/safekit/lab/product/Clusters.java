package safekit.lab.product;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import safekit.lab.host.Await;
import safekit.lab.host.Lab;

/** Writes and applies the cluster.xml of nodes whose daemons run. */
public final class Clusters {
    private Clusters() {}

    /** Makes a cluster of these nodes, which uses all lans of the lab. */
    static void configure(Lab lab, List<Node> nodes) {
        apply(nodes, of(lab, nodes));
    }

    /** The cluster.xml of these nodes. */
    public static String of(Lab lab, List<Node> nodes) {
        var text = new StringBuilder("<cluster><lans>\n");
        for (var lan : lab.lans()) {
            text.append(" <lan name=\"" + lan.name() + "\">\n");
            for (Node node : nodes) {
                String address = node.host().address(lan);
                text.append("  <node name=\"%s\" addr=\"%s\"/>\n".formatted(node.name(), address));
            }
            text.append(" </lan>\n");
        }
        return text + "</lans></cluster>\n";
    }

    /**
     * Applies a cluster.xml with a new key on these nodes, copying it from one to the next as an
     * administrator would.
     */
    public static void apply(List<Node> nodes, String cluster) {
        apply(nodes, cluster, () -> {});
    }

    /**
     * As {@link #apply(List, String)}, and runs {@code between} before each node but the first: an
     * administrator takes his time.
     */
    public static void apply(List<Node> nodes, String cluster, Runnable between) {
        Node first = nodes.getFirst();
        Path directory = first.safevar().resolve("cluster");
        Pair.write(first.host(), directory.resolve("cluster.xml"), cluster);
        if (Files.exists(first.host().path(directory.resolve("applied")))) {
            first.prepare("cluster", "genkey").orThrow();
        }
        first.prepare("cluster", "config").orThrow();
        Path made = first.host().path(directory.resolve("cluster.zip"));
        for (Node node : nodes.subList(1, nodes.size())) {
            between.run();
            Path zip = node.host().disk().resolve("cluster.zip");
            copy(made, node.host().path(zip));
            node.prepare("cluster", "config", zip.toString()).orThrow();
        }
    }

    /** Signature and date of the cluster that this node has applied; empty when it has none. */
    public static String applied(Node node) {
        return node.sh("head -n 1 var/cluster/applied").out();
    }

    /**
     * Waits until this node hears all nodes of its cluster, and finds no difference between them.
     */
    public static void agree(Node node) {
        Await.until(
                node.name() + " hears all nodes, and none differs",
                Duration.ofSeconds(60),
                () -> node.safekit("cluster", "state").orThrow().err().isEmpty());
    }

    private static void copy(Path from, Path to) {
        try {
            Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
