package safekit.linux.view;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.linux.file.DirectoryEntries;
import safekit.linux.file.FileStatus;
import safekit.linux.file.InodeId;
import safekit.linux.file.LowerFile;
import safekit.linux.file.LowerTree;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.OpenFlags;
import safekit.linux.sys.RefusedRequest;
import safekit.linux.sys.Scratch;

/**
 * A copy of a tree's names and attributes, in which each file is one hole. A directory is populated
 * when it is first used, so the unused parts of a large tree cost nothing.
 *
 * <p>Files and unpopulated directories name their {@link Origin} in a hidden extended attribute,
 * which follows renames and disappears with the inode. An entry is completed in a staging directory
 * and then renamed into place, so populating can resume after the disk was full.
 *
 * <p>Failures are thrown as {@link RefusedRequest}. Only {@link #origin} is thread-safe.
 */
public final class Skeleton {
    /** The source file that a placeholder stands for. */
    public record Origin(InodeId file, long size, long blocks, int links) {
        private static final int BYTES = 36;

        private static byte[] encode(FileStatus status) {
            return ByteBuffer.allocate(BYTES)
                    .putLong(status.inode)
                    .putLong(status.generation)
                    .putLong(status.size)
                    .putLong(status.blocks)
                    .putInt(status.links)
                    .array();
        }

        private static Origin decode(ByteBuffer bytes) {
            var file = new InodeId(bytes.getLong(), bytes.getLong());
            return new Origin(file, bytes.getLong(), bytes.getLong(), bytes.getInt());
        }
    }

    private static final byte[] ORIGIN = bytes(LowerFile.OWN_ATTRIBUTES + "origin");
    private static final byte[] ACCESS_ACL = bytes("system.posix_acl_access");
    private static final byte[] DEFAULT_ACL = bytes("system.posix_acl_default");
    private static final int TYPE = 0170000;
    private static final int DIRECTORY = 0040000;
    private static final int REGULAR = 0100000;
    private static final int SYMLINK = 0120000;

    private final LowerTree source;
    private final LowerTree tree;
    private final InodeId staging;
    private final DirectoryEntries entries = new DirectoryEntries();

    /**
     * The names in the staging directory, by source file. All hard links of a file are created at
     * once and wait there for their directories, so that the link count is always right.
     */
    private final Map<InodeId, Deque<byte[]>> staged = new HashMap<>();

    private long nextName;

    private Skeleton(LowerTree source, LowerTree tree, InodeId staging) {
        this.source = source;
        this.tree = tree;
        this.staging = staging;
    }

    /** Starts a skeleton in {@code tree}. It and {@code staging} are empty and on one mount. */
    public static Skeleton create(LowerTree source, LowerTree tree, LowerTree staging)
            throws CallFailed {
        // These exist only if they were inherited from the scratch directory.
        int _ = LowerFile.removeExtended(staging.descriptor(), DEFAULT_ACL);
        int _ = LowerFile.removeExtended(tree.descriptor(), DEFAULT_ACL);
        int _ = LowerFile.removeExtended(tree.descriptor(), ACCESS_ACL);
        try {
            var status = new FileStatus();
            check(LowerFile.setMode(staging.descriptor(), 0700));
            check(source.identify(source.descriptor(), status));
            check(copyAttributes(source.descriptor(), status, tree.descriptor()));
            var skeleton = new Skeleton(source, tree, staging.root());
            skeleton.populate(tree.root());
            return skeleton;
        } catch (RefusedRequest failed) {
            throw new CallFailed("the copy-on-write view cannot be prepared", failed.errno);
        }
    }

    /** Returns null for what was created in the view, and for a populated directory. */
    public @Nullable Origin origin(InodeId file) {
        long value = Scratch.mine().value();
        int result = tree.by(file, fd -> LowerFile.extended(fd, ORIGIN, value, Origin.BYTES));
        if (result == -Errno.ENODATA) {
            return null;
        }
        return Origin.decode(ByteBuffer.wrap(Memory.bytesAt(value, check(result))));
    }

    /** Creates the entries of this file, if it is an unpopulated directory. */
    public void populate(InodeId directory) {
        Origin origin = origin(directory);
        if (origin == null) {
            return;
        }
        var before = new FileStatus();
        check(tree.by(directory, fd -> LowerFile.status(fd, before)));
        if (!before.isDirectory()) {
            return;
        }
        int listed = check(source.open(origin.file(), OpenFlags.DIRECTORY));
        try {
            check(entries.start(listed, 0, Integer.MAX_VALUE));
            while (check(entries.next()) > 0) {
                if (!entries.isDot()) {
                    addEntry(origin.file(), entries.name(), directory);
                }
            }
        } finally {
            Files.close(listed);
            check(tree.by(directory, fd -> setTimes(fd, before)));
        }
        check(tree.by(directory, fd -> LowerFile.removeExtended(fd, ORIGIN)));
    }

