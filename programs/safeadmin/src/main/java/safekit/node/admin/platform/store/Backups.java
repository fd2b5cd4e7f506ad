package safekit.node.admin.platform.store;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;

/** Copies of files whose content is about to be replaced by that of another node. */
public final class Backups {
    private static final System.Logger LOG = System.getLogger(Backups.class.getName());
    private static final String SUFFIX = ".replaced-";

    private Backups() {}

    /** Copies the file, if it exists, to the first free name {@code FILE.replaced-N}. */
    public static void keep(Path file) throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        byte[] content = Files.readAllBytes(file);
        for (int number = 1; ; number++) {
            Path backup = file.resolveSibling(file.getFileName() + SUFFIX + number);
            if (!Files.exists(backup)) {
                DurableFile.writePrivately(backup, content);
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0} is replaced by the version of another node, and was saved as {1}",
                        file,
                        backup);
                return;
            }
            if (Files.mismatch(file, backup) < 0) {
                return;
            }
        }
    }

    /** The backups of httpd.conf, user.conf and group.conf in this directory. */
    public static List<Path> in(Path directory) throws IOException {
        return in(directory, "{httpd,user,group}.conf");
    }

    static List<Path> of(Path file) throws IOException {
        return in(FileTree.parent(file), String.valueOf(file.getFileName()));
    }

    private static List<Path> in(Path directory, String glob) throws IOException {
        var backups = new ArrayList<Path>();
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> files =
                    Files.newDirectoryStream(directory, glob + SUFFIX + "*")) {
                files.forEach(backups::add);
            }
        }
        backups.sort(null);
        return backups;
    }
}
