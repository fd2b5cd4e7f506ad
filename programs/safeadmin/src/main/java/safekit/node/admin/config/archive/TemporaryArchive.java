package safekit.node.admin.config.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.linux.file.FileTree;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.ExportedFile;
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
        ExportedFile.write(target, owner, out -> Files.copy(file, out));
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
