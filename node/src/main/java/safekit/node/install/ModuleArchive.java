package safekit.node.install;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import safekit.node.disk.DurableFile;
import safekit.node.disk.FileTree;
import safekit.node.local.CommandFailed;

/**
 * Reads and writes {@code .safe} files. They are zip files with {@code conf/userconfig.xml} and
 * {@code bin/}.
 */
final class ModuleArchive {
    private static final long LARGEST = 1L << 30;

    /**
     * Marks a file that only its owner may read, such as a script with a password. It is an empty
     * extra field of the zip format, which other programs skip.
     */
    private static final byte[] PRIVATE = {'S', 'K', 0, 0};

    private ModuleArchive() {}

    /**
     * Unpacks the file into a new directory. Files in {@code bin} become executable, and those that
     * were private stay so.
     */
    static void unpack(Path archive, Path directory) throws IOException, CommandFailed {
        Files.createDirectories(directory);
        long total = 0;
        try (ZipInputStream zip =
                new ZipInputStream(new BufferedInputStream(Files.newInputStream(archive)))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                // Some programs on Windows write backslashes.
                String name = entry.getName().replace('\\', '/');
                Path target = inside(directory, name, archive);
                if (name.endsWith("/")) {
                    Files.createDirectories(target);
                } else {
                    Files.createDirectories(FileTree.parent(target));
                    boolean script = directory.relativize(target).startsWith("bin");
                    if (isMarkedPrivate(entry)) {
                        create(target, script ? "rwx------" : "rw-------");
                    } else if (script) {
                        create(target, "rwxr-xr-x");
                    }
                    total += copy(zip, target, LARGEST - total, archive);
                }
            }
        } catch (ZipException e) {
            throw new CommandFailed(archive + " is not a zip file: " + e.getMessage());
        }
        if (!Files.isRegularFile(directory.resolve("conf/userconfig.xml"))) {
            throw new CommandFailed(
                    archive + " holds no conf/userconfig.xml" + inFolder(directory));
        }
    }

    /**
     * Whether the entry's extra data ends with {@link #PRIVATE}; Java writes the field with the
     * file's time before it.
     */
    private static boolean isMarkedPrivate(ZipEntry entry) {
        byte[] extra = entry.getExtra();
        int from = extra == null ? -1 : extra.length - PRIVATE.length;
        return from >= 0
                && Arrays.equals(extra, from, from + PRIVATE.length, PRIVATE, 0, PRIVATE.length);
    }

    /**
     * Whether the file belongs to the directory's owner and only that user has permissions for it.
     * Files of other users do not count: unpacked they belong to root, and must stay readable.
     */
    private static boolean isPrivate(Path file, Path directory) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file)).endsWith("------")
                && Files.getOwner(file).equals(Files.getOwner(directory));
    }

    private static void create(Path file, String mode) throws IOException {
        Files.write(file, new byte[0]);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }

    /**
     * Finds out whether somebody has packed the module's folder instead of its content. Then
     * everything is one level too deep.
     */
    private static String inFolder(Path directory) throws IOException {
        for (Path file : FileTree.files(directory)) {
            Path name = directory.relativize(file);
            if (name.getNameCount() == 3 && name.endsWith("conf/userconfig.xml")) {
                return ", but %s: pack what is in the folder %s, not the folder"
                        .formatted(name, name.getName(0));
            }
        }
        return "";
    }

    /**
     * Packs {@code conf}, {@code bin}, {@code web} and manifest.xml of a module. Keys are left out.
     */
    static void pack(Path directory, Path archive) throws IOException {
        pack(directory, archive, "");
    }

    /** Packs a module as {@link #pack(Path, Path)} does, with a comment that zip programs show. */
    static void pack(Path directory, Path archive, String comment) throws IOException {
        Files.createDirectories(FileTree.parent(archive));
        Path draft = archive.resolveSibling("." + archive.getFileName() + ".new");
        try (OutputStream out = Files.newOutputStream(draft);
                ZipOutputStream zip = new ZipOutputStream(out)) {
            zip.setComment(comment);
            for (Path file : FileTree.files(directory)) {
                String name = directory.relativize(file).toString();
                if (!name.startsWith("conf/modulekey.")) {
                    ZipEntry entry = new ZipEntry(name);
                    entry.setLastModifiedTime(Files.getLastModifiedTime(file));
                    if (isPrivate(file, directory)) {
                        entry.setExtra(PRIVATE);
                        Files.setPosixFilePermissions(
                                draft, PosixFilePermissions.fromString("rw-------"));
                    }
                    zip.putNextEntry(entry);
                    Files.copy(file, zip);
                }
            }
        }
        FileTree.sync(draft);
        Files.move(draft, archive, StandardCopyOption.REPLACE_EXISTING);
        DurableFile.syncDirectory(FileTree.parent(archive));
    }

    private static Path inside(Path directory, String name, Path archive) throws CommandFailed {
        Path target = directory.resolve(name).normalize();
        if (name.startsWith("/") || !target.startsWith(directory)) {
            throw new CommandFailed(archive + " holds a file outside of the module: " + name);
        }
        return target;
    }

    private static long copy(InputStream from, Path target, long limit, Path archive)
            throws IOException, CommandFailed {
        long size = 0;
        byte[] piece = new byte[65_536];
        try (OutputStream out = Files.newOutputStream(target)) {
            for (int read = from.read(piece); read >= 0; read = from.read(piece)) {
                size += read;
                if (size > limit) {
                    throw new CommandFailed(archive + " is larger than 1 GiB when unpacked");
                }
                out.write(piece, 0, read);
            }
        }
        return size;
    }
}
