package safekit.lab.product;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import safekit.lab.host.Await;
import safekit.lab.host.Lab;
import safekit.lab.host.LabHost;
import safekit.lab.host.Outcome;
import safekit.lab.notes.Http;
import safekit.lab.notes.NotesClient;
import safekit.lab.notes.NotesOracle;
import safekit.lab.observe.Tree;
import safekit.lab.observe.Watch;

/**
 * Two nodes with the notes module, and a client. Each test can bring the pair back to a known
 * state.
 */
public final class Pair implements AutoCloseable {
    /** This address of the first lan is free, because no host of a lab has this number. */
    private static final int VIRTUAL = 200;

    private static final Duration CONVERGED = Duration.ofMinutes(5);
    private static final Duration EQUAL = Duration.ofSeconds(60);
    private static final Set<String> PAIRED = Set.of("PRIM Ready", "SECOND Ready");

    static final String ARBITER = "node3";

    private final Lab lab;
    private final Node node1;
    private final Node node2;
    private final Await.Progress progress;

    /** The two nodes, and the arbiter if the module has one. */
    private final List<Node> cluster = new ArrayList<>();

    private boolean everPaired;

    private Pair(Lab lab, Await.Progress progress) {
        this.lab = lab;
        this.progress = progress;
        this.node1 = new Node(lab.host("node1"), NotesModule.NAME, progress);
        this.node2 = new Node(lab.host("node2"), NotesModule.NAME, progress);
        cluster.addAll(List.of(node1, node2));
        lab.client();
    }

    /**
     * Opens a pair on which everything is installed and configured; the module has never been
     * started.
     */
    public static Pair open(NotesModule module) {
        return open(module, dist(), (_, _) -> {});
    }

    /**
     * As {@link #open(NotesModule)} with another dist tree; {@code progress} is told of each wait.
     */
    public static Pair open(NotesModule module, Path dist, Await.Progress progress) {
        return open(module, dist, Lab.open("default", "private"), progress);
    }

    /**
     * As {@link #open(NotesModule)} in this lab, which has no hosts yet and will be closed with the
     * pair.
     */
    public static Pair open(NotesModule module, Path dist, Lab lab, Await.Progress progress) {
        return open(module, dist, lab, progress, !module.arbiter().isZero());
    }

    /** Opens a pair whose cluster has a {@link #third} host, with or without an arbiter. */
    public static Pair openWithThird(NotesModule module, Lab lab) {
        return open(module, dist(), lab, (_, _) -> {}, true);
    }

    private static Pair open(
            NotesModule module, Path dist, Lab lab, Await.Progress progress, boolean hasThird) {
        var pair = new Pair(lab, progress);
        try {
            pair.node1.install(dist);
            pair.node2.install(older(dist));
            if (hasThird) {
                pair.cluster.add(new Node(lab.host(ARBITER), NotesModule.NAME, progress));
                pair.arbiter().install(dist);
            }
            Node.boot(pair.cluster);
            Clusters.configure(lab, pair.cluster);
            pair.nodes().forEach(pair::installModule);
            pair.configure(module);
            return pair;
        } catch (RuntimeException | Error failure) {
            pair.close();
            throw failure;
        }
    }

    /**
     * The dist tree: the one that the property `safekit.dist` names, else target/safekit of the
     * repository.
     */
    public static Path dist() {
        String root = System.getProperty("repository.root", ".");
        Path dist = Path.of(System.getProperty("safekit.dist", root + "/target/safekit"));
        if (!Files.isExecutable(dist.resolve("safekit"))) {
            throw new IllegalStateException(
                    "no dist tree at " + dist.toAbsolutePath() + ": run `make dist` first");
        }
        return dist.toAbsolutePath();
    }

    /**
     * The tree that node2 runs: the same one, or the one that the property `safekit.older` names.
     * Any test of a pair then shows whether a release still works together with one before it.
     */
    public static Path older(Path dist) {
        String older = System.getProperty("safekit.older", "");
        return older.isEmpty() ? dist : Path.of(older).toAbsolutePath();
    }

