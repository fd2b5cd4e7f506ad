package safekit.replication.tree;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.FileId;
import safekit.core.replication.Name;
import safekit.core.replication.Path;
import safekit.linux.sys.Directories;
import safekit.linux.sys.Errno;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.Scratch;

/** Finds the path of a file that is known only by its handle. Thread-safe. */
public final class FilePaths {
    private static final byte[] DELETED = " (deleted)".getBytes(StandardCharsets.US_ASCII);

    /** This many paths are remembered. They need some MB. */
    private static final int FOUND_MAX = 10_000;

    /** The paths that searches have found. The one that was used last is at the end. */
    private final Map<FileId, Path> found =
            Collections.synchronizedMap(
                    new LinkedHashMap<>(16, 0.75f, true) {
                        @Override
                        protected boolean removeEldestEntry(Map.Entry<FileId, Path> eldest) {
                            return size() > FOUND_MAX;
                        }
                    });

    /**
     * The path of an open file, as the kernel reports it. Empty when it is too long for the kernel.
     */
    static byte[] kernelPath(int descriptor) throws IOException {
        Scratch scratch = Scratch.mine();
        long buffer = scratch.value();
        long link = scratch.descriptorPath(descriptor);
        int length = Directories.readLink(Files.NO_DIRECTORY, link, buffer, Scratch.PATH_BYTES);
        if (length == -Errno.ENAMETOOLONG) {
            return new byte[0];
        }
        return Memory.bytesAt(buffer, (int) HandleTree.checkCall(length, "/proc/self/fd"));
    }

    /**
     * Derives the path from the kernel's paths of the open root and file. If the file was opened by
     * a name that no longer exists, the kernel appends "(deleted)", even if the file has other
     * names. A real name may have that suffix too.
     */
    Optional<Path> of(TreeAccess tree, FileId file, byte[] root, byte[] kernelPath)
            throws IOException {
        Optional<Path> reported = below(FileId.root(HandleTree.directory(file)), root, kernelPath);
        int end = kernelPath.length - DELETED.length;
        boolean doubtful =
                end > 0
                        && Arrays.equals(
                                DELETED, Arrays.copyOfRange(kernelPath, end, kernelPath.length));
        boolean right = reported.isPresent() && (!doubtful || leadsTo(tree, reported.get(), file));
        return right ? reported : search(tree, file);
    }

    private static Optional<Path> below(FileId rootId, byte[] root, byte[] kernelPath) {
        int start = root.length == 1 ? 1 : root.length + 1;
        boolean below =
                kernelPath.length > start
                        && Arrays.equals(root, Arrays.copyOf(kernelPath, root.length));
        List<Name> names = below ? names(kernelPath, start) : List.of();
        return names.isEmpty() ? Optional.empty() : Optional.of(new Path(rootId, names));
    }

    /**
     * Loads the names of these files into the kernel's cache in one walk, which spares a search for
     * each.
     */
    public static void preload(TreeAccess tree, Collection<FileId> files) throws IOException {
        var missing = new HashSet<FileId>();
        var numbers = new HashSet<Long>();
        for (FileId file : files) {
            if (tree.find(file).filter(node -> !node.directory()).isPresent()) {
                missing.add(file);
                numbers.add(file.number());
            }
        }
        var directories = new ArrayDeque<FileId>();
        for (int i = 0; i < tree.directories(); i++) {
            directories.add(FileId.root(i));
        }
        while (!missing.isEmpty() && !directories.isEmpty()) {
            FileId directory = directories.remove();
            for (Name name : names(tree, directory, numbers::contains)) {
                Optional<TreeAccess.Node> node = tree.lookup(directory, name);
                node.ifPresent(each -> missing.remove(each.id()));
                node.filter(TreeAccess.Node::directory)
                        .ifPresent(each -> directories.add(each.id()));
            }
        }
    }

    /** Finds the file with this path. */
    public static Optional<FileId> resolve(TreeAccess tree, Path path) throws IOException {
        FileId at = path.root();
        for (Name name : path.names()) {
            Optional<TreeAccess.Node> node = tree.lookup(at, name);
            if (node.isEmpty()) {
                return Optional.empty();
            }
            at = node.get().id();
        }
        return Optional.of(at);
    }

    private static boolean leadsTo(TreeAccess tree, Path relativePath, FileId file)
            throws IOException {
        return resolve(tree, relativePath).filter(file::equals).isPresent();
    }

    /**
     * Splits a kernel path into names. Returns none if the suffix "(deleted)" makes a name too
     * long.
     */
    private static List<Name> names(byte[] kernelPath, int start) {
        var names = new ArrayList<Name>();
        int from = start;
        for (int i = start; i <= kernelPath.length; i++) {
            if (i - from > Name.MAX) {
                return List.of();
            }
            if (i == kernelPath.length || kernelPath[i] == '/') {
                names.add(Name.of(Arrays.copyOfRange(kernelPath, from, i)));
                from = i + 1;
            }
        }
        return names;
    }

    /**
     * Searches for the path of a file when the kernel does not know it, for example because nobody
     * has used the file by its name yet. Looks first where it was the last time, then in all
     * directories. If directories move meanwhile, the file may be missed.
     */
    public Optional<Path> search(TreeAccess tree, FileId file) throws IOException {
        if (tree.find(file).isEmpty()) {
            return Optional.empty();
        }
        Path before = found.get(file);
        if (before != null && leadsTo(tree, before, file)) {
            return Optional.of(before);
        }
        FileId root = FileId.root(HandleTree.directory(file));
        Optional<Path> relativePath = search(tree, root, file);
        relativePath.ifPresent(path -> found.put(file, path));
        return relativePath;
    }

    /**
     * Searches for the file below one root, looking at directories and the file itself only. Not
     * recursive: a tree may be very deep.
     */
    private static Optional<Path> search(TreeAccess tree, FileId root, FileId wanted)
            throws IOException {
        var directories = new ArrayDeque<Step>();
        directories.push(new Step(root, null, null));
        while (!directories.isEmpty()) {
            Step above = directories.pop();
            for (Name name : names(tree, above.file, number -> number == wanted.number())) {
                Optional<TreeAccess.Node> node = tree.lookup(above.file, name);
                if (node.isEmpty()) {
                    continue;
                }
                var step = new Step(node.get().id(), name, above);
                if (step.file.equals(wanted)) {
                    return Optional.of(new Path(root, step.names()));
                }
                if (node.get().directory()) {
                    directories.push(step);
                }
            }
        }
        return Optional.empty();
    }

    /**
     * The names of a directory that may lead to the file: those of directories, and those that may
     * be its own.
     */
    private static List<Name> names(TreeAccess tree, FileId directory, LongPredicate wanted)
            throws IOException {
        var names = new ArrayList<Name>();
        try {
            tree.visit(directory, wanted, names::add);
        } catch (NoSuchFileException gone) {
            return List.of();
        }
        return names;
    }

    /**
     * A file that the search has reached, with its name and the step before. The root has neither.
     */
    private record Step(FileId file, @Nullable Name name, @Nullable Step above) {
        List<Name> names() {
            var names = new ArrayList<Name>();
            for (Step at = this; at != null && at.name != null; at = at.above) {
                names.add(at.name);
            }
            return names.reversed();
        }
    }
}
