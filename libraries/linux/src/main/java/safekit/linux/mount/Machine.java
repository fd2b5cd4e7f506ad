package safekit.linux.mount;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import safekit.linux.sys.ProcFile;

/**
 * Checks whether this host has what the mounts over replicated directories need: a recent kernel,
 * /dev/fuse, and a way to abort FUSE connections.
 *
 * @param kernel the release of the kernel, as {@code uname -r} prints it
 * @param fuse whether /dev/fuse can be opened
 * @param control whether connections of FUSE mounts can be ended: below /sys, which is read-only in
 *     many containers
 */
public record Machine(String kernel, boolean fuse, boolean control) {
    private static final int MAJOR = 5;
    private static final int MINOR = 12;
    private static final Pattern RELEASE = Pattern.compile("(\\d{1,5})\\.(\\d{1,5})\\b.*");

    /**
     * A requirement that this host does not meet, in words for an administrator.
     *
     * @param hinders whether directories cannot be replicated without it
     */
    public record Lack(boolean hinders, String what, String why, String howToCorrect) {}

    /** Reads this host's kernel release and tries its FUSE support. Needs root. */
    public static Machine read() throws IOException {
        boolean fuse = opens(Path.of("/dev/fuse"));
        return new Machine(
                ProcFile.line(Path.of("/proc/sys/kernel/osrelease")),
                fuse,
                fuse && FuseConnections.areControlled());
    }

    /** Whether the device can be opened; opening it also loads the kernel's module. */
    private static boolean opens(Path device) {
        try {
            FileChannel.open(device, StandardOpenOption.READ, StandardOpenOption.WRITE).close();
            return true;
        } catch (IOException missing) {
            return false;
        }
    }

    /** The requirements that this host does not meet; empty when it meets all. */
    public List<Lack> lacks() {
        var lacks = new ArrayList<Lack>();
        if (isOld()) {
            lacks.add(
                    new Lack(
                            true,
                            "Linux %s is too old for replicated directories".formatted(kernel),
                            "they are protected with mount_setattr(2), which came with Linux 5.12",
                            "boot Linux 5.12 or newer"));
        }
        if (!fuse) {
            lacks.add(
                    new Lack(
                            true,
                            "/dev/fuse cannot be opened",
                            "a replicated directory is a FUSE mount while the node is primary",
                            "modprobe fuse; a container must be given the device"));
        } else if (!control) {
            lacks.add(
                    new Lack(
                            false,
                            "connections of FUSE mounts cannot be ended in /sys/fs/fuse/connections",
                            "when a module hangs, programs that wait for its files may hang until the machine restarts",
                            "mount it writable, or give this container CAP_SYS_ADMIN"));
        }
        return lacks;
    }

    /** Whether the kernel is older than 5.12; a release without a number counts as new. */
    private boolean isOld() {
        Matcher release = RELEASE.matcher(kernel);
        if (!release.matches()) {
            return false;
        }
        int major = Integer.parseInt(release.group(1));
        return major < MAJOR || (major == MAJOR && Integer.parseInt(release.group(2)) < MINOR);
    }
}
