package safekit.linux.fuse;

import java.io.Closeable;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.ToIntFunction;
import safekit.linux.file.FileStatus;
import safekit.linux.file.InodeId;
import safekit.linux.file.LowerTree;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.OpenFlags;
import safekit.linux.view.InheritedData;
import safekit.linux.view.Skeleton;
import safekit.linux.view.Skeleton.Origin;

/**
 * Makes the mount of a {@link Skeleton} look like its source: populates directories before they are
 * used, records which ranges are overwritten, and reads the others from the source. Reads run in
 * parallel, all other requests one at a time. Results as in {@link Dispatch}.
 */
final class ViewRequests implements View, Closeable {
    private static final long LARGE_BYTES = 1L << 30;

    final MountState served;
    private final LowerTree source;
    private final Skeleton skeleton;
    private final ReadWriteLock requests = new ReentrantReadWriteLock();

    /** Only files whose data was changed take memory. */
    private final Map<InodeId, InheritedData> changed = new HashMap<>();

    /** The descriptors of large source files. restic reads a file's whole index at each open. */
    private final Map<InodeId, Integer> keptOpen = new ConcurrentHashMap<>();

    ViewRequests(LowerTree source, LowerTree tree, Skeleton skeleton) {
        this.source = source;
        this.skeleton = skeleton;
        served = new MountState(tree, this, FuseOptions.WRITE_THROUGH);
    }

    @Override
    public int serve(Exchange x, ToIntFunction<Exchange> plain) {
        int opcode = x.request.opcode();
        Lock lock = opcode == FuseOpcode.READ ? requests.readLock() : requests.writeLock();
        lock.lock();
        try {
            return switch (opcode) {
                case FuseOpcode.READ, FuseOpcode.LSEEK -> serveData(x, plain);
                case FuseOpcode.LOOKUP, FuseOpcode.OPENDIR -> {
                    skeleton.populate(served.file(x.request.node()));
                    yield plain.applyAsInt(x);
                }
                // The view does not survive a crash, and the real data needs the disk.
                case FuseOpcode.FSYNC, FuseOpcode.FSYNCDIR, FuseOpcode.SYNCFS -> 0;
                default -> plain.applyAsInt(x);
            };
        } finally {
            lock.unlock();
        }
    }

    private int serveData(Exchange x, ToIntFunction<Exchange> plain) {
        InodeId file = served.file(x.request.node());
        Origin origin = skeleton.origin(file);
        boolean seeks = x.request.opcode() == FuseOpcode.LSEEK;
        if (origin == null || (seeks && served.mappable.has(file.inode()))) {
            return plain.applyAsInt(x);
        }
        InheritedData data = changed.getOrDefault(file, new InheritedData(origin.size()));
        boolean isLarge = origin.size() >= LARGE_BYTES;
        int original =
                isLarge ? keptOpen.computeIfAbsent(origin.file(), this::open) : open(origin.file());
        try {
            return seeks ? seek(x, data, original) : read(x, data, original, plain);
        } finally {
            if (!isLarge) {
                Files.close(original);
            }
        }
    }

    private int open(InodeId file) {
        return Skeleton.check(source.open(file, OpenFlags.READ_ONLY));
    }

    /** Only after the last request. */
    @Override
    public void close() {
        keptOpen.values().forEach(Files::close);
    }

    private static int read(
            Exchange x, InheritedData data, int original, ToIntFunction<Exchange> plain) {
        long offset = x.request.longAt(8);
        int size = x.request.intAt(16);
        // Reading the placeholder's holes would only fill the page cache with zeros.
        if (size < 0 || size > x.answer.capacity || !data.covers(offset, offset + size)) {
            size = Skeleton.check(plain.applyAsInt(x));
        }
        data.read(original, x.answer.body(), offset, offset + size);
        return size;
    }

    private int seek(Exchange x, InheritedData data, int original) {
        int placeholder = served.openFiles.of(x.request.longAt(0));
        long from = x.request.longAt(8);
        long offset =
                x.request.intAt(16) == InheritedData.SEEK_DATA
                        ? data.nextData(original, placeholder, from)
                        : data.nextHole(original, placeholder, from);
        Memory.putLong(x.answer.body(), offset);
        return from < 0 || offset == InheritedData.END ? -Errno.ENXIO : Long.BYTES;
    }

    /**
     * Corrects the attributes of a placeholder before the kernel gets them. For example, {@code tar
     * --sparse} does not read a file that has no blocks.
     */
    void correct(FileStatus status) {
        Origin origin = skeleton.origin(served.file(served.node(status.inode)));
        if (origin != null && status.isDirectory()) {
            status.links = origin.links();
        } else if (origin != null) {
            long full = Math.ceilDiv(status.size, status.blockSize) * (status.blockSize / 512);
            status.blocks = Math.min(status.blocks + origin.blocks(), full);
        }
    }

    /** The kernel looks a name up before it changes it, so the parents are populated already. */
    @Override
    public int before(Change change) {
        var file = new InodeId(change.inode, change.generation);
        if (change.kind == Change.Kind.RMDIR) {
            skeleton.populate(file);
        } else if (change.replacedInode != 0) {
            skeleton.populate(new InodeId(change.replacedInode, change.replacedGeneration));
        } else if (changesData(change) && !changed.containsKey(file)) {
            Origin origin = skeleton.origin(file);
            if (origin != null) {
                changed.put(file, new InheritedData(origin.size()));
            }
        }
        return 0;
    }

    @Override
    public void after(Change change, int errno, Reply reply) {
        InheritedData data = changed.get(new InodeId(change.inode, change.generation));
        if (data != null && change.kind == Change.Kind.WRITE) {
            data.remove(change.offset, change.offset + change.written);
        } else if (data != null && errno == 0 && changesData(change)) {
            boolean truncates = change.kind == Change.Kind.TRUNCATE;
            data.remove(
                    change.offset, truncates ? InheritedData.END : change.offset + change.length);
        }
        reply.send();
    }

    private static boolean changesData(Change change) {
        return change.kind == Change.Kind.WRITE
                || change.kind == Change.Kind.TRUNCATE
                || (change.kind == Change.Kind.ALLOCATE && FileRequests.removesData(change.flags));
    }
}
