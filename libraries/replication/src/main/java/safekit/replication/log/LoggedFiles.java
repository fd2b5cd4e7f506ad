package safekit.replication.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.Entry;
import safekit.core.replication.Extents;
import safekit.core.replication.FileId;
import safekit.core.replication.LogRecord;
import safekit.core.replication.Name;
import safekit.core.replication.Path;
import safekit.replication.tree.FilePaths;
import safekit.replication.tree.TreeAccess;

/**
 * Finds the paths of the files that a log lists, because the other node knows files only by their
 * paths.
 */
public final class LoggedFiles {
    private LoggedFiles() {}

    /** All files and directories that the log lists. */
    public static Collection<FileId> of(Extents log) {
        var files = new TreeSet<FileId>(log.attributes());
        log.data().forEach(extent -> files.add(extent.file()));
        files.addAll(log.tails().keySet());
        files.addAll(log.nodes().keySet());
        log.names().forEach(entry -> files.add(entry.parent()));
        log.nodes().values().forEach(entry -> files.add(entry.parent()));
        return files;
    }

    /**
     * Loads a name of the file into the kernel's cache; after a reboot, the kernel may know the
     * file only by its handle. If the logged path leads elsewhere, the whole tree is searched. That
     * can be slow, so call this before taking the lock under which the path is needed.
     */
    public static void preloadPath(TreeAccess tree, FileId file, Optional<Path> relativePath)
            throws IOException {
        if (relativePath.isPresent()) {
            Optional<FileId> _ = FilePaths.resolve(tree, relativePath.get());
        }
        Optional<Path> _ = tree.path(file);
    }

    /**
     * Completes this node's log for the peer, or returns "everything" if that is not possible.
     * Usually a file is at its logged path. If the disk has lost a rename or a removal, the file
     * has another name here; that name is added, and the peer examines it and everything below it.
     * All names of a hard-linked file are added, even if the file is new and not in the log.
     */
    public static Extents completeForPeer(TreeAccess tree, Extents log) throws IOException {
        Collection<FileId> all = of(log);
        Optional<Collection<HardLinks.Names>> links =
                log.everything()
                        ? Optional.empty()
                        : HardLinks.of(tree, log.names(), all, Long.MAX_VALUE);
        if (links.isEmpty() || !allPathsKnown(tree, log, all)) {
            return ExtentFiles.everything();
        }
        for (HardLinks.Names file : links.get()) {
            for (Entry entry : file.certain()) {
                pathRecords(tree, entry.parent()).forEach(log::add);
                log.add(new LogRecord.NameOf(entry));
            }
        }
        return log;
    }

    private static boolean allPathsKnown(TreeAccess tree, Extents log, Collection<FileId> all)
            throws IOException {
        Set<FileId> named = resolve(tree, log.names());
        for (FileId file : all) {
            Optional<TreeAccess.Node> node = tree.find(file);
            boolean one = node.isPresent() && (node.get().directory() || node.get().links() == 1);
            if (one
                    && !file.isRoot()
                    && !named.contains(file)
                    && !hasName(tree, log.nodes().get(file), file)) {
                return false;
            }
        }
        return true;
    }

    /** A record for each directory on the path of a file, and one for the file. */
    public static List<LogRecord> pathRecords(TreeAccess tree, FileId file) throws IOException {
        var records = new ArrayList<LogRecord>();
        Optional<Path> path = tree.path(file);
        if (path.isPresent()) {
            FileId at = path.get().root();
            for (Name name : path.get().names()) {
                var entry = new Entry(at, name);
                Optional<TreeAccess.Node> node = tree.lookup(at, name);
                if (node.isEmpty()) {
                    return records;
                }
                at = node.get().id();
                records.add(new LogRecord.Node(at, entry));
            }
        }
        return records;
    }

    /** The files to which these names refer on this node. */
    private static Set<FileId> resolve(TreeAccess tree, Collection<Entry> names)
            throws IOException {
        var files = new TreeSet<FileId>();
        for (Entry entry : names) {
            tree.lookup(entry.parent(), entry.name()).ifPresent(node -> files.add(node.id()));
        }
        return files;
    }

    /** Whether the file has this name. The path of its directory is checked separately. */
    private static boolean hasName(TreeAccess tree, @Nullable Entry entry, FileId file)
            throws IOException {
        return entry != null
                && tree.lookup(entry.parent(), entry.name())
                        .filter(node -> node.id().equals(file))
                        .isPresent();
    }
}
