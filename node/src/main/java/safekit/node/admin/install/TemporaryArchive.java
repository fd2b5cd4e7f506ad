package safekit.node.admin.install;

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
import safekit.node.disk.DurableFile;
import safekit.node.disk.FileTree;
import safekit.node.home.Home;

/**
 * A private place for a {@code .safe} file that is being uploaded or downloaded. Closing deletes
 * it, and so does the next start of safeadmin.
 */
public final class TemporaryArchive implements AutoCloseable {
    private final Path file;

    public TemporaryArchive(Home home, String module) throws IOException, CommandFailed {
        String name = Modules.valid(module) + ".safe";
        Path transfers = FileTree.createPrivateDirectory(home.var().resolve("deliveries"));
        file = Files.createTempDirectory(transfers, "transfer").resolve(name);
    }

    public Path file() {
        return file;
    }

    /** Packs a module's directory, without its key. */
    public void pack(Path directory) throws IOException {
        ModuleArchive.pack(directory, file);
    }

    /**
     * Copies the archive to a new file that only its owner can read.
     *
     * @param owner null for the user of safeadmin
     */
    public void saveAs(Path target, @Nullable UserPrincipal owner)
            throws IOException, CommandFailed {
        create(target);
        boolean saved = false;
        try {
            try (OutputStream out = Files.newOutputStream(target, LinkOption.NOFOLLOW_LINKS)) {
                Files.copy(file, out);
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

    private static void create(Path target) throws IOException, CommandFailed {
        var mode = PosixFilePermissions.fromString("rw-------");
        try {
            Files.createFile(target, PosixFilePermissions.asFileAttribute(mode));
        } catch (FileAlreadyExistsException exists) {
            throw new CommandFailed(Problem.Code.CONFLICT, target + " already exists")
                    .advise("remove it first, or give another name");
        } catch (NoSuchFileException missing) {
            throw new CommandFailed(Problem.Code.NOT_FOUND, target + " cannot be created")
                    .because("there is no directory " + FileTree.parent(target));
        }
    }

    /** Stores the file that a network client has sent, unless it unpacks to too much data. */
    public void receive(byte[] upload) throws IOException, CommandFailed {
        Files.write(file(), upload);
        ModuleArchive.checkUpload(file());
    }

    @Override
    public void close() throws IOException {
        FileTree.delete(FileTree.parent(file));
    }
}
