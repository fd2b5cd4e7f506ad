package safekit.node.admin.replica.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import safekit.core.replication.replica.PointRetention;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.linux.file.VolumeSpace;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.admin.restore.PromotedCopies;

/**
 * The btrfs subvolumes of one replica (docs/protocol/files.md). Each has the replicated directories
 * at their full paths, and the module's configuration.
 */
public record PointStore(Path root) {
    public static final String CONFIGURATION = "safekit-configuration";

    /** What the receiver writes to. It is inconsistent during a catch-up. */
    Path work() {
        return root.resolve("work");
    }

    /** What the application writes to after a promotion. */
    public Path promoted() {
        return root.resolve("promoted");
    }

    private Path history() {
        return root.resolve("points");
    }

    private Path pins() {
        return root.resolve("pinned");
    }

    private Path of(RecoveryPoint point) {
        return history().resolve(point.directoryName());
    }

    public static Path archiveIn(Path tree, String module) {
        return tree.resolve(CONFIGURATION).resolve(module + ".safe");
    }

    /** Exists while the working copy has gaps that no log of the pair knows. */
    Path compareAll() {
        return root.resolve("compare-all");
    }

    /** Describes the last extended attribute that was too large. */
    public Path skipped() {
        return root.resolve("skipped-attribute");
    }

    public VolumeSpace space() throws IOException {
        return VolumeSpace.of(root);
    }

    public PointRetention.Space fill() throws IOException {
        VolumeSpace space = space();
        return PointRetention.Space.of(space.totalBytes(), space.freeBytes());
    }

    public boolean exists() {
        return Files.isDirectory(history());
    }

    void initialize() throws IOException {
        Files.createDirectories(pins());
        Files.createDirectories(history());
        Tool.run("sync", "-f", root);
    }

    /** The newest first. */
    public List<RecoveryPoint> points() throws IOException {
        return OptionalFiles.list(history(), "*").stream()
                .flatMap(each -> RecoveryPoint.parse(String.valueOf(each.getFileName())).stream())
                .sorted(Comparator.comparingLong(RecoveryPoint::number).reversed())
                .toList();
    }

    /** The files of the newest point, or of the working copy before there is one. */
    public Path newest() throws IOException {
        return points().stream().findFirst().map(this::of).orElse(work());
    }

    /** Creates the working copy if there is none, as after an interrupted {@link #rollBack}. */
    void ensureWork() throws IOException {
        if (Files.notExists(work())) {
            List<RecoveryPoint> points = points();
            if (points.isEmpty()) {
                Tool.run("btrfs", "subvolume", "create", work());
            } else {
                rollBack(points.getFirst());
            }
        }
    }

    void rollBack(RecoveryPoint point) throws IOException {
        replaceWork(of(point));
    }

    void replaceWork(Path tree) throws IOException {
        deleteSubvolume(work());
        Tool.run("btrfs", "subvolume", "snapshot", tree, work());
    }

    /** A snapshot is durable when btrfs returns. */
    RecoveryPoint addPoint(Path tree, long epochMillis, long id) throws IOException {
        List<RecoveryPoint> points = points();
        var point =
                new RecoveryPoint(
                        points.isEmpty() ? 1 : points.getFirst().number() + 1, epochMillis, id);
        Tool.run("btrfs", "subvolume", "snapshot", "-r", tree, of(point));
        return point;
    }

    /** Adds a point with the data of the promoted application. No node of the pair knows it. */
    public void addPromotedPoint(long epochMillis) throws IOException {
        var _ =
                addPoint(
                        promoted(),
                        epochMillis,
                        ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE));
    }

    /** Exempts a point from {@link #thin}. Only an atomic move accepts a read-only subvolume. */
    public RecoveryPoint keep(RecoveryPoint point) throws IOException {
        var kept = new RecoveryPoint(point.number(), point.epochMillis(), RecoveryPoint.KEPT);
        Files.move(of(point), of(kept), StandardCopyOption.ATOMIC_MOVE);
        return kept;
    }

    public void thin(int keepHours) throws IOException {
        for (RecoveryPoint each : PointRetention.expired(points(), keepHours, fill())) {
            delete(each);
        }
    }

    public void delete(RecoveryPoint point) throws IOException {
        deleteSubvolume(of(point));
    }

    /** A private copy of a recovery point, which outlasts the thinning of the history. */
    public record Pin(Path tree) implements PromotedCopies.Copy {
        @Override
        public void close() throws IOException {
            deleteSubvolume(tree);
        }
    }

    public Pin pin(RecoveryPoint point) throws IOException {
        return pin(of(point));
    }

    public Pin pin(Path tree) throws IOException {
        var pin = new Pin(pins().resolve(ProcessHandle.current().pid() + "-" + UUID.randomUUID()));
        Tool.run("btrfs", "subvolume", "snapshot", tree, pin.tree);
        return pin;
    }

    /** Deletes the pins of an earlier safeadmin. */
    public void deleteStalePins() throws IOException {
        for (Path pin : OptionalFiles.list(pins(), "*")) {
            if (!String.valueOf(pin.getFileName())
                    .startsWith(ProcessHandle.current().pid() + "-")) {
                deleteSubvolume(pin);
            }
        }
    }

    public void promote(RecoveryPoint point) throws IOException {
        Tool.run("btrfs", "subvolume", "snapshot", of(point), promoted());
    }

    /**
     * Turns the promoted data into a point that does not expire, and from which the next catch-up
     * starts.
     */
    public void demote(long epochMillis) throws IOException {
        if (Files.exists(promoted())) {
            rollBack(addPoint(promoted(), epochMillis, RecoveryPoint.KEPT));
            deleteSubvolume(promoted());
            Tool.run("sync", "-f", root);
        }
    }

    void deleteAll() throws IOException {
        Files.deleteIfExists(compareAll());
        Files.deleteIfExists(skipped());
        deleteSubvolume(work());
        deleteSubvolume(promoted());
        for (Path directory : List.of(pins(), history())) {
            for (Path each : OptionalFiles.list(directory, "*")) {
                deleteSubvolume(each);
            }
            Files.deleteIfExists(directory);
        }
    }

    private static void deleteSubvolume(Path path) throws IOException {
        try {
            Tool.run("btrfs", "subvolume", "delete", path);
        } catch (IOException e) {
            if (!Files.notExists(path)) {
                throw e;
            }
        }
    }
}
