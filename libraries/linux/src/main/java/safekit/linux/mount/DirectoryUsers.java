package safekit.linux.mount;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.linux.process.ProcessEntry;
import safekit.linux.process.ProcessTable;
import safekit.linux.sys.AttributeCalls;
import safekit.linux.sys.Memory;
import safekit.linux.sys.Scratch;

/**
 * Finds the processes that would not notice a new mount over a directory, or that have not: it
 * keeps referring to the file system that was at the path when it was created.
 */
public final class DirectoryUsers {
    /** The offset of the major and minor number in struct statx. */
    private static final int DEVICE = 136;

    private final Path directory;
    private final Mount holder;
    private final long device;

    /** How a process uses the directory. */
    public enum Access {
        /** It works there, or has a file open for reading. */
        READS,
        /** It has a file open for writing, or a mount of its own. */
        HOLDS
    }

    public DirectoryUsers(Path directory) throws IOException {
        this.directory = directory;
        Mount containing = MountTable.read().containing(directory);
        if (containing == null) {
            throw new IOException("no file system holds " + directory);
        }
        holder = containing;
        device = device(directory);
    }

    public Map<ProcessEntry, Access> find() throws IOException {
        MountTable own = MountTable.read();
        var hasMount = new HashMap<>(Map.of(namespace(Path.of("/proc/self")), false));
        var users = new LinkedHashMap<ProcessEntry, Access>();
        for (ProcessEntry process : ProcessTable.read().processes()) {
            Path proc = Path.of("/proc/" + process.id());
            try {
                Path namespace = namespace(proc);
                if (!hasMount.containsKey(namespace)) {
                    hasMount.put(namespace, hasOwnMount(MountTable.of(proc), own));
                }
                Access access = hasMount.getOrDefault(namespace, false) ? Access.HOLDS : open(proc);
                if (access != null) {
                    users.put(process, access);
                }
            } catch (IOException | UncheckedIOException _) {
                // It has ended, so it has nothing open any more.
            }
        }
        return users;
    }

    private static Path namespace(Path proc) throws IOException {
        return Files.readSymbolicLink(proc.resolve("ns/mnt"));
    }

    /**
     * A namespace with this node's root, as systemd makes for a service, receives new mounts. A
     * container does not, so its writable mount of a parent directory counts too.
     */
    private boolean hasOwnMount(MountTable theirs, MountTable own) {
        Path root = Path.of("/");
        boolean isContainer = !isSame(theirs.top(root), own.top(root));
        String inside = holder.inFileSystem(directory).toString();
        for (Mount mount : theirs.mounts()) {
            if (!mount.device().equals(holder.device())
                    || WriteProtection.isWriteProtection(theirs, mount)) {
                continue;
            }
            boolean counts =
                    contains(inside, mount.root())
                            ? isContainer
                                    || own.mounts().stream().noneMatch(each -> isSame(each, mount))
                            : isContainer
                                    && contains(mount.root(), inside)
                                    && !mount.options().contains("ro");
            if (counts) {
                return true;
            }
        }
        return false;
    }

    private static boolean isSame(@Nullable Mount one, @Nullable Mount other) {
        return one != null
                && other != null
                && one.device().equals(other.device())
                && one.root().equals(other.root())
                && one.point().equals(other.point());
    }

    private static boolean contains(String parent, String path) {
        return parent.equals("/") || (path + "/").startsWith(parent + "/");
    }

    private @Nullable Access open(Path proc) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(proc.resolve("fd"))) {
            files = all.filter(this::leadsInside).toList();
        }
        // The mode of such a link shows how the file was opened.
        if (files.stream().anyMatch(DirectoryUsers::isWritable)) {
            return Access.HOLDS;
        }
        String onDevice = " %02x:%02x ".formatted(holder.major(), holder.minor());
        List<String> mapped =
                new String(Files.readAllBytes(proc.resolve("maps")), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.contains(onDevice))
                        .filter(line -> line.contains(" " + directory + "/"))
                        .toList();
        if (mapped.stream().anyMatch(line -> line.matches("\\S+ .w.s .*"))) {
            return Access.HOLDS;
        }
        boolean reads =
                !files.isEmpty()
                        || !mapped.isEmpty()
                        || leadsInside(proc.resolve("cwd"))
                        || leadsInside(proc.resolve("root"));
        return reads ? Access.READS : null;
    }

    private static boolean isWritable(Path link) {
        try {
            return Files.getPosixFilePermissions(link, LinkOption.NOFOLLOW_LINKS)
                    .contains(PosixFilePermission.OWNER_WRITE);
        } catch (IOException closed) {
            return false;
        }
    }

    /** The path alone may be that of a container's own file, or lead through a later mount. */
    private boolean leadsInside(Path link) {
        try {
            return Files.readSymbolicLink(link).startsWith(directory) && device(link) == device;
        } catch (IOException closed) {
            return false;
        }
    }

    /** Asks no FUSE file system, which the caller may serve itself. -1 if the file is missing. */
    private static long device(Path file) {
        Scratch scratch = Scratch.mine();
        long name = scratch.path(file.toString().getBytes(StandardCharsets.UTF_8));
        long status = scratch.structure();
        return AttributeCalls.device(name, status) == 0 ? Memory.longAt(status + DEVICE) : -1;
    }
}
