package safekit.node.admin.replica.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.wire.ReplicaSignal;
import safekit.core.replication.replica.CatchUp;
import safekit.core.replication.replica.PointRetention;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.core.replication.replica.ReplicaLog;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.linux.file.VolumeSpace;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.replication.ReplicatedDirectories;
import safekit.replication.replica.Destination;

/** Receives into the working copy of a store, and keeps its history of recovery points. */
public final class PointDestination implements Destination {
    private final PointStore store;
    private final String module;
    private final int keepHours;
    private volatile long lastSource;
    private Bytes storedConfiguration = Bytes.NONE;

    public PointDestination(PointStore store, String module, int keepHours) {
        this.store = store;
        this.module = module;
        this.keepHours = keepHours;
    }

    @Override
    public synchronized Destination.Copy open(ReplicaSignal.Offer offer) throws IOException {
        Optional<RecoveryPoint> base =
                store.points().stream()
                        .filter(each -> each.id() == offer.base() && each.id() != ReplicaLog.NONE)
                        .findFirst();
        CatchUp catchUp = CatchUp.of(base.isPresent(), offer.source() == lastSource);
        lastSource = 0;
        if (catchUp == CatchUp.ROLL_BACK) {
            store.rollBack(base.orElseThrow());
        }
        store.ensureWork();
        storedConfiguration = Bytes.NONE;
        List<Path> directories = prepare(offer.directories());
        lastSource = offer.source();
        return ReplicatedDirectories.open(directories)
                .asCopy(catchUp != CatchUp.FULL, Optional.empty());
    }

    private List<Path> prepare(List<String> names) throws IOException {
        var directories = new ArrayList<Path>();
        for (String name : names) {
            Path directory = Path.of(store.work().toString(), name);
            if (!directory.normalize().equals(directory)) {
                throw new IOException(name + " is not a plain path");
            }
            directories.add(directory);
        }
        removeOthers(store.work(), directories);
        for (Path directory : directories) {
            Files.createDirectories(directory);
        }
        FileTree.createPrivateDirectory(store.work().resolve(PointStore.CONFIGURATION));
        return directories;
    }

    /**
     * Removes what is no longer replicated, including symbolic links on the way to a directory.
     * Earlier points keep it.
     */
    private static void removeOthers(Path parent, List<Path> directories) throws IOException {
        for (Path entry : OptionalFiles.list(parent, "*")) {
            if (!Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                    || directories.stream().noneMatch(each -> each.startsWith(entry))) {
                FileTree.delete(entry);
            } else if (!directories.contains(entry)) {
                removeOthers(entry, directories);
            }
        }
    }

    @Override
    public synchronized void store(ReplicaSignal.Point point, Bytes configuration)
            throws IOException {
        if (!configuration.equals(storedConfiguration)) {
            DurableFile.writePrivately(
                    PointStore.archiveIn(store.work(), module), configuration.toArray());
            storedConfiguration = configuration;
        }
        store.addPoint(store.work(), point.epochMillis(), point.id());
    }

    @Override
    public void distrust() {
        lastSource = 0;
    }

    void thin() throws IOException {
        for (RecoveryPoint each : PointRetention.expired(store.points(), keepHours, space())) {
            store.delete(each);
        }
    }

    @Override
    public void requireSpace() throws IOException {
        if (space() == PointRetention.Space.FULL) {
            throw new IOException(
                    "its store is full. Enlarge it, or delete recovery points with safekit replica prune");
        }
    }

    private PointRetention.Space space() throws IOException {
        VolumeSpace space = VolumeSpace.of(store.root());
        return PointRetention.Space.of(space.totalBytes(), space.freeBytes());
    }
}
