package safekit.linux.mount;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import safekit.linux.file.PinnedPath;

/**
 * Keeps a mount busy, so that unmounting it fails. A lazy unmount still succeeds, but the file
 * system then remains reachable through {@link #path}.
 */
public record PinnedMount(Mount mount, PinnedPath root) implements AutoCloseable {

    /** Pins a mount that no other one covers. This causes no I/O on it. */
    public static PinnedMount of(Mount mount) throws IOException {
        PinnedPath root = PinnedPath.open(Path.of(mount.point()));
        try {
            // The owner of a parent directory can make the path lead to another file system.
            if (!Files.readAllLines(Path.of("/proc/self/fdinfo/" + root.descriptor()))
                    .contains("mnt_id:\t" + mount.id())) {
                throw new IOException(mount.point() + " no longer leads to its mount");
            }
            return new PinnedMount(mount, root);
        } catch (IOException e) {
            root.close();
            throw e;
        }
    }

    /** The root of the mount, also for other processes of root. */
    public Path path() {
        return root.path();
    }

    /** False after a lazy unmount. The kernel does not reuse the id of a pinned mount. */
    public boolean isAttached() throws IOException {
        return MountTable.read().byId(mount.id()) != null;
    }

    @Override
    public void close() {
        root.close();
    }
}
