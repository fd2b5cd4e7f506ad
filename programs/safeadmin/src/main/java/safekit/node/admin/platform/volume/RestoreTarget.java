package safekit.node.admin.platform.volume;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.linux.file.FileStatus;
import safekit.linux.file.FileTree;
import safekit.linux.file.PinnedPath;
import safekit.linux.sys.CallFailed;
import safekit.node.local.Reporter;

/**
 * The directory that an administrator has chosen for restored files. Only root may enter it: a
 * private parent may have been a file's only protection, and nosuid a program's.
 */
public final class RestoreTarget {
    private static final int PRIVATE = 0700;
    private static final int STICKY = 01000;

    private RestoreTarget() {}

    /** Pins the target, and creates it if it is missing. */
    public static PinnedPath open(Path target) throws IOException {
        try {
            return PinnedPath.open(target);
        } catch (NoSuchFileException missing) {
            try (PinnedPath parent = PinnedPath.createDirectories(FileTree.parent(target), 0755)) {
                return parent.resolveOrCreate(target.getName(target.getNameCount() - 1), PRIVATE);
            }
        }
    }

    /** Whether the target is missing or an empty directory. Changes nothing. */
    public static boolean isFree(Path target) throws IOException {
        try (PinnedPath pinned = PinnedPath.open(target)) {
            return pinned.status().isDirectory() && pinned.names().isEmpty();
        } catch (NoSuchFileException missing) {
            return true;
        }
    }

    /** Gives an empty directory to root, with mode 700. */
    public static void makePrivate(PinnedPath target, Reporter reporter)
            throws IOException, CommandFailed {
        FileStatus before = target.status();
        if (!before.isDirectory() || !target.names().isEmpty()) {
            throw refusal(target, "is not an empty directory");
        }
        if ((before.mode & STICKY) != 0) {
            throw refusal(target, "is shared with other accounts, and the copy must be private");
        }
        if (target.isPrivate()) {
            return;
        }
        String cause = "its volume ignores owners and modes";
        try {
            target.setAccess(0, before.gid, PRIVATE);
        } catch (CallFailed refused) {
            cause = CallFailed.text(refused.errno());
        }
        if (target.hasOtherWriter()) {
            throw refusal(target, "cannot be protected from other accounts").because(cause);
        }
        if (!target.names().isEmpty()) {
            throw refusal(target, "is no longer empty");
        }
        reporter.warn(
                target.isPrivate()
                        ? "%s now belongs to root and has mode 700, to keep the copy private"
                                .formatted(target)
                        : "Warning: other accounts can read %s: %s".formatted(target, cause));
    }

    private static CommandFailed refusal(PinnedPath target, String what) {
        return new CommandFailed(Code.CONFLICT, target + " " + what)
                .advise("name a new directory on a local volume");
    }
}
