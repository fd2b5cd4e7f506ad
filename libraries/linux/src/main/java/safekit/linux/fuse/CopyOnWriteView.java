package safekit.linux.fuse;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import safekit.linux.file.LowerTree;
import safekit.linux.file.PinnedPath;
import safekit.linux.mount.MountCalls;
import safekit.linux.view.Skeleton;

/**
 * A writable, throw-away view of a directory that does not change meanwhile. Unlike overlayfs,
 * which copies a whole file when it is opened for writing, it stores only what is written.
 *
 * <p>The view is an ordinary {@link FuseMount} of a {@link Skeleton} in the scratch directory, and
 * {@link ViewRequests} fills in the data that has not been overwritten. The source is reached only
 * through a read-only mount. Inode numbers and ctimes differ from the source's, and fsync does
 * nothing. The serving process must not use the view itself.
 */
public final class CopyOnWriteView implements Closeable {
    /** Differs from {@link FuseMount#TYPE}, or the view would be reported as a stale mount. */
    public static final String TYPE = "fuse.cow";

    private final List<Closeable> resources = new ArrayList<>();

    private CopyOnWriteView() {}

    /**
     * Mounts a view of {@code source}, without the mounts below it. It keeps the source's nosuid,
     * nodev and noexec.
     *
     * @param restrictions added to those of the source, such as {@link MountCalls#NO_SETUID}
     * @param scratch an empty directory on a file system that can be replicated; the caller deletes
     *     its contents after {@link #close}
     */
    public static CopyOnWriteView mount(
            PinnedPath source, long restrictions, Path scratch, Path mountPoint)
            throws IOException {
        var view = new CopyOnWriteView();
        try {
            view.open(source, restrictions, scratch, mountPoint.toRealPath());
            return view;
        } catch (IOException e) {
            view.close();
            throw e;
        }
    }

    private void open(PinnedPath source, long restrictions, Path scratch, Path mountPoint)
            throws IOException {
        int readOnly = MountCalls.cloneReadOnly(source);
        resources.add(() -> MountCalls.close(readOnly));
        LowerTree original =
                own(
                        LowerTree.openSnapshot(
                                Path.of("/proc/self/fd/" + readOnly), source.realPath()));
        LowerTree tree = own(LowerTree.open(Files.createDirectory(scratch.resolve("tree"))));
        LowerTree staging = own(LowerTree.open(Files.createDirectory(scratch.resolve("staging"))));
        var requests = new ViewRequests(original, tree, Skeleton.create(original, tree, staging));
        resources.add(requests);
        FuseMount.allowManyFiles();
        resources.add(
                FuseMount.mount(
                        mountPoint,
                        "view",
                        TYPE,
                        requests.served,
                        FuseMount.restrictions(original) | restrictions,
                        CopyOnWriteView::fail));
    }

    private LowerTree own(LowerTree tree) {
        resources.add(tree);
        return tree;
    }

    private static void fail(Throwable cause) {
        throw new IllegalStateException("the copy-on-write view cannot be served", cause);
    }

    /** Unmounts the view, even while it is in use. */
    @Override
    public synchronized void close() throws IOException {
        while (!resources.isEmpty()) {
            resources.getLast().close();
            resources.removeLast();
        }
    }
}
