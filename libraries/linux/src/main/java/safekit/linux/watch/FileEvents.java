package safekit.linux.watch;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.ColdCall;
import safekit.linux.sys.Directories;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.OpenFlags;

/**
 * Reports, through fanotify(7), the files that any process closes after writing or renames into
 * place. Events carry file handles instead of descriptors, so they keep no mount busy. When the
 * kernel's queue is full, events are dropped and no writer waits. Only one thread may read.
 */
public final class FileEvents implements AutoCloseable {
    private static final ColdCall INIT = ColdCall.of("fanotify_init", 2);
    private static final ColdCall MARK = ColdCall.of("fanotify_mark", 5);
    private static final ColdCall STATFS = ColdCall.of("statfs", 2);

    private static final int FAN_CLOEXEC = 0x1;
    private static final int FAN_NONBLOCK = 0x2;
    private static final int FAN_REPORT_DFID_NAME = 0xc00;
    private static final int FAN_MARK_ADD = 0x1;
    private static final int FAN_MARK_DONT_FOLLOW = 0x4;
    private static final int FAN_MARK_FLUSH = 0x80;
    private static final int FAN_MARK_FILESYSTEM = 0x100;
    private static final int FAN_CLOSE_WRITE = 0x8;
    private static final int FAN_CLOSE_NOWRITE = 0x10;
    private static final int FAN_MOVED_TO = 0x80;
    private static final int FAN_OPEN_EXEC = 0x1000;
    private static final int FAN_EVENT_ON_CHILD = 0x0800_0000;
    private static final int FAN_ONDIR = 0x4000_0000;
    private static final int WRITTEN = FAN_CLOSE_WRITE | FAN_MOVED_TO;
    private static final byte INFO_TYPE_DFID_NAME = 2;

    // Offsets in struct fanotify_event_metadata and the fanotify_event_info_fid that follows it.
    private static final int MASK = 8;
    private static final int PID = 20;
    private static final int INFO = 24;
    private static final int FSID = 28;
    private static final int HANDLE = 36;
    private static final int HANDLE_HEADER_BYTES = 8;

    private static final int STATFS_BYTES = 120;
    private static final int STATFS_FSID = 56;

    private final int descriptor;
    private final int mask;
    private final MemorySegment buffer = Arena.ofAuto().allocate(1 << 16, 8);
    private final Map<Path, Long> fileSystemIds = new ConcurrentHashMap<>();

    /** A name in a directory, whose file handle is in hexadecimal digits. */
    public record Name(long fileSystem, String directory, String name) {}

    /**
     * @param file null if the process has only started a program. A short-lived program may be gone
     *     when its writes are reported, so this is the chance to identify it.
     */
    public record Event(long pid, @Nullable Name file) {}

    public FileEvents() throws IOException {
        this(WRITTEN | FAN_OPEN_EXEC, 0);
    }

    /** Reports the files that are closed after reading instead, of which there are far more. */
    public static FileEvents ofReads() throws IOException {
        return new FileEvents(FAN_CLOSE_NOWRITE, 0);
    }

    /**
     * Reports who has read an open directory or its entries, through any mount. {@link #read} does
     * not wait.
     */
    public static FileEvents ofReadsIn(int directory) throws IOException {
        var events =
                new FileEvents(FAN_CLOSE_NOWRITE | FAN_ONDIR | FAN_EVENT_ON_CHILD, FAN_NONBLOCK);
        try (Arena arena = Arena.ofConfined()) {
            MARK.run(
                    events.descriptor,
                    FAN_MARK_ADD,
                    events.mask,
                    directory,
                    arena.allocateFrom(".").address());
            return events;
        } catch (IOException e) {
            events.close();
            throw e;
        }
    }

    private FileEvents(int mask, int flags) throws IOException {
        this.mask = mask;
        descriptor = INIT.run(FAN_CLOEXEC | FAN_REPORT_DFID_NAME | flags, OpenFlags.READ_ONLY);
    }

