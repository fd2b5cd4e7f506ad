package safekit.node.module.replication;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.replica.HistoryPlan;
import safekit.node.home.ModuleHome;
import safekit.node.order.HistoryWords;
import safekit.node.setup.ActiveCluster;
import safekit.replication.ReplicatedDirectories;
import safekit.replication.ReplicationEngine;
import safekit.replication.replica.ReplicaAddress;
import safekit.replication.replica.ReplicaFeed;
import safekit.replication.settings.ReplicationSettings;

/** Controls the feed of the module's history, for safeadmin and for the mounts. Thread-safe. */
final class HistoryRequests {
    private final ModuleHome home;
    private final PendingRollback rollback;
    private final ReplicaFeed feed;

    // Guarded by this.
    private ReplicationSettings pair;
    private List<String> order = List.of();
    private @Nullable FileTime archiveTime;

    HistoryRequests(
            ModuleHome home,
            ReplicationEngine engine,
            ReplicatedDirectories served,
            ReplicationSettings pair) {
        this.home = home;
        rollback = new PendingRollback(home, engine, served);
        this.pair = pair;
        feed = engine.history();
    }

    PendingRollback rollback() {
        return rollback;
    }

    String answer(List<String> words) throws IOException {
        switch (words.getFirst()) {
            case HistoryWords.FEED -> sendTo(words);
            case HistoryWords.OFF -> endFeed();
            case HistoryWords.POINT -> {
                return "" + feed.requestPoint();
            }
            case HistoryWords.STORED -> {
                return "" + feed.pointFor(Long.parseLong(words.get(1)));
            }
            case HistoryWords.ROLLBACK -> {
                return rollback.state().print();
            }
            default -> throw new IOException("unknown request " + words.getFirst());
        }
        return feed.status().print();
    }

    /** safeadmin's next request begins a new feed. */
    synchronized void endFeed() {
        order = List.of();
        feed.setTarget(null);
    }

    /** The history uses the lan of the replication. */
    synchronized void move(ReplicationSettings next) {
        if (!next.peer().equals(pair.peer()) || !next.listen().equals(pair.listen())) {
            order = List.of();
        }
        pair = next;
    }

    private synchronized void sendTo(List<String> words) throws IOException {
        FileTime packed = Files.getLastModifiedTime(home.historyArchive());
        if (!packed.equals(archiveTime)) {
            feed.setConfiguration(Bytes.copyOf(Files.readAllBytes(home.historyArchive())));
            archiveTime = packed;
        }
        if (!words.equals(order)) {
            String node = words.get(1);
            InetSocketAddress host =
                    Boolean.parseBoolean(words.get(2)) ? pair.listen() : pair.peer();
            var store =
                    new ReplicaAddress(
                            home.name(),
                            new InetSocketAddress(
                                    host.getAddress(), Integer.parseInt(words.get(3))),
                            ActiveCluster.read(home.home()).keyOfReplica(node));
            feed.setTarget(new ReplicaFeed.Target(store, false, 0, HistoryPlan.INTERVAL));
            order = List.copyOf(words);
        }
    }

    void beforeMount() {
        feed.setServing(true);
    }

    /**
     * @param isProtected whether the files are write-protected from now on
     */
    void afterUnmount(boolean isProtected) {
        feed.setServing(false);
        if (!isProtected) {
            feed.distrust();
        }
    }
}
