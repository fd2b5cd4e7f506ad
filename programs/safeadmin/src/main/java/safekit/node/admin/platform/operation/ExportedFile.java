package safekit.node.admin.platform.operation;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;

/** Writes a file that a caller has named: a new one, which only its owner can read. */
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
        create(target);
        boolean saved = false;
        try {
            try (OutputStream file = Files.newOutputStream(target, LinkOption.NOFOLLOW_LINKS);
                    OutputStream out = new BufferedOutputStream(file)) {
                content.writeTo(out);
            }
            FileTree.sync(target);
            DurableFile.syncDirectory(FileTree.parent(target));
            if (owner != null) {
                Files.getFileAttributeView(
                                target, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                        .setOwner(owner);
            }
            saved = true;
        } finally {
            if (!saved) {
                Files.deleteIfExists(target);
            }
        }
    }

    /** Fails as {@link #write} would for this name, before the content is prepared. */
    public static void check(Path target) throws CommandFailed {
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
    }

    private static void create(Path target) throws IOException, CommandFailed {
        var mode = PosixFilePermissions.fromString("rw-------");
        try {
            Files.createFile(target, PosixFilePermissions.asFileAttribute(mode));
        } catch (FileAlreadyExistsException _) {
            throw exists(target);
        } catch (NoSuchFileException _) {
            throw noDirectory(target);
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