    private void addEntry(InodeId from, byte[] name, InodeId to) {
        var status = new FileStatus();
        if (tree.lookup(to, name, status) == 0) {
            return;
        }
        int found = source.lookup(from, name, status);
        if (found == -Errno.EXDEV) {
            return; // A btrfs subvolume, which is not replicated either.
        }
        check(found);
        Deque<byte[]> names = staged.computeIfAbsent(status.id(), _ -> stage(status));
        check(tree.rename(staging, names.getFirst(), to, name, 0));
        names.removeFirst();
        if (names.isEmpty()) {
            staged.remove(status.id());
        }
    }

    /** Creates the placeholder of a source file, and returns its names. */
    private Deque<byte[]> stage(FileStatus status) {
        Deque<byte[]> names = new ArrayDeque<>();
        byte[] name = addName(names);
        check(
                switch (status.mode & TYPE) {
                    case DIRECTORY -> tree.makeDirectory(staging, name, 0700);
                    case SYMLINK -> tree.makeSymlink(staging, name, target(status.id()));
                    default -> tree.makeNode(staging, name, status.mode & TYPE, status.device());
                });
        int copy = check(tree.referenceName(staging, name));
        try {
            check(source.by(status.id(), original -> copyAttributes(original, status, copy)));
            while (!status.isDirectory() && names.size() < status.links) {
                check(tree.link(copy, staging, addName(names)));
            }
        } finally {
            Files.close(copy);
        }
        return names;
    }

    private byte[] addName(Deque<byte[]> names) {
        names.add(bytes(Long.toString(nextName++)));
        return names.getLast();
    }

    private byte[] target(InodeId symlink) {
        long value = Scratch.mine().value();
        int length = source.by(symlink, fd -> LowerFile.readLink(fd, value, Scratch.PATH_BYTES));
        return Memory.bytesAt(value, check(length));
    }

    /** Sets size and owner first, because that clears set-user-ID and file capabilities. */
    private static int copyAttributes(int original, FileStatus status, int copy) {
        int type = status.mode & TYPE;
        boolean hasData = type == REGULAR && status.size > 0;
        if (hasData) {
            check(LowerFile.truncate(copy, status.size));
        }
        if (hasData || type == DIRECTORY) {
            check(LowerFile.setExtended(copy, ORIGIN, Origin.encode(status), 0));
        }
        check(LowerFile.setOwner(copy, status.uid, status.gid));
        copyExtendedAttributes(original, copy);
        if (type != SYMLINK) {
            check(LowerFile.setMode(copy, status.mode & 07777));
        }
        return setTimes(copy, status);
    }

    private static void copyExtendedAttributes(int original, int copy) {
        extendedAttributes(original)
                .forEach(
                        (name, value) -> check(LowerFile.setExtended(copy, bytes(name), value, 0)));
    }

    /** Those of a file, without SafeKit's own. */
    static Map<String, byte[]> extendedAttributes(int original) {
        var all = new LinkedHashMap<String, byte[]>();
        long buffer = Scratch.mine().value();
        int length = check(LowerFile.extendedNames(original, buffer, Scratch.VALUE_BYTES));
        String names = new String(Memory.bytesAt(buffer, length), StandardCharsets.ISO_8859_1);
        for (String name : names.split("\0", -1)) {
            if (!name.isEmpty() && !name.startsWith(LowerFile.OWN_ATTRIBUTES)) {
                int size = LowerFile.extended(original, bytes(name), buffer, Scratch.VALUE_BYTES);
                all.put(name, Memory.bytesAt(buffer, check(size)));
            }
        }
        return all;
    }

    private static int setTimes(int descriptor, FileStatus of) {
        return LowerFile.setTimes(
                descriptor, of.atimeSeconds, of.atimeNanos, of.mtimeSeconds, of.mtimeNanos);
    }

    /** Names are kept in strings with one character for each byte. */
    public static String text(byte[] name) {
        return new String(name, StandardCharsets.ISO_8859_1);
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns the result of a system call, or throws if it is a negated errno. */
    public static int check(int result) {
        if (result < 0) {
            throw new RefusedRequest(-result, "a system call failed with errno " + -result);
        }
        return result;
    }
}
