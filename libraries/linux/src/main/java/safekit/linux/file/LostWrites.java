package safekit.linux.file;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;

/**
 * Finds the files below a mount whose reads may return old data. A page that the disk has failed to
 * write counts as clean, so it is evicted like any other, and then read from the disk again.
 *
 * <p>The kernel records the error before the page can be evicted, so a check after a read misses
 * none. The check consumes the error, which is therefore kept here for the application's next sync.
 * Thread-safe.
 */
public final class LostWrites {
    private static final int STRIPES = 1024;

    /** The descriptors whose error was consumed, until they are synced or closed. */
    private final Map<Integer, InodeId> consumed = new ConcurrentHashMap<>();

    /** The files whose error no sync has reported. */
    private final Set<InodeId> unreported = ConcurrentHashMap.newKeySet();

    /** The inodes whose error an early sync has consumed, until they are synced or closed. */
    private final Set<Long> failedEarly = ConcurrentHashMap.newKeySet();

    /** Makes taking and recording an error one step for each file. Some files share a lock. */
    private final List<Object> locks = Stream.generate(Object::new).limit(STRIPES).toList();

    public LostWrites() {}

    Object lock(InodeId file) {
        return locks.get(Math.floorMod(file.inode(), STRIPES));
    }

    /** Checks a descriptor that has just been read. Returns whether it has a new error. */
    public boolean check(InodeId file, int descriptor) {
        synchronized (lock(file)) {
            int result = Files.takeWritebackError(descriptor);
            // A sandbox may lack or forbid the call.
            if (result == 0 || result == -Errno.ENOSYS || result == -Errno.EPERM) {
                return false;
            }
            consumed.put(descriptor, file);
            unreported.add(file);
            return true;
        }
    }

    /**
     * Whether reads of this file must fail. That ends once the application has had the error from a
     * sync, or has closed the file, so that it can recover as it would on any disk.
     */
    public boolean affects(InodeId file) {
        return (!consumed.isEmpty() && consumed.containsValue(file))
                || (!failedEarly.isEmpty() && failedEarly.contains(file.inode()));
    }

    /** Returns the result of a sync, or the error that a check has taken from it. */
    public int synced(InodeId file, int descriptor, int result) {
        synchronized (lock(file)) {
            boolean ofDescriptor = consumed.remove(descriptor) != null;
            boolean ofFile = unreported.remove(file);
            failedEarly.remove(file.inode());
            return result == 0 && (ofDescriptor || ofFile) ? -Errno.EIO : result;
        }
    }

    /** Keeps the error of a sync that the application has not asked for. */
    public void failed(InodeId file) {
        synchronized (lock(file)) {
            unreported.add(file);
            failedEarly.add(file.inode());
        }
    }

    public void closed(long inode, int descriptor) {
        failedEarly.remove(inode);
        consumed.remove(descriptor);
    }
}
