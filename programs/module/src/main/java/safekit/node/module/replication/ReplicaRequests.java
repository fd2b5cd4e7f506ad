package safekit.node.module.replication;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.replica.FeedStatus;
import safekit.core.replication.replica.PointRetention;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.linux.file.DurableFile;
import safekit.linux.process.ProcessIdentity;
import safekit.node.home.ModuleHome;
import safekit.node.order.ReplicaWords;
import safekit.node.setup.ActiveCluster;
import safekit.replication.replica.ReplicaAddress;
import safekit.replication.replica.ReplicaFeed;

/** Controls the module's {@link ReplicaFeed} for safeadmin and for the mounts. Thread-safe. */
final class ReplicaRequests {
    private static final Duration FLUSH_TIMEOUT = Duration.ofMinutes(1);
    private static final long BYTES_PER_MEGABIT = 125_000;

    private final ModuleHome home;
    private final ReplicaFeed feed;
    private ReplicaWords.@Nullable Feed order;
    private @Nullable FileTime archiveTime;
    private volatile @Nullable ProcessIdentity flushRequester;

    ReplicaRequests(ModuleHome home, ReplicaFeed feed) {
        this.home = home;
        this.feed = feed;
    }

    synchronized String answer(List<String> words) throws IOException {
        switch (words.getFirst()) {
            case ReplicaWords.FEED -> sendTo(ReplicaWords.Feed.parse(words));
            case ReplicaWords.OFF -> endFeed();
            case ReplicaWords.FLUSH_AT_STOP ->
                    flushRequester = ProcessIdentity.of(Long.parseLong(words.get(1)));
            default -> {}
        }
        return feed.status().print();
    }

    /** safeadmin's next request begins a new feed, with the configuration that is active then. */
    synchronized void endFeed() {
        order = null;
        feed.setTarget(null);
    }

    private void sendTo(ReplicaWords.Feed next) throws IOException {
        FileTime packed = Files.getLastModifiedTime(home.replicaArchive());
        if (!packed.equals(archiveTime)) {
            feed.setConfiguration(Bytes.copyOf(Files.readAllBytes(home.replicaArchive())));
            archiveTime = packed;
        }
        if (!next.equals(order)) {
            var address = new InetSocketAddress(InetAddress.ofLiteral(next.address()), next.port());
            var replica =
                    new ReplicaAddress(
                            next.module(),
                            address,
                            ActiveCluster.read(home.home()).keyOfReplica(next.replica()));
            feed.setTarget(
                    new ReplicaFeed.Target(
                            replica,
                            next.compression(),
                            next.megabits() * BYTES_PER_MEGABIT,
                            PointRetention.INTERVAL));
            order = next;
        }
    }

    void beforeMount() throws IOException {
        if (Files.exists(home.flushed())) {
            Files.delete(home.flushed());
        }
        feed.setServing(true);
    }

    /**
     * @param isProtected whether the files are write-protected from now on
     */
    void afterUnmount(boolean isProtected) throws IOException {
        ProcessIdentity requester = flushRequester;
        if (requester != null
                && requester.isAlive()
                && feed.status().phase() != FeedStatus.Phase.IDLE
                && feed.flush(FLUSH_TIMEOUT)) {
            DurableFile.write(home.flushed(), RecoveryPoint.timeOf(feed.status().pointMillis()));
        }
        flushRequester = null;
        feed.setServing(false);
        if (!isProtected) {
            feed.distrust();
        }
    }
}