    public Lab lab() {
        return lab;
    }

    public Node node1() {
        return node1;
    }

    public Node node2() {
        return node2;
    }

    public List<Node> nodes() {
        return List.of(node1, node2);
    }

    /** The third host of a pair that was opened with an arbiter. It has no module. */
    public Node arbiter() {
        return third();
    }

    public boolean hasThird() {
        return cluster.size() > 2;
    }

    public Node third() {
        return cluster.get(2);
    }

    public String virtualAddress() {
        return lab.lans().getFirst().address(VIRTUAL);
    }

    /** The address at which clients find the service. */
    public InetSocketAddress service() {
        try {
            return new InetSocketAddress(InetAddress.getByName(virtualAddress()), NotesModule.PORT);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    // --- given ---

    /** Applies this configuration on both nodes; the module must be stopped. */
    public void configure(NotesModule module) {
        // A node accepts another protection only if its peer's file has it too.
        nodes().forEach(node -> edit(node, module));
        nodes().forEach(node -> node.prepareModule("config").orThrow());
    }

    /**
     * Applies this configuration with the witness that init gives two nodes. The module must be
     * stopped.
     */
    public void configureWithWitness(NotesModule module) {
        for (Node node : nodes()) {
            String text = module.userconfig(virtualAddress(), "" + node.replicated());
            write(
                    node.host(),
                    userconfig(node),
                    text.replace(" protection=\"none\"", "")
                            .replace("</heart>", "<witness/></heart>"));
        }
        nodes().forEach(node -> node.prepareModule("config").orThrow());
    }

    /** Tries to apply this configuration on one node. */
    public Outcome reconfigure(Node node, NotesModule module) {
        edit(node, module);
        return node.prepareModule("config");
    }

    /** Writes this configuration to one node's userconfig.xml without applying it. */
    public void edit(Node node, NotesModule module) {
        write(
                node.host(),
                userconfig(node),
                module.userconfig(virtualAddress(), "" + node.replicated()));
    }

    private static Path userconfig(Node node) {
        return node.safe().resolve("modules/" + NotesModule.NAME + "/conf/userconfig.xml");
    }

    /** Brings the pair into a state: both nodes run, nothing is cut, and the module is stopped. */
    public void bothStopped() {
        repair();
        nodes().forEach(node -> node.prepareModule("stop"));
        nodes().forEach(node -> node.becomes("STOP NotReady"));
        mark();
    }

    /** Brings the pair, from any state, to node1 PRIM Ready and node2 SECOND Ready. */
    public void paired() {
        if (!everPaired) {
            bothStopped();
            node1.prepareModule("prim").orThrow();
            node1.becomes("ALONE Ready");
        }
        whole();
        if (node2.state().equals("PRIM Ready")) {
            node1.prepareModule("swap").orThrow();
            node1.becomes("PRIM Ready");
            node2.becomes("SECOND Ready");
        }
        everPaired = true;
        mark();
    }

    /** Brings the pair, from any state, to node1 ALONE Ready and node2 stopped in order. */
    public void firstAlone() {
        paired();
        node2.prepareModule("stop").orThrow();
        node2.becomes("STOP NotReady");
        node1.becomes("ALONE Ready");
        mark();
    }

    /** Switches both nodes on, and starts the module where it is stopped. */
    public void whole() {
        repair();
        for (Node node : nodes()) {
            if (node.state().equals("STOP NotReady")) {
                Outcome start = node.prepareModule("start");
                // After a crash safeadmin starts the module too, and may be first.
                if (!start.toString().contains(" is already ")) {
                    start.orThrow();
                }
            }
        }
        converges();
    }

    /** The node that is primary now; the pair must be stable. */
    public Node primary() {
        return node1.state().equals("PRIM Ready") ? node1 : node2;
    }

    /** The other node. */
    public Node peer(Node node) {
        return node == node1 ? node2 : node1;
    }

    /** Ends cuts, pauses and power-offs that an earlier test has left. */
    private void repair() {
        lab.heal();
        cluster.stream().filter(node -> node.host().isOn()).forEach(node -> node.host().resume());
        cluster.stream().filter(node -> !node.daemonAnswers()).forEach(Node::boot);
    }

    /** Sets a mark: later questions about logs are about lines written from now on. */
    public void mark() {
        nodes().forEach(Node::mark);
    }

    // --- then ---

    /** Waits until one node is PRIM Ready and the other SECOND Ready. */
    public void converges() {
        Await.until("the pair is PRIM Ready and SECOND Ready", CONVERGED, this::isPaired, progress);
    }

    /** Waits until this resource has this value on both nodes. */
    public void bothShow(String resource, String value) {
        Await.until(
                "both nodes show %s = %s".formatted(resource, value),
                CONVERGED,
                () -> nodes().stream().allMatch(node -> node.resource(resource).equals(value)),
                progress);
    }

    private boolean isPaired() {
        String first = node1.state();
        String second = node2.state();
        return !first.equals(second) && PAIRED.contains(first) && PAIRED.contains(second);
    }

    /** Starts a client that writes notes through the virtual address. */
    public NotesClient client() {
        return new NotesClient(lab.client().network(), service());
    }

    /** Starts a client that makes this pause after each note. */
    public NotesClient client(Duration pause) {
        return new NotesClient(lab.client().network(), service(), pause);
    }

    /** Starts a watch that records which nodes serve. */
    public Watch watch() {
        return watch(Watch.PERIOD);
    }

    /** Starts a watch that looks once in this period. */
    public Watch watch(Duration period) {
        List<LabHost> hosts = nodes().stream().map(Node::host).toList();
        return new Watch(hosts, service(), period);
    }

    /**
     * Stops the client and compares the notes that it was promised with those that the service has
     * now.
     */
    public NotesOracle.Verdict verify(NotesClient client) {
        client.stop();
        return NotesOracle.verify(client.acknowledged(), notes());
    }

    /** Everything that the service answers to GET /notes. */
    public String notes() {
        return lab.client()
                .network()
                .call(() -> Http.ask(service(), "/notes", Duration.ofSeconds(30)).body());
    }

    /**
     * Waits until the replicated directories of both nodes are equal. Nobody may write meanwhile,
     * so a database server must be stopped first, even an idle one. The exact time of the last
     * write follows the write itself within a tick of the stream.
     */
    public void becomesEqual() {
        becomesEqual(this::differences);
    }

    /**
     * With writeback, the primary's mount shows the kernel's own times, so only rfsverify can
     * compare the stored ones.
     */
    public void becomesEqual(NotesModule module) {
        if ("on".equals(module.replication().get("writeback"))) {
            becomesEqual(() -> tree(node1).withoutTimes().differences(tree(node2).withoutTimes()));
            peer(primary()).attempt("rfsverify").orThrow();
        } else {
            becomesEqual();
        }
    }

    private void becomesEqual(Supplier<List<String>> differences) {
        var last = new AtomicReference<List<String>>(List.of());
        try {
            Await.until(
                    "the trees are equal",
                    EQUAL,
                    () -> {
                        last.set(differences.get());
                        return last.get().isEmpty();
                    },
                    progress);
        } catch (AssertionError late) {
            throw new AssertionError(String.join("\n", last.get()), late);
        }
    }

    /** The present differences between the replicated directories. */
    public List<String> differences() {
        return tree(node1).differences(tree(node2));
    }

    private static Tree tree(Node node) {
        return Tree.of(node.host(), node.replicated().toString());
    }

    /** States and logs of both nodes. */
    public String describe() {
        return node1.describe() + node2.describe();
    }

    @Override
    public void close() {
        lab.close();
    }

    // --- configuration ---

    private void installModule(Node node) {
        node.prepare("module", "install", "-m", NotesModule.NAME, "-M", "1", "notes.safe")
                .orThrow();
    }

    static void write(LabHost host, Path file, String text) {
        try {
            Path seen = host.path(file);
            Files.createDirectories(seen.getParent());
            Files.writeString(seen, text);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
