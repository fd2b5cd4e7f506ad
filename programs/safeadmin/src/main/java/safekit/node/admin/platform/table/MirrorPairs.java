package safekit.node.admin.platform.table;

import static java.lang.System.Logger.Level.ERROR;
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
import safekit.node.admin.platform.module.Modules;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.cluster.ClusterFiles;
import safekit.node.cluster.ClusterMembers;
import safekit.node.home.ModuleHome;
import safekit.node.setup.PairFile;

/**
 * Determines the two nodes of each local mirror module from the tables that the nodes exchange, and
 * stores the result for the module processes. Thread-safe.
 */
public final class MirrorPairs {
    private static final System.Logger LOG = System.getLogger(MirrorPairs.class.getName());

    private final Modules modules;
    private final ClusterCommands cluster;
    private final ClusterMembers members;
    private final Runnable onPairChanged;
    private final AtomicBoolean notificationPending = new AtomicBoolean();

    /** The cluster at the last update; null before the first. */
    private @Nullable ClusterConfig lastCluster;

    /** Updates the pairs in the background. A short queue suffices: each run sees all changes. */
    private final ThreadPoolExecutor executor =
            new ThreadPoolExecutor(
                    0,
                    1,
                    1,
                    TimeUnit.SECONDS,
                    new ArrayBlockingQueue<>(2),
                    Threads.factory("pairs"),
                    new ThreadPoolExecutor.DiscardPolicy());

    /**
     * @param onPairChanged called on a background thread when the nodes of a mirror have changed
     */
    public MirrorPairs(
            Modules modules,
            ClusterCommands cluster,
            ClusterMembers members,
            Runnable onPairChanged) {
        this.modules = modules;
        this.cluster = cluster;
        this.members = members;
        this.onPairChanged = onPairChanged;
    }

    /** Called when the table of another node has changed. Does not block. */
    public void membersChanged() {
        executor.execute(this::updateAndNotify);
    }

    private void updateAndNotify() {
        try {
            update();
            if (notificationPending.getAndSet(false)) {
                onPairChanged.run();
            }
        } catch (IOException e) {
            LOG.log(ERROR, "cannot update which nodes form each mirror: {0}", e);
        }
    }

    public void update() throws IOException {
        // Read outside this object's lock, which a thread that changes the cluster may be waiting
        // for.
        Cluster applied = cluster.current();
        if (applied != null && update(applied)) {
            notificationPending.set(true);
            executor.execute(this::updateAndNotify);
        }
    }

    private synchronized boolean update(Cluster applied) throws IOException {
        boolean changed = false;
        // The previous safeadmin may have ended before it stored the new names in the pairs.
        ClusterConfig previous =
                lastCluster == null
                        ? new ClusterFiles(modules.home().cluster()).readFormer()
                        : lastCluster;
        if (previous != null && !previous.equals(applied.config())) {
            rename(ClusterChange.of(previous, applied.config()), applied.ownNode());
        }
        lastCluster = applied.config();
        for (String name : modules.configured()) {
            ModuleConfig config = modules.readable(name);
            Heart heart = config == null ? null : config.heart();
            changed |= heart != null && update(modules.home(name), heart, applied);
        }
        return changed;
    }

    /** Updates the stored pairs, because a renamed node remains a member of them. */
    private void rename(ClusterChange change, String own) throws IOException {
        for (String name : modules.configured()) {
            PairFile stored = PairFile.read(modules.home(name));
            List<String> nodes = MirrorPair.renamed(stored.nodes(), change, own);
            if (!nodes.equals(stored.nodes())) {
                new PairFile(nodes, stored.obstacle()).write(modules.home(name));
            }
        }
    }

    private boolean update(ModuleHome module, Heart heart, Cluster applied) throws IOException {
        PairFile stored = PairFile.read(module);
        Map<String, List<String>> remotePairs = remotePairs(module.name(), applied);
        String own = applied.ownNode();
        MirrorPair pair =
                MirrorPair.of(
                        new MirrorPair.Knowledge(
                                module.name(),
                                own,
                                MirrorPair.reached(heart, applied.config()),
                                MirrorPair.lans(heart, applied.config()),
                                stored.nodes(),
                                remotePairs));
        PairFile updated =
                switch (pair) {
                    case MirrorPair.Unknown(String reason) -> new PairFile(stored.nodes(), reason);
                    // Keep the stored pair, so that a node that left the cluster temporarily can
                    // return to it.
                    case MirrorPair.Nodes found ->
                            stored.nodes().isEmpty() || remotePairs.containsKey(found.other(own))
                                    ? new PairFile(found.nodes(), "")
                                    : new PairFile(stored.nodes(), "");
                };
        if (!updated.equals(stored)) {
            updated.write(module);
        }
        return !updated.equals(stored);
    }

    /** The other live nodes that have this mirror, each with the pair that it reports. */
    private Map<String, List<String>> remotePairs(String module, Cluster applied) {
        List<String> nodes = applied.config().nodes();
        List<String> trusted = applied.trustedNodes();
        var pairs = new TreeMap<String, List<String>>();
        for (MemberTable table : members.others()) {
            String node = table.confinfo().node();
            boolean hasMirror =
                    table.modules().stream()
                            .anyMatch(each ->
                                    each.name().equals(module) && each.mode() == Mode.MIRROR);
            Integer other = table.peers().get(module);
            // A restricted node can forge any table, and must not become a peer that way.
            if (hasMirror && trusted.contains(node)) {
                boolean hasPeer =
                        other != null && other < nodes.size() && trusted.contains(nodes.get(other));
                pairs.put(
                        node,
                        hasPeer ? List.of(node, nodes.get(requireNonNull(other))) : List.of());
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
                PairFile stored = PairFile.read(modules.home(name));
                if (stored.obstacle().isEmpty() && stored.nodes().contains(applied.ownNode())) {
                    String other = other(stored, applied.ownNode());
                    if (nodes.contains(other)) {
                        peers.put(name, nodes.indexOf(other));
                    }
                }
            }
        }
        return peers;
    }

    private static String other(PairFile stored, String own) {
        return stored.nodes().get(1 - stored.nodes().indexOf(own));
    }

    /** Stores the peer that an administrator has chosen for a module that is not running here. */
    public void setPeer(ModuleHome module, String peer) throws IOException, CommandFailed {
        setPeer(module, peer, cluster.required());
    }

    private synchronized void setPeer(ModuleHome module, String peer, Cluster applied)
            throws IOException, CommandFailed {
        String own = applied.ownNode();
        List<String> nodes = applied.config().nodes();
        if (!nodes.contains(peer) || peer.equals(own)) {
            throw CommandFailed.invalid(
                    "'%s' is not another node of the cluster, which has %s"
                            .formatted(peer, String.join(", ", nodes)));
        }
        if (!applied.trustedNodes().contains(peer)) {
            throw new CommandFailed(Code.CONFLICT, peer + " is a restricted node")
                    .advise("first run %s", "safekit cluster trust " + peer);
        }
        PairFile stored = PairFile.read(module);
        String previous = stored.nodes().contains(own) ? other(stored, own) : peer;
        if (!previous.equals(peer) && remotePairs(module.name(), applied).containsKey(previous)) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "%s is still configured on %s".formatted(module.name(), previous))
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
