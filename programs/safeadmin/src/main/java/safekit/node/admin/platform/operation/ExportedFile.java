package safekit.node.admin.platform.operation;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.linux.file.PinnedPath;

/**
 * Writes a file that a caller has named: a new one, which only its owner can read. Another account
 * may own its directory, so the file is only used through the descriptor that has created it.
 */
public final class ExportedFile {
    /** Writes the content of a file. */
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    private ExportedFile() {}

    /**
     * @param owner null for the user of this process
     */
    public static void write(Path target, @Nullable UserPrincipal owner, Content content)
            throws IOException, CommandFailed {
        try (PinnedPath directory = directoryOf(target);
                PinnedPath file = create(directory, target)) {
            boolean saved = false;
            try {
                try (var out = new BufferedOutputStream(Files.newOutputStream(file.path()))) {
                    content.writeTo(out);
                }
                FileTree.sync(file.path());
                DurableFile.syncDirectory(directory.path());
                if (owner != null) {
                    Files.setOwner(file.path(), owner);
                }
                saved = true;
            } finally {
                if (!saved) {
                    Files.deleteIfExists(directory.path().resolve(target.getFileName()));
                }
            }
        }
    }

    /** Fails as {@link #write} would for this name, before the content is prepared. */
    public static void check(Path target) throws IOException, CommandFailed {
        if (Files.isDirectory(target)) {
            throw new CommandFailed(Problem.Code.CONFLICT, target + " is a directory")
                    .advise("give the name of a new file");
        }
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw exists(target);
        }
        if (!Files.isDirectory(FileTree.parent(target))) {
            throw noDirectory(target);
        }
        directoryOf(target).close();
    }

    /** Follows an account's link only to a directory of that account, as in a user's home. */
    private static PinnedPath directoryOf(Path target) throws IOException, CommandFailed {
        Path parent = FileTree.parent(target);
        try {
            return PinnedPath.open(parent);
        } catch (NoSuchFileException _) {
            throw noDirectory(target);
        } catch (PinnedPath.UntrustedLink link) {
            Path changeable = PinnedPath.otherWriter(parent).orElseThrow(() -> link).component();
            Object account = Files.getAttribute(changeable, "unix:uid", LinkOption.NOFOLLOW_LINKS);
            try (PinnedPath directory = PinnedPath.open(parent.toRealPath())) {
                if (!account.equals(0) && account.equals(directory.status().uid)) {
                    return directory.resolve(Path.of("."));
                }
            }
            throw new CommandFailed(Problem.Code.CONFLICT, target + " cannot be created")
                    .because(String.valueOf(link.getMessage()))
                    .advise("give a path without that link");
        }
    }

    private static PinnedPath create(PinnedPath directory, Path target)
            throws IOException, CommandFailed {
        if (Files.isDirectory(target)) {
            throw exists(target);
        }
        try {
            return directory.createFile(String.valueOf(target.getFileName()));
        } catch (FileAlreadyExistsException _) {
            throw exists(target);
        }
    }

    private static CommandFailed exists(Path target) {
        return new CommandFailed(Problem.Code.CONFLICT, target + " already exists")
                .advise("remove it first, or give another name");
    }

    private static CommandFailed noDirectory(Path target) {
        return new CommandFailed(Problem.Code.NOT_FOUND, target + " cannot be created")
                .because("there is no directory " + FileTree.parent(target));
    }
}
