package safekit.replication.tree;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Attributes;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.core.replication.Moment;
import safekit.core.replication.Name;
import safekit.core.replication.Operation;
import safekit.core.replication.Path;
import safekit.linux.file.DirectoryEntries;
import safekit.linux.file.FileStatus;
import safekit.linux.file.InodeId;
import safekit.linux.file.LowerFile;
import safekit.linux.file.LowerTree;
import safekit.linux.sys.AttributeCalls;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.OpenFlags;
import safekit.linux.sys.Scratch;

/**
 * The replicated directories through {@link LowerTree}: files by handle, none kept open. The
 * position of the directory is in the top byte of a file's number, so that inodes of different file
 * systems keep apart.
 */
public final class HandleTree implements TreeAccess {
    private static final Set<Integer> NO_SUCH_NAME =
            Set.of(Errno.ENOENT, Errno.ESTALE, Errno.ENOTDIR);
    private static final int DIRECTORY_SHIFT = 56;
    private static final long INODE = (1L << DIRECTORY_SHIFT) - 1;
    private static final int LISTING_BYTES = 1 << 20;

    static final ThreadLocal<FileStatus> STATUS = ThreadLocal.withInitial(FileStatus::new);
    private static final ThreadLocal<DirectoryEntries> ENTRIES =
            ThreadLocal.withInitial(DirectoryEntries::new);

    /**
     * The entries that {@link #visit} reads. They are separate, because another directory may be
     * listed meanwhile.
     */
    private static final ThreadLocal<DirectoryEntries> VISITED =
            ThreadLocal.withInitial(DirectoryEntries::new);

    private final List<LowerTree> trees;
    private final FilePaths paths = new FilePaths();

    /** Uses these directories, in the order of the configuration. The caller closes them. */
    public HandleTree(List<LowerTree> trees) {
        this.trees = List.copyOf(trees);
    }

    @Override
    public int directories() {
        return trees.size();
    }

    @Override
    public FileId id(int directory, long inode, long generation) {
        InodeId root = trees.get(directory).root();
        if (root.inode() == inode) {
            return FileId.root(directory);
        }
        return new FileId(inode | (long) directory << DIRECTORY_SHIFT, (int) generation);
    }

    public static int directory(FileId file) {
        return file.isRoot() ? file.generation() : (int) (file.number() >>> DIRECTORY_SHIFT);
    }

    private LowerTree tree(FileId file) throws IOException {
        int directory = directory(file);
        if (directory >= trees.size()) {
            throw new IOException(file + " is in no replicated directory");
        }
        return trees.get(directory);
    }

    InodeId lower(FileId file) throws IOException {
        if (file.isRoot()) {
            return tree(file).root();
        }
        long generation = Integer.toUnsignedLong(file.generation());
        return new InodeId(file.number() & INODE, generation);
    }

    /** The number of a file in its file system. */
    static long inode(FileId file) {
        return file.number() & INODE;
    }

    /** Returns the result of a system call for this file or name, or fails with its error. */
    static long check(long result, Object where) throws IOException {
        if (result == -Errno.ENOENT || result == -Errno.ESTALE) {
            throw new NoSuchFileException("" + where);
        }
        if (result < 0) {
            throw new FileFailed(where, "", (int) -result);
        }
        return result;
    }

    /**
     * Returns the result of a system call, or fails with its error without naming a file, which
     * only the caller knows.
     */
    static long checkCall(long result, String action) throws IOException {
        if (result == -Errno.ENOENT || result == -Errno.ESTALE) {
            throw new NoSuchFileException(action);
        }
        if (result < 0) {
            throw new FileFailed(null, action, (int) -result);
        }
        return result;
    }

    private interface Action<T> {
        T on(int descriptor) throws IOException;
    }

    private <T> T open(FileId file, int flags, Action<T> action) throws IOException {
        int all = flags | OpenFlags.NO_FOLLOW | OpenFlags.CLOSE_ON_EXEC;
        int descriptor = tree(file).open(lower(file), all);
        check(descriptor, file);
        try {
            return action.on(descriptor);
        } catch (FileFailed failed) {
            throw failed.at(file);
        } finally {
            Files.close(descriptor);
        }
    }

    private <T> T reference(FileId file, Action<T> action) throws IOException {
        return open(file, OpenFlags.PATH, action);
    }

    @Override
    public Node stat(FileId file) throws IOException {
        FileStatus status = STATUS.get();
        check(tree(file).by(lower(file), open -> LowerFile.status(open, status)), file);
        return node(file, status);
    }

    static Node node(FileId id, FileStatus s) {
        int type = s.mode & Modes.TYPE;
        boolean device = type == 0020000 || type == 0060000;
        var attributes =
                new Attributes(
                        s.mode,
                        s.uid,
                        s.gid,
                        new Moment(s.mtimeSeconds, s.mtimeNanos),
                        new Moment(s.ctimeSeconds, s.ctimeNanos));
        return new Node(
                id,
                attributes,
                type == Modes.REGULAR ? s.size : 0,
                device ? Integer.toUnsignedLong(s.device()) : 0,
                s.links,
                new Moment(s.atimeSeconds, s.atimeNanos),
                s.locks);
    }

