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
import safekit.linux.mount.Mount;
import safekit.linux.mount.MountTable;
import safekit.linux.mount.PinnedMount;
import safekit.linux.view.SnapshotReaders;
import safekit.linux.view.SnapshotStore;
import safekit.linux.view.TreeSnapshot;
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
    private boolean detached;
    private volatile boolean begun;
    private volatile boolean finished;

    /**
     * What to freeze.
     *
     * @param directories in the order of the configuration
     * @param storage where up to {@code limit} bytes of old data are saved
     * @param reader the process that must see the snapshots
     */
    public record Source(
            String module,
            SnapshotTree tree,
            Map<Path, LowerTree> directories,
            Path storage,
            long limit,
            long reader) {}

    Freeze(Source source, BooleanSupplier primaryWaits) throws IOException {
        this.source = source;
        store = new SnapshotStore(source.storage, source.limit, source.directories, primaryWaits);
    }

    /** Called by the applier thread, between two frames. */
    void begin() {
        source.directories.forEach(
                (path, tree) ->
                        snapshots.put(
                                path,
                                new TreeSnapshot(
                                        tree,
                                        store,
                                        new SnapshotReaders(path, tree, source.reader))));
        source.tree.setSnapshots(List.copyOf(snapshots.values()));
        Threads.start("snapshot", this::run);
    }

    private void run() throws InterruptedException {
        try {
            serve();
            unmount();
            store.close();
            source.tree.setSnapshots(List.of());
            if (failure().isEmpty()) {
                snapshots.values().forEach(TreeSnapshot::touchChanged);
            }
            unread =
                    snapshots.entrySet().stream()
                            .filter(each -> !each.getValue().readers.hasRead())
                            .map(Map.Entry::getKey)
                            .toList();
            snapshots.values().forEach(each -> each.readers.close());
            snapshots.clear();
            finished = true;
            while (!mounts.isEmpty()) {
                mounts.removeLast().closeDetached();
            }
        } catch (IOException failed) {
            throw new UncheckedIOException("a snapshot cannot be removed", failed);
        }
    }

    private void serve() {
        try {
            mount();
            while (!store.hasEnded()) {
                store.requireSpace(0);
                for (TreeSnapshot each : snapshots.values()) {
                    each.readers.poll();
                }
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
                mounts.add(FuseMount.mount(each.getKey(), source.module, each.getValue()));
                pins.add(mounts.getLast().pin());
                requireVisible(pins.getLast().mount());
            }
        }
    }

    private void requireVisible(Mount snapshot) throws IOException {
        if (MountTable.of(Path.of("/proc/" + source.reader)).mounts().stream()
                .noneMatch(each -> each.device().equals(snapshot.device()))) {
            throw new IOException(
                    "the snapshot of %s does not reach the command's mount namespace: run the command on the host"
                            .formatted(snapshot.point()));
        }
    }

    /** Ends the freeze, and returns when the directories are no longer covered. */
    public synchronized void unmount() throws IOException {
        abort(Secondary.ROLE_CHANGED);
        if (!detached) {
            detached = true;
            pins.forEach(PinnedMount::close);
            pins.clear();
            for (FuseMount each : mounts) {
                boolean _ = each.detach(); // Somebody else may have done it.
            }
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
    public synchronized void abortIfMissed() throws IOException {
        if (begun && !store.hasEnded()) {
            for (var each : snapshots.entrySet()) {
                String mistake = each.getValue().readers.mistake();
                if (!mistake.isEmpty()) {
                    abort("the snapshot of %s was not read: %s".formatted(each.getKey(), mistake));
                }
            }
        }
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
