package safekit.node.admin.replica.store;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.core.replication.replica.ReplicaLog;
import safekit.node.admin.platform.module.OptionalFiles;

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
        deleteSubvolume(work());
        Tool.run("btrfs", "subvolume", "snapshot", of(point), work());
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

    public void delete(RecoveryPoint point) throws IOException {
        deleteSubvolume(of(point));
    }

    /** A private copy of a recovery point, which outlasts the thinning of the history. */
    public record Pin(Path tree) implements Closeable {
        @Override
        public void close() throws IOException {
            deleteSubvolume(tree);
        }
    }

    public Pin pin(RecoveryPoint point) throws IOException {
        var pin = new Pin(pins().resolve(ProcessHandle.current().pid() + "-" + UUID.randomUUID()));
        Tool.run("btrfs", "subvolume", "snapshot", of(point), pin.tree);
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

    /** Turns the promoted data into a recovery point, from which the next catch-up starts. */
    public void demote(long epochMillis) throws IOException {
        if (Files.exists(promoted())) {
            rollBack(addPoint(promoted(), epochMillis, ReplicaLog.NONE));
            deleteSubvolume(promoted());
            Tool.run("sync", "-f", root);
        }
    }

    void deleteAll() throws IOException {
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