    @Override
    public Optional<Node> lookup(FileId parent, Name name) throws IOException {
        FileStatus status = STATUS.get();
        int result = tree(parent).lookup(lower(parent), name.bytes(), status);
        if (NO_SUCH_NAME.contains(-result)) {
            return Optional.empty();
        }
        if (result < 0) {
            throw new FileFailed(new Entry(parent, name), "", -result);
        }
        return Optional.of(node(id(directory(parent), status.inode, status.generation), status));
    }

    @Override
    public Names list(FileId directory, @Nullable Name after, int limit) throws IOException {
        var names = new NameSelection(after, limit);
        int flags = OpenFlags.DIRECTORY | OpenFlags.NO_ATIME;
        return open(
                directory,
                flags,
                descriptor -> {
                    DirectoryEntries entries = ENTRIES.get();
                    check(entries.start(descriptor, 0, LISTING_BYTES), directory);
                    while (check(entries.next(), directory) > 0) {
                        if (!entries.isDot()) {
                            names.add(Name.of(entries.name()));
                        }
                    }
                    return names.selected();
                });
    }

    @Override
    public void visit(FileId directory, LongPredicate wanted, Visitor visit) throws IOException {
        long top = (long) directory(directory) << DIRECTORY_SHIFT;
        open(
                directory,
                OpenFlags.DIRECTORY | OpenFlags.NO_ATIME,
                descriptor -> {
                    DirectoryEntries entries = VISITED.get();
                    VISITED.remove(); // The visitor may visit another directory meanwhile.
                    check(entries.start(descriptor, 0, LISTING_BYTES), directory);
                    boolean more = true;
                    while (more && check(entries.next(), directory) > 0) {
                        int type = entries.type() << 12;
                        boolean may = type == 0 || type == Modes.DIRECTORY;
                        if (!entries.isDot() && (may || wanted.test(entries.inode() | top))) {
                            more = visit.name(Name.of(entries.name()));
                        }
                    }
                    VISITED.set(entries);
                    return more;
                });
    }

    @Override
    public Optional<Path> path(FileId file) throws IOException {
        if (file.isRoot()) {
            return Optional.of(new Path(file, List.of()));
        }
        byte[] root = FilePaths.kernelPath(trees.get(directory(file)).descriptor());
        byte[] kernelPath;
        try {
            kernelPath = reference(file, FilePaths::kernelPath);
        } catch (NoSuchFileException gone) {
            return Optional.empty();
        }
        return paths.of(this, file, root, kernelPath);
    }

    @Override
    public Bytes target(FileId link) throws IOException {
        return reference(
                link,
                descriptor -> {
                    long buffer = Scratch.mine().value();
                    long length =
                            check(LowerFile.readLink(descriptor, buffer, Scratch.PATH_BYTES), link);
                    return Bytes.copyOf(Memory.bytesAt(buffer, (int) length));
                });
    }

    @Override
    public OpenFile open(FileId file, boolean writing) throws IOException {
        int access = writing ? OpenFlags.READ_WRITE : OpenFlags.READ_ONLY;
        int all = access | OpenFlags.NO_ATIME | OpenFlags.NO_FOLLOW | OpenFlags.CLOSE_ON_EXEC;
        int descriptor = tree(file).open(lower(file), all);
        check(descriptor, file);
        tree(file).distrustCache(descriptor);
        return new HandleFile(file, descriptor);
    }

    @Override
    public LiftedFlags unlock(FileId file) throws IOException {
        int type = tree(file).by(lower(file), LowerFile::type);
        if (type != Modes.REGULAR && type != Modes.DIRECTORY) {
            return LiftedFlags.NONE;
        }
        int descriptor = tree(file).open(lower(file), OpenFlags.READ_ONLY | OpenFlags.NO_FOLLOW);
        return descriptor < 0 ? LiftedFlags.NONE : LiftedFlags.by(descriptor);
    }

    @Override
    public int read(FileId file, long offset, ByteBuffer into) throws IOException {
        try (OpenFile open = open(file, false)) {
            return open.read(offset, into);
        }
    }

    @Override
    public void write(FileId file, long offset, ByteBuffer from) throws IOException {
        try (OpenFile open = open(file, true)) {
            open.write(offset, from);
        }
    }

    @Override
    public void startWriteback(FileId file, long offset, long length) throws IOException {
        open(
                file,
                OpenFlags.READ_ONLY,
                descriptor -> Files.startWriteback(descriptor, offset, length));
    }

    @Override
    public void truncate(FileId file, long size) throws IOException {
        reference(file, descriptor -> check(LowerFile.truncate(descriptor, size), file));
    }

    @Override
    public void allocate(FileId file, int mode, long offset, long length) throws IOException {
        open(
                file,
                OpenFlags.WRITE_ONLY,
                descriptor -> check(Files.allocate(descriptor, mode, offset, length), file));
    }

    @Override
    public Node create(Entry at, Attributes attributes, long device, Bytes target)
            throws IOException {
        Node made = make(at, attributes.mode(), device, target);
        setAttributes(made.id(), Operation.Mask.EQUAL, attributes, attributes.modified());
        return made;
    }

