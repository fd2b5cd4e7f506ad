package safekit.linux.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.Directories;
import safekit.linux.sys.Scratch;

/** Copies, deletes and lists whole directories. Symbolic links are not followed. */
public final class FileTree {
    private static final int WORKING_DIRECTORY = -100;
    private static final int EXCHANGE = 2;
    private static final int DELETE_PASSES = 3;

    private FileTree() {}

    /** The directory that holds the path. For the root it is the root itself. */
    public static Path parent(Path path) {
        Path absolute = path.toAbsolutePath();
        Path parent = absolute.getParent();
        return parent == null ? absolute : parent;
    }

    /** The regular files in the directory and below, sorted. None when it is missing. */
    public static List<Path> files(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS))
                    .sorted()
                    .toList();
        }
    }

    /**
     * Copies files with their modes, owners and dates, and the access rights of their directories.
     * On return the files are on the disk. The target can exist.
     */
    public static void copy(Path from, Path to) throws IOException {
        copy(files(from), from, to);
    }

    /** Copies only these files of the directory, as {@link #copy(Path, Path)} copies all. */
    public static void copy(List<Path> files, Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (Path file : files) {
            Path target = to.resolve(from.relativize(file));
            Files.createDirectories(parent(target));
            Files.copy(
                    file,
                    target,
                    StandardCopyOption.COPY_ATTRIBUTES,
                    StandardCopyOption.REPLACE_EXISTING);
            sync(target);
        }
        for (Path directory : directoriesOf(files, from)) {
            copyAccess(directory, to.resolve(from.relativize(directory)));
        }
    }

    /** The directories that hold these files, up to and including {@code top}; deepest first. */
    public static List<Path> directoriesOf(List<Path> files, Path top) {
        var directories = new TreeSet<Path>(Comparator.reverseOrder());
        for (Path file : files) {
            Path above = file.getParent();
            while (above != null && above.startsWith(top) && directories.add(above)) {
                above = above.getParent();
            }
        }
        return List.copyOf(directories);
    }

    /**
     * Makes {@code target} accessible to the same users as {@code source}: it gets its owner, group
     * and mode, but stays writable for the owner only.
     */
    public static void copyAccess(Path source, Path target) throws IOException {
        var access = Files.readAttributes(source, PosixFileAttributes.class);
        var mode = new HashSet<>(access.permissions());
        mode.remove(PosixFilePermission.GROUP_WRITE);
        mode.remove(PosixFilePermission.OTHERS_WRITE);
        var view = Files.getFileAttributeView(target, PosixFileAttributeView.class);
        view.setGroup(access.group());
        view.setPermissions(mode);
        view.setOwner(access.owner());
    }

    /** Allows everybody who may read the file to execute it. */
    public static void makeExecutable(Path file) throws IOException {
        String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
        Files.setPosixFilePermissions(
                file, PosixFilePermissions.fromString(mode.replaceAll("r(.)-", "r$1x")));
    }

    /** Creates a directory that only its owner can enter, and its parents as usual. */
    public static Path createPrivateDirectory(Path directory) throws IOException {
        Files.createDirectories(directory);
        return Files.setPosixFilePermissions(
                directory, PosixFilePermissions.fromString("rwx------"));
    }

    /**
     * Deletes the file or directory with everything below it, if it exists. Files may vanish or
     * appear meanwhile, as SQLite's do when a reader closes or opens a database.
     */
    public static void delete(Path path) throws IOException {
        for (int pass = 1; Files.exists(path, LinkOption.NOFOLLOW_LINKS); pass++) {
            try {
                for (Path entry : entries(path)) {
                    delete(entry);
                }
                Files.deleteIfExists(path);
                return;
            } catch (DirectoryNotEmptyException | NoSuchFileException changed) {
                if (pass == DELETE_PASSES || !path.toString().equals(changed.getFile())) {
                    throw changed;
                }
            }
        }
    }

    private static List<Path> entries(Path path) throws IOException {
        if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.sorted(Comparator.reverseOrder()).toList();
        }
    }

    /** Empties the file if it is larger than this. */
    public static void limit(Path file, long bytes) throws IOException {
        if (Files.exists(file) && Files.size(file) > bytes) {
            Files.writeString(file, "");
        }
    }

    /** Blocks while the directory's file system is frozen, without creating anything in it. */
    public static void awaitThaw(Path directory) {
        boolean _ = directory.toFile().setLastModified(System.currentTimeMillis());
    }

    /** Returns when the content of this file is on the disk. */
    public static void sync(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Exchanges the names of two files or directories of one file system, at one instant. */
    public static void exchange(Path one, Path other) throws IOException {
        Scratch scratch = Scratch.mine();
        int result =
                Directories.rename(
                        WORKING_DIRECTORY,
                        scratch.path(absolute(one)),
                        WORKING_DIRECTORY,
                        scratch.secondPath(absolute(other)),
                        EXCHANGE);
        if (result < 0) {
            throw new CallFailed("renameat2 of " + one + " and " + other, -result);
        }
    }

    private static byte[] absolute(Path path) {
        return PathBytes.of(path.toAbsolutePath());
    }

    /** Deletes a directory, but for one of its entries: when that exists, the two stay. */
    public static void deleteAround(Path kept) throws IOException {
        if (!Files.exists(kept)) {
            delete(parent(kept));
            return;
        }
        try (Stream<Path> entries = Files.list(parent(kept))) {
            for (Path entry : entries.filter(each -> !each.equals(kept)).toList()) {
                delete(entry);
            }
        }
    }
}
