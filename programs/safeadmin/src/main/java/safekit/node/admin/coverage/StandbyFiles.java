package safekit.node.admin.coverage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import safekit.api.CommandFailed;
import safekit.api.catalog.ServiceOperations;
import safekit.api.config.FileDigests;
import safekit.core.config.module.ModuleConfig;
import safekit.linux.file.FileTree;
import safekit.linux.file.PinnedPath;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.EditableFiles;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.module.PathAccount;
import safekit.node.admin.platform.operation.Handlers;

/** Compares unreplicated files with another node. */
public record StandbyFiles(DaemonContext context) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int FILES_PER_REQUEST = 200;

    private static final int HASHED_BYTES = 1 << 20;
    private static final String ABSENT = "-";

    public void register(Handlers handlers) {
        handlers.add(
                ServiceOperations.DIGESTS,
                call ->
                        new FileDigests(
                                digests(
                                        call.get(ServiceOperations.FILES),
                                        call.has(ServiceOperations.WITH_ACCESS))));
    }

    /** SafeKit's own directories, and those that any module replicates. */
    public static List<String> covered(DaemonContext context) throws IOException {
        var paths = new ArrayList<>(List.of(context.home().safe(), context.home().var()));
        for (String module : context.modules().configured()) {
            paths.addAll(FreedDirectories.of(context.modules().readable(module)));
        }
        return realPaths(paths);
    }

    static List<String> realPaths(List<?> paths) {
        return paths.stream().map(each -> Findings.realPath(each.toString())).toList();
    }

    /** An application that brings its own files along uses none of the node's. */
    static boolean appliesTo(ModuleConfig config) {
        return !config.directories().isEmpty() && config.kind().comparesNodes();
    }

    /**
     * Those of this node's files that the peer lacks, or has with another content, owner or mode,
     * and likewise the packages that it lacks. A path that ends with a slash only has to be a
     * directory.
     */
    public List<String> differing(String peer, List<String> items)
            throws IOException, CommandFailed {
        var found = new ArrayList<String>();
        for (List<String> part :
                items.stream().gather(Gatherers.windowFixed(FILES_PER_REQUEST)).toList()) {
            List<String> own = digests(part, true);
            var request =
                    ServiceOperations.DIGESTS
                            .arguments()
                            .with(ServiceOperations.FILES, part)
                            .with(ServiceOperations.WITH_ACCESS, true);
            List<String> theirs = context.client().ask(peer, request, TIMEOUT).digests();
            for (int at = 0; at < part.size(); at++) {
                // Protocol level 1 answers with the first line only.
                if (!own.get(at).equals(ABSENT)
                        && !(own.get(at) + "\n").startsWith(theirs.get(at) + "\n")) {
                    found.add(part.get(at));
                }
            }
        }
        return found;
    }

    /** The same for callers that handle only an {@link IOException}. */
    public List<String> differingOrFail(String peer, List<String> items) throws IOException {
        try {
            return differing(peer, items);
        } catch (CommandFailed failed) {
            throw new IOException(failed.sentence(), failed);
        }
    }

    private static List<String> digests(List<String> items, boolean withAccess) throws IOException {
        var digests = new ArrayList<String>();
        for (String item : items) {
            if (!item.startsWith("/")) {
                digests.add(Packages.installed().containsKey(item) ? item : ABSENT);
            } else if (item.endsWith("/")) {
                digests.add(Files.isDirectory(Path.of(item)) ? "directory" : ABSENT);
            } else {
                digests.add(digest(Path.of(item), withAccess));
            }
        }
        return digests;
    }

    private static String digest(Path named, boolean withAccess) throws IOException {
        try {
            if (named.getNameCount() == 0) {
                return ABSENT;
            }
            PathAccount.Target parent = PathAccount.resolve(FileTree.parent(named));
            Path file = parent.path().resolve(named.getFileName());
            if (parent.isTrusted() && Files.isSymbolicLink(file)) {
                return "link to " + Files.readSymbolicLink(file);
            }
            if (!parent.isTrusted() || !Files.isRegularFile(file)) {
                return ABSENT;
            }
            return Files.size(file)
                    + " "
                    + checksum(file)
                    + (withAccess ? "\n" + access(file) : "");
        } catch (FileSystemException | PinnedPath.UntrustedLink replaced) {
            return ABSENT;
        }
    }

    /** With names, because an account can have another id on the peer. */
    private static String access(Path file) throws IOException {
        Map<String, Object> found =
                Files.readAttributes(file, "unix:mode,owner,group", LinkOption.NOFOLLOW_LINKS);
        return "%s %s %s".formatted(found.get("mode"), found.get("owner"), found.get("group"));
    }

    /** Of a link's target, or of the beginning of a file. */
    public static String checksum(Path file) throws IOException {
        return EditableFiles.signature(
                Files.isSymbolicLink(file)
                        ? ("link to " + Files.readSymbolicLink(file))
                                .getBytes(StandardCharsets.UTF_8)
                        : PinnedPath.read(file, HASHED_BYTES));
    }
}