    @Override
    public Node make(Entry at, int mode, long device, Bytes target) throws IOException {
        LowerTree tree = tree(at.parent());
        InodeId parent = lower(at.parent());
        byte[] name = at.name().bytes();
        check(
                switch (mode & Modes.TYPE) {
                    case Modes.DIRECTORY -> tree.makeDirectory(parent, name, 0700);
                    case Modes.SYMLINK -> tree.makeSymlink(parent, name, target.toArray());
                    default ->
                            tree.makeNode(parent, name, (mode & Modes.TYPE) | 0600, (int) device);
                },
                at);
        return lookup(at.parent(), at.name())
                .orElseThrow(() -> new NoSuchFileException("" + at.name()));
    }

    @Override
    public void link(FileId file, Entry at) throws IOException {
        reference(
                file,
                descriptor ->
                        check(
                                tree(at.parent())
                                        .link(descriptor, lower(at.parent()), at.name().bytes()),
                                at));
    }

    @Override
    public void unlink(Entry at) throws IOException {
        check(tree(at.parent()).unlink(lower(at.parent()), at.name().bytes()), at);
    }

    @Override
    public void removeDirectory(Entry at) throws IOException {
        check(tree(at.parent()).removeDirectory(lower(at.parent()), at.name().bytes()), at);
    }

    @Override
    public void rename(Entry from, Entry to, Operation.Rename.How how) throws IOException {
        int flags =
                switch (how) {
                    case REPLACE -> 0;
                    case NO_REPLACE -> 1;
                    case EXCHANGE -> 2;
                    case WHITEOUT -> 4;
                };
        check(
                tree(from.parent())
                        .rename(
                                lower(from.parent()),
                                from.name().bytes(),
                                lower(to.parent()),
                                to.name().bytes(),
                                flags),
                to);
    }

    @Override
    public void setAttributes(FileId file, int mask, Attributes attributes, Moment accessed)
            throws IOException {
        check(
                tree(file)
                        .by(
                                lower(file),
                                open -> LowerAttributes.set(open, mask, attributes, accessed)),
                file);
    }

    @Override
    public Unnamed createUnnamed(FileId directory, Attributes attributes) throws IOException {
        LowerTree tree = tree(directory);
        int descriptor = tree.temporaryFile(lower(directory), OpenFlags.READ_WRITE, 0600);
        check(descriptor, directory);
        try {
            FileStatus status = STATUS.get();
            check(tree.identify(descriptor, status), directory);
            FileId id = id(directory(directory), status.inode, status.generation);
            int all = Operation.Mask.EQUAL;
            check(LowerAttributes.set(descriptor, all, attributes, attributes.modified()), id);
            return new Unnamed(id, () -> Files.close(descriptor));
        } catch (IOException failed) {
            Files.close(descriptor);
            throw failed;
        }
    }

    @Override
    public void setExtended(FileId file, Bytes name, Bytes value, int flags) throws IOException {
        if (name.equals(LockFlags.ATTRIBUTE)) {
            LockFlags.add(
                    tree(file).open(lower(file), OpenFlags.READ_ONLY | OpenFlags.NO_FOLLOW), value);
        } else {
            reference(file, descriptor -> ExtendedAttributes.set(descriptor, name, value, flags));
        }
    }

    @Override
    public void removeExtended(FileId file, Bytes name) throws IOException {
        reference(file, descriptor -> ExtendedAttributes.remove(descriptor, name));
    }

    @Override
    public List<Operation.ExtendedAttribute> extended(FileId file) throws IOException {
        return reference(file, ExtendedAttributes::of);
    }

    @Override
    public void replaceExtended(FileId file, List<Operation.ExtendedAttribute> all)
            throws IOException {
        reference(file, descriptor -> ExtendedAttributes.replace(descriptor, all));
    }

    @Override
    public void sync(FileId file, boolean dataOnly) throws IOException {
        int type = (int) check(tree(file).by(lower(file), LowerFile::type), file);
        if (type == Modes.REGULAR || type == Modes.DIRECTORY) {
            open(
                    file,
                    OpenFlags.READ_ONLY,
                    descriptor ->
                            check(
                                    dataOnly ? Files.syncData(descriptor) : Files.sync(descriptor),
                                    file));
        }
    }

    @Override
    public Space space(int directory) throws IOException {
        long statfs = Scratch.mine().structure();
        check(
                AttributeCalls.space(trees.get(directory).descriptor(), statfs),
                FileId.root(directory));
        long bytes = Memory.longAt(statfs + 8) * Memory.longAt(statfs + 32); // f_bsize, f_bavail
        boolean unlimited = Memory.longAt(statfs + 40) == 0; // f_files
        return new Space(bytes, unlimited || Memory.longAt(statfs + 48) > 0); // f_ffree
    }

    @Override
    public void syncAll() throws IOException {
        for (int i = 0; i < trees.size(); i++) {
            check(trees.get(i).sync(), FileId.root(i));
        }
    }
}
