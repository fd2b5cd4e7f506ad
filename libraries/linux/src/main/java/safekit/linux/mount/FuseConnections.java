package safekit.linux.mount;

import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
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
        try {
            Files.writeString(
                    abortFile(minor), "1", StandardCharsets.US_ASCII, StandardOpenOption.WRITE);
            return true;
        } catch (NoSuchFileException gone) {
            return false;
        }
    }

    /**
     * Can abort one connection for as long as it is open. The kernel gives the number of a mount
     * that is gone to the next mount, so aborting by number could hit that one.
     */
    public static final class Handle implements Closeable {
        private @Nullable FileOutputStream control;
        private @Nullable IOException unavailable;

        /**
         * Takes hold of a connection whose mount exists now. Where connections cannot be
         * controlled, only {@link #abort} fails.
         */
        public Handle(int minor) {
            try {
                mountControl();
                control = new FileOutputStream(abortFile(minor).toFile());
            } catch (IOException e) {
                unavailable = e;
            }
        }

        /** Ends the connection, unless it has ended already. */
        public synchronized void abort() throws IOException {
            if (unavailable != null) {
                throw new IOException(unavailable.getMessage(), unavailable);
            }
            if (control != null) {
                control.write('1');
            }
        }

        @Override
        public synchronized void close() throws IOException {
            if (control != null) {
                control.close();
                control = null;
            }
        }
    }

    private static Path abortFile(int minor) {
        return CONTROL.resolve(Integer.toString(minor)).resolve("abort");
    }

    /** Whether {@link #abort} can work on this machine. */
    static boolean areControlled() throws IOException {
        try {
            mountControl();
        } catch (CallFailed | NoSuchFileException notAllowed) {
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
