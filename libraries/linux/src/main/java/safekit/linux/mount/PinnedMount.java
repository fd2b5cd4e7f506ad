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
            if (!isOn(root, mount)) {
                throw new IOException(mount.point() + " no longer leads to its mount");
            }
            return new PinnedMount(mount, root);
        } catch (IOException e) {
            root.close();
            throw e;
        }
    }

    /** Pins the snapshot that covers a module's directory. Fails if the path leads elsewhere. */
    public static PinnedMount ofSnapshot(Path directory, String module) throws IOException {
        try (PinnedPath reached = PinnedPath.open(directory)) {
            for (Mount mount : MountTable.read().mounts()) {
                if (mount.isSnapshot()
                        && mount.source().equals("safekit:" + module)
                        && mount.point().equals(reached.realPath().toString())
                        && isOn(reached, mount)) {
                    return of(mount);
                }
            }
        }
        throw new IOException(directory + " does not lead to its snapshot");
    }

    private static boolean isOn(PinnedPath file, Mount mount) throws IOException {
        return Files.readAllLines(Path.of("/proc/self/fdinfo/" + file.descriptor()))
                .contains("mnt_id:\t" + mount.id());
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
