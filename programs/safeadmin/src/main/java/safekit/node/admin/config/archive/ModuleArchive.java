package safekit.node.admin.config.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.linux.file.PathBytes;
import safekit.node.admin.config.archive.ArchiveEntries.Access;
import safekit.node.admin.platform.module.EditableFiles;
import safekit.node.disk.PrivateFile;

/**
 * Reads and writes {@code .safe} files. They are zip files with {@code conf/userconfig.xml} and
 * {@code bin/}. Entries are found through the central directory, as {@code unzip} finds them: the
 * local headers of streaming tools lack the sizes.
 */
public final class ModuleArchive {
    private static final long LARGEST = 1L << 30;
    private static final long LARGEST_USERCONFIG = 16 << 20;
    private static final long LARGEST_UPLOAD = 64 << 20;
    private static final int LONGEST_NAME = 255;

    /** Linux allows 4095 bytes, including the path of the module's directory. */
    private static final int LONGEST_PATH = 3840;

    /** The time to create and delete a tree grows with the square of its depth. */
    private static final int DEEPEST = 64;

    private static final Path USERCONFIG = Path.of("conf/userconfig.xml");

    private ModuleArchive() {}

    /**
     * Unpacks the file into a new directory, with the recorded modes and owners. Files in {@code
     * bin} become executable.
     *
     * @return a warning for each restricted file whose owner or group does not exist on this node
     */
    public static List<String> unpack(Path archive, Path directory)
            throws IOException, CommandFailed {
        // Nobody else can enter the directory until all files have their modes.
        FileTree.createPrivateDirectory(directory);
        var recorded = new TreeMap<Path, Access>(Comparator.reverseOrder());
        try (ZipFile zip = open(archive)) {
            long remaining = LARGEST;
            Set<String> closed = closedNames(zip, archive);
            for (Map.Entry<Path, ZipEntry> each : entries(zip, archive).entrySet()) {
                Path target = directory.resolve(each.getKey());
                ZipEntry entry = each.getValue();
                if (isDirectory(entry)) {
                    Files.createDirectories(target);
                } else {
                    Files.createDirectories(FileTree.parent(target));
                    try (OutputStream out = Files.newOutputStream(target)) {
                        remaining -= copy(zip, entry, out, remaining);
                    }
                }
                Access access = ArchiveEntries.access(entry);
                if (access != null) {
                    recorded.put(target, access);
                } else if (closed.contains(entry.getName())) {
                    String mode = isDirectory(entry) ? "rwx------" : "rw-------";
                    recorded.put(target, new Access(mode, "root", "root"));
                }
            }
        }
        if (!Files.isRegularFile(directory.resolve(USERCONFIG))) {
            throw invalid(archive, "no " + USERCONFIG + inFolder(directory));
        }
        return applyAccess(directory, recorded);
    }

    /** The entries that another zip tool has recorded as closed to other users. */
    private static Set<String> closedNames(ZipFile zip, Path archive) throws IOException {
        Set<Integer> closed = UnixModes.closedEntries(archive);
        List<String> names = zip.stream().map(ZipEntry::getName).toList();
        return IntStream.range(0, names.size())
                .filter(closed::contains)
                .mapToObj(names::get)
                .collect(Collectors.toSet());
    }

    /** The content of the archive's userconfig.xml. */
    static byte[] userconfig(Path archive) throws IOException, CommandFailed {
        byte[] content = file(archive, USERCONFIG);
        if (content == null) {
            throw invalid(archive, "no " + USERCONFIG);
        }
        return content;
    }

    /** The content of one of its files; null if there is no such file. */
    public static byte @Nullable [] file(Path archive, Path file)
            throws IOException, CommandFailed {
        try (ZipFile zip = open(archive)) {
            ZipEntry entry = entries(zip, archive).get(file);
            if (entry == null) {
                return null;
            }
            var bytes = new ByteArrayOutputStream();
            long _ = copy(zip, entry, bytes, LARGEST_USERCONFIG);
            return bytes.toByteArray();
        }
    }

    /** Fails if an upload unpacks to more than 64 MiB. The sizes that it declares may be wrong. */
    static void checkUpload(Path archive) throws IOException, CommandFailed {
        try (ZipFile zip = open(archive)) {
            long remaining = LARGEST_UPLOAD;
            for (ZipEntry entry : entries(zip, archive).values()) {
                remaining -= copy(zip, entry, OutputStream.nullOutputStream(), remaining);
            }
        }
    }

    private static ZipFile open(Path archive) throws IOException, CommandFailed {
        try {
            return new ZipFile(archive.toFile(), ArchiveEntries.OEM);
        } catch (ZipException | EOFException e) {
            throw new CommandFailed(
                            Problem.Code.INVALID_CONFIGURATION,
                            archive + " is not a zip file that SafeKit can read")
                    .because(e instanceof EOFException ? "it is truncated" : "" + e.getMessage())
                    .advise(
                            "If unzip can read it, pack its files again with zip -r, without a password");
        }
    }

    /** The entries by their paths. Of two with the same path, the later one counts. */
    private static Map<Path, ZipEntry> entries(ZipFile zip, Path archive) throws CommandFailed {
        var entries = new LinkedHashMap<Path, ZipEntry>();
        for (ZipEntry entry : Collections.list(zip.entries())) {
            Path name = name(entry, archive);
            if (name.toString().isEmpty() && !isDirectory(entry)) {
                throw invalid(archive, "a file without a name");
            }
            entries.put(name, entry);
        }
        for (Path name : entries.keySet()) {
            for (Path above = name.getParent(); above != null; above = above.getParent()) {
                ZipEntry entry = entries.get(above);
                if (entry != null && !isDirectory(entry)) {
                    throw invalid(archive, above + " both as a file and as a directory");
                }
            }
        }
        return entries;
    }

