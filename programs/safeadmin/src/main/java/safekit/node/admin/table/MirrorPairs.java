package safekit.node.admin.table;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.cluster.ClusterChange;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.module.MirrorPair;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.service.Mode;
import safekit.core.ha.farm.MemberTable;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.install.Modules;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.cluster.ClusterFiles;
import safekit.node.cluster.ClusterMembers;
import safekit.node.home.ModuleHome;
import safekit.node.setup.PairFile;

/**
 * Finds out which two nodes each mirror module of this node has. It uses the tables that the nodes
 * of the cluster send each other. The result is stored for the processes of the modules.
 * Thread-safe.
 */
public final class MirrorPairs {
    private static final System.Logger LOG = System.getLogger(MirrorPairs.class.getName());

    private final Modules modules;
    private final ClusterCommands cluster;
    private final ClusterMembers members;
    private final Runnable changed;
    private final AtomicBoolean due = new AtomicBoolean();

    /** The cluster when the pairs were last worked out; null before the first time. */
    private @Nullable ClusterConfig known;

    /** Updates the pairs in the background. A short queue suffices: each run sees all changes. */
    private final ThreadPoolExecutor later =
            new ThreadPoolExecutor(
                    0,
                    1,
                    1,
                    TimeUnit.SECONDS,
                    new ArrayBlockingQueue<>(2),
                    Threads.factory("pairs"),
                    new ThreadPoolExecutor.DiscardPolicy());

    /**
     * @param changed is run by a thread of its own when a module has other nodes than before
     */
    public MirrorPairs(
            Modules modules, ClusterCommands cluster, ClusterMembers members, Runnable changed) {
        this.modules = modules;
        this.cluster = cluster;
        this.members = members;
        this.changed = changed;
    }

    /** Called when the table of another node has changed. Does not block. */
    public void heard() {
        later.execute(this::turn);
    }

    private void turn() {
        try {
            update();
            if (due.getAndSet(false)) {
                changed.run();
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.ERROR, "the nodes of the mirrors: {0}", e);
        }
    }

    public void update() throws IOException {
        // Not under the lock of this object: whoever changes the cluster may wait for that lock.
        Cluster applied = cluster.current();
        if (applied != null && update(applied)) {
            due.set(true);
            later.execute(this::turn);
        }
    }

    private synchronized boolean update(Cluster applied) throws IOException {
        boolean news = false;
        // The previous safeadmin may have ended before it stored the new names in the pairs.
        ClusterConfig before =
                known == null ? new ClusterFiles(modules.home().cluster()).readFormer() : known;
        if (before != null && !before.equals(applied.config())) {
            rename(ClusterChange.of(before, applied.config()), applied.ownNode());
        }
        known = applied.config();
        for (String name : modules.configured()) {
            ModuleConfig config = modules.readable(name);
            Heart heart = config == null ? null : config.heart();
            news |= heart != null && update(modules.home(name), heart, applied);
        }
        return news;
    }

    /** Updates the stored pairs, because a renamed node remains a member of them. */
    private void rename(ClusterChange change, String own) throws IOException {
        for (String name : modules.configured()) {
            PairFile kept = PairFile.read(modules.home(name));
            List<String> nodes = MirrorPair.renamed(kept.nodes(), change, own);
            if (!nodes.equals(kept.nodes())) {
                new PairFile(nodes, kept.obstacle()).write(modules.home(name));
            }
        }
    }

    private boolean update(ModuleHome module, Heart heart, Cluster applied) throws IOException {
        PairFile kept = PairFile.read(module);
        Map<String, List<String>> elsewhere = elsewhere(module.name(), applied);
        String own = applied.ownNode();
        MirrorPair pair =
                MirrorPair.of(
                        new MirrorPair.Knowledge(
                                module.name(),
                                own,
                                MirrorPair.reached(heart, applied.config()),
                                MirrorPair.lans(heart, applied.config()),
                                kept.nodes(),
                                elsewhere));
        PairFile now =
                switch (pair) {
                    case MirrorPair.Unknown(String why) -> new PairFile(kept.nodes(), why);
                    // A node that left the cluster for a while comes back to its pair.
                    case MirrorPair.Nodes known ->
                            kept.nodes().isEmpty() || elsewhere.containsKey(known.other(own))
                                    ? new PairFile(known.nodes(), "")
                                    : new PairFile(kept.nodes(), "");
                };
        if (!now.equals(kept)) {
            now.write(module);
        }
        return !now.equals(kept);
    }

    /** The other living nodes that have this mirror, each with the pair that it tells. */
    private Map<String, List<String>> elsewhere(String module, Cluster applied) {
        List<String> nodes = applied.config().nodes();
        var pairs = new TreeMap<String, List<String>>();
        for (MemberTable table : members.others()) {
            String node = table.confinfo().node();
            boolean mirrors =
                    table.modules().stream()
                            .anyMatch(
                                    each ->
                                            each.name().equals(module)
                                                    && each.mode() == Mode.MIRROR);
            Integer other = table.peers().get(module);
            if (mirrors) {
                boolean told = other != null && other < nodes.size();
                pairs.put(node, told ? List.of(node, nodes.get(requireNonNull(other))) : List.of());
            }
        }
        return pairs;
    }

    /** The position of each mirror's peer in the cluster, for {@link MemberTable#peers}. */
    public Map<String, Integer> peers() throws IOException {
        var peers = new TreeMap<String, Integer>();
        Cluster applied = cluster.current();
        if (applied != null) {
            List<String> nodes = applied.config().nodes();
            for (String name : modules.configured()) {
                PairFile kept = PairFile.read(modules.home(name));
                if (kept.obstacle().isEmpty() && kept.nodes().contains(applied.ownNode())) {
                    String other = other(kept, applied.ownNode());
                    if (nodes.contains(other)) {
                        peers.put(name, nodes.indexOf(other));
                    }
                }
            }
        }
        return peers;
    }

    private static String other(PairFile kept, String own) {
        return kept.nodes().get(1 - kept.nodes().indexOf(own));
    }

    /**
     * Stores the other node of a module that does not run here, as an administrator named it.
     *
     * @param peer name of the other node
     */
    public void name(ModuleHome module, String peer) throws IOException, CommandFailed {
        name(module, peer, cluster.required());
    }

    private synchronized void name(ModuleHome module, String peer, Cluster applied)
            throws IOException, CommandFailed {
        String own = applied.ownNode();
        List<String> nodes = applied.config().nodes();
        if (!nodes.contains(peer) || peer.equals(own)) {
            throw new CommandFailed(
                    Code.INVALID_ARGUMENT,
                    "'%s' is no other node of the cluster, which has %s"
                            .formatted(peer, String.join(", ", nodes)));
        }
        PairFile kept = PairFile.read(module);
        String before = kept.nodes().contains(own) ? other(kept, own) : peer;
        if (!before.equals(peer) && elsewhere(module.name(), applied).containsKey(before)) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "%s is still configured on %s".formatted(module.name(), before))
                    .advise("run %s there first", "safekit deconfig -m " + module.name());
        }
        new PairFile(List.of(own, peer), "").write(module);
    }

    /** Why the module cannot run with another node yet; null when it can. */
    public @Nullable String obstacle(String module) throws IOException {
        String obstacle = PairFile.read(modules.home(module)).obstacle();
        return obstacle.isEmpty() ? null : obstacle;
    }
}
