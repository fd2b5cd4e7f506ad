package safekit.replication.secondary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.linux.file.LowerTree;
import safekit.linux.fuse.FuseMount;
import safekit.linux.fuse.SnapshotStore;
import safekit.linux.fuse.TreeSnapshot;
import safekit.linux.mount.PinnedMount;
import safekit.replication.settings.FrozenFiles;
import safekit.replication.tree.SnapshotTree;

/**
 * Shows the secondary's files as they were at one instant, for a backup or a drill, by mounting a
 * snapshot over each directory. Changes are applied below as usual, so a takeover only has to
 * unmount them. Thread-safe.
 */
public final class Freeze implements FrozenFiles {
    private static final Duration POLL = Duration.ofMillis(50);

    private final Source source;
    private final SnapshotStore store;
    private final List<FuseMount> mounts = new ArrayList<>();
    private final List<PinnedMount> pins = new ArrayList<>();
    private final Map<Path, TreeSnapshot> snapshots = new LinkedHashMap<>();
    private volatile List<Path> unread = List.of();
    private volatile boolean begun;
    private volatile boolean finished;

    /**
     * What to freeze.
     *
     * @param directories in the order of the configuration
     * @param storage where up to {@code limit} bytes of old data are saved
     */
    public record Source(
            String module,
            SnapshotTree tree,
            Map<Path, LowerTree> directories,
            Path storage,
            long limit) {}

    Freeze(Source source, BooleanSupplier primaryWaits) throws IOException {
        this.source = source;
        store = new SnapshotStore(source.storage, source.limit, source.directories, primaryWaits);
    }

    /** Called by the applier thread, between two frames. */
    void begin() {
        source.directories.forEach(
                (path, tree) -> snapshots.put(path, new TreeSnapshot(tree, store)));
        source.tree.setSnapshots(List.copyOf(snapshots.values()));
        Threads.start("snapshot", this::run);
    }

    private void run() {
        try (store) {
            serve();
            source.tree.setSnapshots(List.of());
            unmount();
        } catch (IOException failed) {
            throw new UncheckedIOException("a snapshot cannot be removed", failed);
        }
        unread =
                snapshots.entrySet().stream()
                        .filter(each -> !each.getValue().wasRead())
                        .map(Map.Entry::getKey)
                        .toList();
        snapshots.clear();
        finished = true;
    }

    private void serve() {
        try {
            mount();
            while (!store.hasEnded()) {
                store.requireSpace(0);
                begun = true;
                Poll.pause(POLL);
            }
        } catch (IOException failed) {
            abort(String.valueOf(failed.getMessage()));
        }
    }

    private synchronized void mount() throws IOException {
        for (var each : snapshots.entrySet()) {
            if (!store.hasEnded()) {
                mounts.add(each.getValue().mount(each.getKey(), source.module));
                pins.add(mounts.getLast().pin());
            }
        }
    }

    /** Ends the freeze, and returns when the directories are no longer covered. */
    public synchronized void unmount() throws IOException {
        abort(Secondary.ROLE_CHANGED);
        while (!pins.isEmpty()) {
            pins.removeLast().close();
        }
        while (!mounts.isEmpty()) {
            mounts.getLast().abort(); // Closing would first wait for copies in other namespaces.
            mounts.removeLast().close();
        }
    }

    @Override
    public boolean hasBegun() {
        return begun;
    }

    @Override
    public boolean isFinished() {
        return finished;
    }

    @Override
    public long savedBytes() {
        return store.bytes();
    }

    @Override
    public List<Path> unread() {
        return unread;
    }

    @Override
    public String failure() {
        return store.failure();
    }

    @Override
    public synchronized void release() throws IOException {
        for (int i = 0; i < pins.size(); i++) {
            if (!pins.get(i).isAttached() || mounts.get(i).hasEnded()) {
                abort("the snapshot at %s was unmounted".formatted(pins.get(i).mount().point()));
            }
        }
        store.end("");
    }

    @Override
    public void abort(String why) {
        store.end(why);
    }
}
