package safekit.linux.mount;

import java.io.IOException;
import java.nio.file.Path;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.Files;
import safekit.linux.sys.OpenFlags;

/**
 * Keeps a mount busy, so that unmounting it fails. A lazy unmount still succeeds, but the file
 * system then remains reachable through {@link #path}.
 */
public record PinnedMount(Mount mount, int descriptor) implements AutoCloseable {

    /** Pins a mount that no other one covers. This causes no I/O on it. */
    public static PinnedMount of(Mount mount) throws IOException {
        int descriptor = Files.open(mount.point(), OpenFlags.PATH);
        if (descriptor < 0) {
            throw new CallFailed(mount.point(), -descriptor);
        }
        return new PinnedMount(mount, descriptor);
    }

    /** The root of the mount, also for other processes of root. */
    public Path path() {
        return Path.of("/proc/%s/fd/%s".formatted(ProcessHandle.current().pid(), descriptor));
    }

    /** False after a lazy unmount. The kernel does not reuse the id of a pinned mount. */
    public boolean isAttached() throws IOException {
        return MountTable.read().byId(mount.id()) != null;
    }

    @Override
    public void close() {
        int _ = Files.close(descriptor);
    }
}
