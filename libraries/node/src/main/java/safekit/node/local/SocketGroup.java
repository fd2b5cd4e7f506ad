package safekit.node.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;

/**
 * Lets root and one group connect to a socket, and follows the group when it is created, renumbered
 * or deleted while safeadmin runs.
 */
public final class SocketGroup {
    private static final System.Logger LOG = System.getLogger(SocketGroup.class.getName());
    private static final Path LOCAL_GROUPS = Path.of("/etc/group");
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** A directory service such as LDAP is asked once in this many polls. */
    private static final int POLLS_PER_LOOKUP = 60;

    private SocketGroup() {}

    /** Sets the socket's group now, and keeps it current while {@code open} is true. */
    public static void maintain(Path socket, String group, BooleanSupplier open)
            throws IOException {
        long modified = lastModified();
        apply(socket, group);
        Threads.start("socket group", () -> poll(socket, group, open, modified));
    }

    private static long lastModified() {
        return LOCAL_GROUPS.toFile().lastModified();
    }

    private static void poll(Path socket, String group, BooleanSupplier open, long applied) {
        long seen = applied;
        for (long polls = 1; open.getAsBoolean(); polls++) {
            long modified = lastModified();
            if (modified != seen || polls % POLLS_PER_LOOKUP == 0) {
                seen = modified;
                try {
                    apply(socket, group);
                } catch (IOException e) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "the group {0} is not applied: {1}",
                            group,
                            e);
                }
            }
            Poll.pause(POLL_INTERVAL);
        }
    }

    private static void apply(Path socket, String name) throws IOException {
        var view = Files.getFileAttributeView(socket, PosixFileAttributeView.class);
        var accounts = socket.getFileSystem().getUserPrincipalLookupService();
        String mode;
        try {
            GroupPrincipal group = accounts.lookupPrincipalByGroupName(name);
            if (!view.readAttributes().group().equals(group)) {
                view.setGroup(group);
            }
            mode = "rw-rw----";
        } catch (UserPrincipalNotFoundException e) {
            mode = "rw-------"; // The number of a deleted group may be given to another one.
        }
        var permissions = PosixFilePermissions.fromString(mode);
        if (!view.readAttributes().permissions().equals(permissions)) {
            view.setPermissions(permissions);
        }
    }
}