    /** Watches the whole file system that is mounted there, in all mount namespaces. */
    public void watch(Path mountPoint) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            long path = register(mountPoint, arena);
            MARK.run(
                    descriptor, FAN_MARK_ADD | FAN_MARK_FILESYSTEM, mask, Files.NO_DIRECTORY, path);
        }
    }

    private long register(Path mountPoint, Arena arena) throws IOException {
        long path = arena.allocateFrom(mountPoint.toString()).address();
        long status = arena.allocate(STATFS_BYTES, 8).address();
        STATFS.run(path, status);
        fileSystemIds.put(mountPoint, Memory.longAt(status + STATFS_FSID));
        return path;
    }

    /** Watches one file, or the files directly in a directory, of the file system mounted there. */
    public void watch(Path mountPoint, Path file) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            if (!fileSystemIds.containsKey(mountPoint)) {
                long _ = register(mountPoint, arena);
            }
            MARK.run(
                    descriptor,
                    FAN_MARK_ADD | FAN_MARK_DONT_FOLLOW,
                    mask | (java.nio.file.Files.isDirectory(file) ? FAN_EVENT_ON_CHILD : 0),
                    Files.NO_DIRECTORY,
                    arena.allocateFrom(file.toString()).address());
        }
    }

    public void watchNothing() throws IOException {
        MARK.run(descriptor, FAN_MARK_FLUSH | FAN_MARK_FILESYSTEM, 0, Files.NO_DIRECTORY, 0);
        MARK.run(descriptor, FAN_MARK_FLUSH, 0, Files.NO_DIRECTORY, 0);
        fileSystemIds.clear();
    }

    /** Waits for events. Those of processes outside our pid namespace are left out. */
    public List<Event> read() throws IOException {
        long length = Files.read(descriptor, buffer.address(), buffer.byteSize());
        if (length < 0 && length != -Errno.EINTR && length != -Errno.EAGAIN) {
            throw new CallFailed("reading from fanotify", (int) -length);
        }
        var events = new ArrayList<Event>();
        for (long at = buffer.address(); at < buffer.address() + length; at += Memory.intAt(at)) {
            int pid = Memory.intAt(at + PID);
            if (pid > 0
                    && Memory.intAt(at) > HANDLE
                    && Memory.byteAt(at + INFO) == INFO_TYPE_DFID_NAME) {
                boolean named = (Memory.longAt(at + MASK) & ~FAN_OPEN_EXEC) != 0;
                events.add(new Event(pid, named ? name(at) : null));
            }
        }
        return events;
    }

    private static Name name(long event) {
        int handleBytes = HANDLE_HEADER_BYTES + Memory.intAt(event + HANDLE);
        return new Name(
                Memory.longAt(event + FSID),
                HexFormat.of().formatHex(Memory.bytesAt(event + HANDLE, handleBytes)),
                new String(Memory.stringAt(event + HANDLE + handleBytes), StandardCharsets.UTF_8));
    }

    /** The path in our mount namespace; empty if the directory is deleted or not visible there. */
    public Optional<Path> resolve(Name name) {
        return fileSystemIds.entrySet().stream()
                .filter(mount -> mount.getValue() == name.fileSystem())
                .map(Map.Entry::getKey)
                .sorted()
                .flatMap(mountPoint -> directory(mountPoint, name.directory()).stream())
                .findFirst()
                .map(directory -> directory.resolve(name.name()));
    }

    private static Optional<Path> directory(Path mountPoint, String handle) {
        int mount =
                Files.open(mountPoint.toString(), OpenFlags.DIRECTORY | OpenFlags.CLOSE_ON_EXEC);
        if (mount < 0) {
            return Optional.empty();
        }
        int directory;
        try (Arena arena = Arena.ofConfined()) {
            var bytes = arena.allocateFrom(ValueLayout.JAVA_BYTE, HexFormat.of().parseHex(handle));
            directory =
                    Directories.openHandle(
                            mount, bytes.address(), OpenFlags.PATH | OpenFlags.CLOSE_ON_EXEC);
        } finally {
            int _ = Files.close(mount);
        }
        if (directory < 0) {
            return Optional.empty();
        }
        try {
            Path link = Path.of("/proc/self/fd/" + directory);
            Path path = java.nio.file.Files.readSymbolicLink(link);
            // A bind mount may show only a part of the file system.
            return java.nio.file.Files.isSameFile(link, path)
                    ? Optional.of(path)
                    : Optional.empty();
        } catch (IOException deleted) {
            return Optional.empty();
        } finally {
            int _ = Files.close(directory);
        }
    }

    /** No thread may be reading. */
    @Override
    public void close() {
        int _ = Files.close(descriptor);
    }
}