    private static boolean isDirectory(ZipEntry entry) {
        return entry.isDirectory() || entry.getName().endsWith("\\");
    }

    private static CommandFailed invalid(Path archive, String content) {
        return new CommandFailed(Problem.Code.INVALID_CONFIGURATION, archive + " holds " + content);
    }

    /** The entry's path, relative to the module's directory. */
    private static Path name(ZipEntry entry, Path archive) throws CommandFailed {
        byte[] bytes = ArchiveEntries.name(entry);
        String text = new String(bytes, UTF_8);
        if (text.indexOf(0) >= 0) {
            throw invalid(archive, "a file with a NUL character in its name");
        }
        if (isTooLong(bytes)) {
            throw invalid(archive, "a path that is too long or nested too deeply: " + text);
        }
        Path name = PathBytes.toPath(bytes).normalize();
        if (name.isAbsolute() || name.startsWith("..")) {
            throw invalid(archive, "a file outside of the module: " + text);
        }
        return name;
    }

    private static boolean isTooLong(byte[] path) {
        String[] names = new String(path, ISO_8859_1).split("/", -1);
        return path.length > LONGEST_PATH
                || names.length > DEEPEST
                || Arrays.stream(names).anyMatch(name -> name.length() > LONGEST_NAME);
    }

    /** Copies an entry and returns its size. ZipFile does not verify checksums itself. */
    private static long copy(ZipFile zip, ZipEntry entry, OutputStream out, long limit)
            throws IOException, CommandFailed {
        long size = 0;
        byte[] piece = new byte[65_536];
        try (var in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
            for (int read = in.read(piece); read >= 0; read = in.read(piece)) {
                size += read;
                if (size > limit) {
                    throw new CommandFailed(
                                    Problem.Code.TOO_LARGE,
                                    zip.getName() + " is too large when unpacked")
                            .because(
                                    "the limits are 1 GiB in all, 64 MiB for an upload, and 16 MiB for userconfig.xml");
                }
                out.write(piece, 0, read);
            }
            if (in.getChecksum().getValue() != entry.getCrc()) {
                throw new ZipException("wrong CRC");
            }
        } catch (ZipException | EOFException e) {
            throw new CommandFailed(
                            Problem.Code.INVALID_CONFIGURATION, zip.getName() + " is damaged")
                    .because(entry + ": " + e.getMessage());
        }
        return size;
    }

    /** Sets modes and owners; those of the module's directory come last. */
    private static List<String> applyAccess(Path directory, Map<Path, Access> recorded)
            throws IOException {
        Access top = recorded.getOrDefault(directory, new Access("rwxr-xr-x", "root", "root"));
        recorded.remove(directory);
        var warnings = new ArrayList<String>();
        for (Map.Entry<Path, Access> each : recorded.entrySet()) {
            Path file = each.getKey();
            applyAccess(file, each.getValue(), directory.relativize(file).toString(), warnings);
        }
        for (Path script : FileTree.files(directory.resolve("bin"))) {
            FileTree.makeExecutable(script);
        }
        applyAccess(directory, top, "the module's directory", warnings);
        return warnings;
    }

    private static void applyAccess(Path file, Access access, String shown, List<String> warnings)
            throws IOException {
        var view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        var accounts = file.getFileSystem().getUserPrincipalLookupService();
        var missing = new ArrayList<String>();
        String mode = access.mode();
        String others = mode.substring(6);
        try {
            view.setOwner(accounts.lookupPrincipalByName(access.user()));
        } catch (UserPrincipalNotFoundException e) {
            missing.add("the user " + access.user());
        }
        try {
            view.setGroup(accounts.lookupPrincipalByGroupName(access.group()));
        } catch (UserPrincipalNotFoundException e) {
            missing.add("the group " + access.group());
            mode = mode.substring(0, 3) + others + others; // Another group gains nothing.
        }
        view.setPermissions(PosixFilePermissions.fromString(mode));
        if (!missing.isEmpty() && !others.startsWith("r")) {
            warnings.add(
                    ("warning: %s belongs to root on this node, which lacks %s. If the application"
                                    + " needs the file, create the account and repeat this command")
                            .formatted(shown, String.join(" and ", missing)));
        }
    }

    /** A hint for an archive that holds the module's folder instead of its content; else empty. */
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

    /** Packs the files of a module, except its keys. Only root can read the archive. */
    public static void pack(Path directory, Path archive) throws IOException {
        pack(directory, archive, "");
    }

    /** Packs a module as {@link #pack(Path, Path)} does, with a comment that zip programs show. */
    public static void pack(Path directory, Path archive, String comment) throws IOException {
        Files.createDirectories(FileTree.parent(archive));
        Path draft = archive.resolveSibling("." + archive.getFileName() + ".new");
        Files.deleteIfExists(draft);
        PrivateFile.ensure(draft);
        List<Path> files = FileTree.files(directory);
        try (OutputStream out = Files.newOutputStream(draft);
                ZipOutputStream zip = new ZipOutputStream(out)) {
            zip.setComment(comment);
            for (Path each : FileTree.directoriesOf(files, directory).reversed()) {
                zip.putNextEntry(ArchiveEntries.of(each, directory));
            }
            for (Path file : files) {
                if (!directory.relativize(file).toString().matches(EditableFiles.KEY_FILES)) {
                    zip.putNextEntry(ArchiveEntries.of(file, directory));
                    Files.copy(file, zip);
                }
            }
        }
        FileTree.sync(draft);
        Files.move(draft, archive, StandardCopyOption.REPLACE_EXISTING);
        DurableFile.syncDirectory(FileTree.parent(archive));
    }
}
