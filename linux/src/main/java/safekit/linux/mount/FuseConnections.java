package safekit.linux.mount;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import safekit.linux.sys.CallFailed;

/**
 * Aborts connections between FUSE mounts and their servers. A connection is named by the minor
 * device number of the mount.
 */
public final class FuseConnections {
    private static final Path CONTROL = Path.of("/sys/fs/fuse/connections");

    private FuseConnections() {}

    /**
     * Ends a connection: every waiting and every later request fails at once, nobody stays blocked.
     * The mount stays, dead.
     *
     * @param minor {@link Mount#minor} of the FUSE mount
     * @return whether there was such a connection
     */
    public static boolean abort(int minor) throws IOException {
        mountControl();
        Path abort = CONTROL.resolve(Integer.toString(minor)).resolve("abort");
        try {
            Files.writeString(abort, "1", StandardCharsets.US_ASCII, StandardOpenOption.WRITE);
            return true;
        } catch (NoSuchFileException gone) {
            return false;
        }
    }

    /** Whether {@link #abort} can work on this machine. */
    static boolean areControlled() throws IOException {
        try {
            mountControl();
        } catch (CallFailed notAllowed) {
            return false;
        }
        Mount control = MountTable.read().top(CONTROL);
        return control != null && !control.options().contains("ro");
    }

    /**
     * Mounts the control file system of FUSE if it is missing: systemd mounts it at boot, but in a
     * container nobody does.
     */
    private static void mountControl() throws IOException {
        if (MountTable.read().top(CONTROL) == null) {
            MountCalls.mount("fusectl", CONTROL, "fusectl");
        }
    }
}
