package safekit.replication.tree;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.function.IntFunction;
import safekit.core.replication.FileId;
import safekit.core.replication.Path;
import safekit.linux.file.FileFlags;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.Errno;

/**
 * Explains to an administrator why something could not be done with replicated files.
 *
 * @param directories path of each replicated directory
 */
public record FailureMessages(TreeAccess tree, IntFunction<String> directories) {
    /** With this many free bytes, the disk is not too full for a name or an extended attribute. */
    private static final long MIN_FREE_BYTES = 4 << 20;

    /** The reason without the file, for messages that name the file themselves. */
    public static String reason(Throwable failure) {
        return failure instanceof FileFailed failed ? failed.reason() : "" + failure.getMessage();
    }

    /**
     * The reason with the path of the file. If the whole disk is concerned, it names the replicated
     * directory.
     */
    public String of(Throwable failure) {
        if (failure instanceof NoSuchFileException) {
            return "a replicated file is unexpectedly missing";
        }
        if (!(failure instanceof FileFailed failed)) {
            return "" + failure.getMessage();
        }
        FileId file = failed.file();
        if (file == null) {
            return failed.reason();
        }
        String root = directories.apply(HandleTree.directory(file));
        return switch (failed.errno()) {
            case Errno.ENOSPC -> noSpace(failed, file, root);
            case Errno.E2BIG,
                    Errno.EFBIG,
                    Errno.EMLINK,
                    Errno.ENAMETOOLONG,
                    Errno.EOPNOTSUPP,
                    Errno.ERANGE ->
                    "%s (%s)"
                            .formatted(
                                    cannotStore(failed, file, root),
                                    CallFailed.text(failed.errno()));
            case Errno.EXDEV ->
                    path(failed, file, root)
                            + " is a btrfs subvolume or a mount point, which cannot be replicated";
            case Errno.EDQUOT -> "the disk quota of %s is used up".formatted(root);
            case Errno.EROFS -> "the file system of %s is read-only".formatted(root);
            case Errno.EIO -> "the disk of %s fails at %s".formatted(root, at(failed, file, root));
            default -> at(failed, file, root);
        };
    }

    /** Says that flags of chattr forbid changes of a file on this node. */
    public String locked(FileId file, int flags) {
        String path = directories.apply(HandleTree.directory(file)) + relativePath(file);
        return path
                + " has the flag "
                + FileFlags.words(flags)
                + " here (chattr): replication still changes it, but an application cannot";
    }

    /**
     * The kernel also answers ENOSPC when no inode is free, when the extended attributes of a file
     * exceed their block, and when the index of a directory is full.
     */
    private String noSpace(FileFailed failed, FileId file, String root) {
        String full = "the disk of %s is full".formatted(root);
        TreeAccess.Space free;
        try {
            free = tree.space(HandleTree.directory(file));
        } catch (IOException unknown) {
            return full;
        }
        boolean name = !failed.nameSuffix().isEmpty();
        if (free.bytes() < MIN_FREE_BYTES) {
            return full;
        }
        if (name && !free.inodes()) {
            return "the file system of %s has no free inodes".formatted(root);
        }
        return name || !failed.subject().isEmpty()
                ? "%s, although %d MiB are free"
                        .formatted(cannotStore(failed, file, root), free.bytes() >> 20)
                : full;
    }

    private String cannotStore(FileFailed failed, FileId file, String root) {
        String what = failed.subject().isEmpty() ? "it" : failed.subject();
        return path(failed, file, root) + ": the file system cannot store " + what;
    }

    private String at(FileFailed failed, FileId file, String root) {
        return path(failed, file, root) + ": " + failed.reason();
    }

    private String path(FileFailed failed, FileId file, String root) {
        return root + relativePath(file) + failed.nameSuffix();
    }

    public String path(FileId file) {
        return directories.apply(HandleTree.directory(file)) + relativePath(file);
    }

    private String relativePath(FileId file) {
        try {
            Optional<Path> path = tree.path(file);
            var relativePath = new StringBuilder();
            path.ifPresent(
                    known -> known.names().forEach(name -> relativePath.append('/').append(name)));
            return path.isPresent() ? relativePath.toString() : "/(a file without a name)";
        } catch (IOException unknown) {
            return "/(inode %d)".formatted(HandleTree.inode(file));
        }
    }
}
