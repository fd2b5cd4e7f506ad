package safekit.node.admin.replica.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.wire.ReplicaSignal;
import safekit.core.replication.replica.CatchUp;
import safekit.core.replication.replica.PointRetention;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.core.replication.replica.ReplicaLog;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.linux.process.Program;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.admin.platform.operation.Json;
import safekit.replication.ReplicatedDirectories;
import safekit.replication.replica.Destination;

/** Receives into the working copy of a store, and adds its recovery points. */
public final class PointDestination implements Destination {
    public static final String STORE_FULL =
            "its store is full, and safekit status shows how to make room";

    /** btrfs stores an attribute in one tree node, which has 16 KiB with its headers. */
    private static final int MAX_ATTRIBUTE_BYTES = 16_228;

    private final PointStore store;
    private final String module;
    private volatile @Nullable Skipped lastSkipped;
    private volatile long lastSource;
    private Bytes storedConfiguration = Bytes.NONE;

    /** An extended attribute that the store lacks, and its file on the pair. */
    public record Skipped(String path, String attribute) {}

    public PointDestination(PointStore store, String module) {
        this.store = store;
        this.module = module;
    }

    @Override
    public synchronized Destination.Copy open(ReplicaSignal.Offer offer) throws IOException {
        Optional<RecoveryPoint> base =
                store.points().stream()
                        .filter(each -> each.id() == offer.base() && each.id() != ReplicaLog.NONE)
                        .findFirst();
        CatchUp catchUp =
                CatchUp.of(
                        base.isPresent() && Files.notExists(store.compareAll()),
                        offer.source() == lastSource);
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
                // It reports links and special files, which have no flags.
                var _ =
                        Program.of("chattr", "-R", "-f", "-ia", entry.toString())
                                .run(Duration.ofHours(1));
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
        Files.deleteIfExists(store.compareAll());
    }

    @Override
    public void distrust() {
        lastSource = 0;
    }

    @Override
    public void requireSpace() throws IOException {
        if (store.fill() == PointRetention.Space.FULL) {
            throw new IOException(STORE_FULL);
        }
    }

    @Override
    public int maxAttributeBytes() {
        return MAX_ATTRIBUTE_BYTES;
    }

    @Override
    public void skipped(String path, String attribute) throws IOException {
        var skipped = new Skipped(path, attribute);
        if (!skipped.equals(lastSkipped)) {
            DurableFile.write(store.skipped(), Json.write(skipped));
            lastSkipped = skipped;
        }
    }
}
