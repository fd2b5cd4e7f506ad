package safekit.node.admin.replica.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import safekit.core.replication.replica.PointRetention;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.linux.file.VolumeSpace;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.admin.restore.PromotedCopies;

/**
 * The trees of one replica or history (docs/protocol/files.md). Each has the replicated directories
 * at their full paths, and the module's configuration.
 */
public record PointStore(Path root) {
    public static final String CONFIGURATION = "safekit-configuration";

    /** How many readers each point has; {@link #DELETING} while it is being deleted. */
    private static final Map<Path, Integer> READERS = new ConcurrentHashMap<>();

    private static final int DELETING = -1;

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
                Snapshots.of(root).create(work());
            } else {
                rollBack(points.getFirst());
            }
        }
    }

    /** Replaces the working copy. No receiver of another process may run. */
    public void rollBack(RecoveryPoint point) throws IOException {
        replaceWork(of(point));
    }

    void replaceWork(Path tree) throws IOException {
        deleteTree(work());
        copy(tree, work(), true);
    }

    RecoveryPoint addPoint(Path tree, long epochMillis, long id) throws IOException {
        List<RecoveryPoint> points = points();
        var point =
                new RecoveryPoint(
                        points.isEmpty() ? 1 : points.getFirst().number() + 1, epochMillis, id);
        copy(tree, of(point), false);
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
        thin(keepHours, Set.of());
    }

    /**
     * @param spared the numbers of points that must stay
     */
    public void thin(int keepHours, Set<Long> spared) throws IOException {
        for (RecoveryPoint each : PointRetention.expired(points(), keepHours, fill())) {
            if (!spared.contains(each.number())) {
                delete(each);
            }
        }
    }

    /** Leaves a point that is being read, and returns false then. */
    public boolean delete(RecoveryPoint point) throws IOException {
        if (READERS.putIfAbsent(of(point), DELETING) != null) {
            return false;
        }
        try {
            deleteTree(of(point));
            return true;
        } finally {
            READERS.remove(of(point));
        }
    }

    public boolean hasTrash() throws IOException {
        return !OptionalFiles.list(root.resolve(Snapshots.TRASH), "*").isEmpty();
    }

    /** Frees the space of deleted trees, where the file system does not do that by itself. */
    public void emptyTrash() throws IOException {
        for (Path each : OptionalFiles.list(root.resolve(Snapshots.TRASH), "*")) {
            // A working copy may have immutable files. chattr reports links, which have no flags.
            Tool.runUnlimited(
                    "sh",
                    "-c",
                    "rm -rf \"$0\" 2>/dev/null || { chattr -R -f -ia \"$0\"; rm -rf \"$0\"; }",
                    each);
        }
    }

    /** A recovery point that this process does not delete until this is closed. */
    public record Reading(Path tree) implements AutoCloseable {
        @Override
        public void close() {
            READERS.computeIfPresent(tree, (_, count) -> count == 1 ? null : count - 1);
        }
    }

    public Reading read(RecoveryPoint point) throws IOException {
        var reading = new Reading(of(point));
        if (READERS.merge(reading.tree, 1, (count, _) -> count == DELETING ? count : count + 1)
                != DELETING) {
            if (Files.exists(reading.tree)) {
                return reading;
            }
            reading.close();
        }
        throw new IOException("the recovery point of %s has just expired".formatted(point.time()));
    }

    /** A private copy of a recovery point, which outlasts the thinning of the history. */
    public record Pin(PointStore store, Path tree) implements PromotedCopies.Copy {
        @Override
        public void close() throws IOException {
            store.deleteTree(tree);
        }
    }

    public Pin pin(RecoveryPoint point) throws IOException {
        return pin(of(point));
    }

    public Pin pin(Path tree) throws IOException {
        var pin =
                new Pin(
                        this,
                        pins().resolve(ProcessHandle.current().pid() + "-" + UUID.randomUUID()));
        copy(tree, pin.tree, true);
        return pin;
    }

    /** Deletes the pins of an earlier safeadmin. */
    public void deleteStalePins() throws IOException {
        for (Path pin : OptionalFiles.list(pins(), "*")) {
            if (!String.valueOf(pin.getFileName())
                    .startsWith(ProcessHandle.current().pid() + "-")) {
                deleteTree(pin);
            }
        }
    }

    public void promote(RecoveryPoint point) throws IOException {
        copy(of(point), promoted(), true);
    }

    /**
     * Turns the promoted data into a point that does not expire, and from which the next catch-up
     * starts.
     */
    public void demote(long epochMillis) throws IOException {
        if (Files.exists(promoted())) {
            rollBack(addPoint(promoted(), epochMillis, RecoveryPoint.KEPT));
            deleteTree(promoted());
            Tool.run("sync", "-f", root);
        }
    }

    void deleteAll() throws IOException {
        Files.deleteIfExists(compareAll());
        Files.deleteIfExists(skipped());
        deleteTree(work());
        deleteTree(promoted());
        for (Path directory : List.of(pins(), history())) {
            for (Path each : OptionalFiles.list(directory, "*")) {
                deleteTree(each);
            }
            Files.deleteIfExists(directory);
        }
    }

    private void copy(Path tree, Path copy, boolean isWritable) throws IOException {
        Snapshots.of(root).copy(root, tree, copy, isWritable);
    }

    private void deleteTree(Path tree) throws IOException {
        Snapshots.of(root).delete(root, tree);
    }
}
