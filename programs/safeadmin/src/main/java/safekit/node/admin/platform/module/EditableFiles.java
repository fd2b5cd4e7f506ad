package safekit.node.admin.platform.module;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static safekit.api.catalog.ModuleFileOperations.ABSENT;
import static safekit.api.catalog.ModuleFileOperations.MAX_CONTENT;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.apache.commons.codec.digest.DigestUtils;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.api.config.FileContent;
import safekit.api.config.FileInfo;
import safekit.api.config.FileList;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.linux.file.PathBytes;
import safekit.node.disk.PrivateFile;
import safekit.node.home.ModuleHome;

/**
 * Reads and changes the regular files in {@code SAFE/modules/AM}, except the module's key. Symbolic
 * links are never followed. A caller that changes a file holds the install lock.
 */
public record EditableFiles(ModuleHome module) {
    /** Also matches the draft that an interrupted {@code module genkey} can leave. */
    public static final String KEY_FILES = "conf/\\.?modulekey\\..*";

    public FileList list() throws IOException {
        var files = new ArrayList<FileInfo>();
        for (Path file : FileTree.files(module.current())) {
            String name = new String(PathBytes.of(module.current().relativize(file)), UTF_8);
            if (!name.matches(KEY_FILES)) {
                files.add(info(name, file));
            }
        }
        return new FileList(files);
    }

    public FileContent read(String name) throws IOException, CommandFailed {
        Path file = resolve(name);
        if (!Files.exists(file)) {
            throw notFound(name);
        }
        byte[] content = readLimited(file);
        return new FileContent(name, signature(content), content);
    }

    public static String signature(byte[] content) {
        return DigestUtils.sha256Hex(content);
    }

    /** Creates or replaces a file atomically, if it still has the expected signature. */
    public FileInfo write(String name, byte[] content, String expected)
            throws IOException, CommandFailed {
        Path file = resolve(name);
        requireWithinLimit(name, content);
        // The draft is outside the module, so that a crash leaves no stray file in it.
        Path draft = module.current().resolveSibling("." + module.name() + ".file");
        Files.deleteIfExists(draft);
        try {
            PrivateFile.ensure(draft);
            Files.write(draft, content);
            inheritAccess(file, draft);
            if (name.startsWith("bin/")) {
                FileTree.makeExecutable(draft);
            }
            FileTree.sync(draft);
            requireSignature(name, file, expected); // Last, because editors do not take the lock.
            Files.createDirectories(FileTree.parent(file));
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
        for (Path directory : FileTree.directoriesOf(List.of(file), module.current())) {
            DurableFile.syncDirectory(directory);
        }
        return info(name, file);
    }

    /** Deletes a file, if it still has the expected signature. */
    public void delete(String name, String expected) throws IOException, CommandFailed {
        Path file = resolve(name);
        if (file.equals(module.userconfig())) {
            throw CommandFailed.invalid(name + " cannot be deleted")
                    .because("every module needs it")
                    .advise(
                            "to remove the module, run %s",
                            "safekit module uninstall -m " + module.name());
        }
        requireSignature(name, file, expected);
        if (!Files.deleteIfExists(file)) {
            throw notFound(name);
        }
        DurableFile.syncDirectory(FileTree.parent(file));
    }

    /** The content of a regular file that is within the size limit. */
    public static byte[] readLimited(Path file) throws IOException, CommandFailed {
        if (!Files.isRegularFile(file)) {
            throw new CommandFailed(Problem.Code.NOT_FOUND, "there is no regular file " + file);
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(MAX_CONTENT + 1);
            requireWithinLimit(file.toString(), content);
            return content;
        }
    }

    public static void requireWithinLimit(String name, byte[] content) throws CommandFailed {
        if (content.length > MAX_CONTENT) {
            throw new CommandFailed(
                            Problem.Code.TOO_LARGE,
                            "%s is larger than %d KiB".formatted(name, MAX_CONTENT >> 10))
                    .advise("copy such a file with cp or scp");
        }
    }

    /** The path of an editable file, which need not exist. */
    private Path resolve(String name) throws CommandFailed {
        List<String> parts = List.of(name.split("/", -1));
        if (parts.stream().anyMatch(List.of("", ".", "..")::contains)
                || name.chars().anyMatch(Character::isISOControl)) {
            throw CommandFailed.invalid(
                            "'%s' is not the name of a file in a module".formatted(name))
                    .advise(
                            "give a path below the module's directory, such as conf/userconfig.xml");
        }
        if (name.matches(KEY_FILES)) {
            throw new CommandFailed(Problem.Code.FORBIDDEN, name + " is not editable")
                    .because("the name is reserved for the module's key")
                    .advise("%s creates a new key", "safekit module genkey -m " + module.name());
        }
        Path path = module.current();
        for (int index = 0; index < parts.size(); index++) {
            path = path.resolve(PathBytes.toPath(parts.get(index).getBytes(UTF_8)));
            boolean isLast = index == parts.size() - 1;
            boolean fits =
                    isLast
                            ? Files.isRegularFile(path, NOFOLLOW_LINKS)
                            : Files.isDirectory(path, NOFOLLOW_LINKS);
            if (!fits && Files.exists(path, NOFOLLOW_LINKS)) {
                String kind = isLast ? "not a regular file" : "not a directory";
                throw CommandFailed.invalid(name + " is not editable")
                        .because(
                                path
                                        + " is "
                                        + (Files.isSymbolicLink(path) ? "a symbolic link" : kind));
            }
        }
        return path;
    }

    private void requireSignature(String name, Path file, String expected)
            throws IOException, CommandFailed {
        String actual = Files.exists(file) ? signature(file) : ABSENT;
        if (actual.equalsIgnoreCase(expected)) {
            return;
        }
        String cause = "it has changed since it was read";
        if (actual.equals(ABSENT)) {
            cause = "it does not exist";
        } else if (expected.equalsIgnoreCase(ABSENT)) {
            cause = "it already exists";
        }
        throw new CommandFailed(
                        Problem.Code.OUTDATED,
                        "%s of %s does not have the expected signature"
                                .formatted(name, module.name()))
                .because(cause)
                .advise("%s shows the current signatures", listCommand());
    }

    private CommandFailed notFound(String name) {
        return new CommandFailed(
                        Problem.Code.NOT_FOUND,
                        "the module %s has no file %s".formatted(module.name(), name))
                .advise("%s shows its files", listCommand());
    }

    private String listCommand() {
        return "safekit module file list -m " + module.name();
    }

    private static void inheritAccess(Path file, Path draft) throws IOException {
        var view = Files.getFileAttributeView(draft, PosixFileAttributeView.class);
        if (Files.exists(file)) {
            var access = Files.readAttributes(file, PosixFileAttributes.class);
            view.setOwner(access.owner());
            view.setGroup(access.group());
            view.setPermissions(access.permissions());
        } else {
            view.setPermissions(PosixFilePermissions.fromString("rw-r--r--"));
        }
    }

    private static FileInfo info(String name, Path file) throws IOException {
        var attributes = Files.readAttributes(file, PosixFileAttributes.class);
        return new FileInfo(
                name,
                attributes.size(),
                attributes.lastModifiedTime().toInstant().getEpochSecond(),
                attributes.permissions().contains(PosixFilePermission.OWNER_EXECUTE),
                signature(file));
    }

    private static String signature(Path file) throws IOException {
        return HexFormat.of().formatHex(ConfigSignature.content(file));
    }
}
