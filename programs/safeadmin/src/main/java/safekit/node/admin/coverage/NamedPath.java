package safekit.node.admin.coverage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import safekit.core.replication.coverage.UsedFiles;
import safekit.linux.process.ProcessTable;
import safekit.linux.sys.ProcFile;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.admin.platform.module.PathAccount;

/**
 * A path that an application may use.
 *
 * @param accounts those other than root that have had a say in it, and so must be able to read it
 * @param withheld whether one of their links has led to something that is not their own
 */
record NamedPath(String path, Set<PathAccount> accounts, boolean withheld) {
    private static final int FILES_PER_PROCESS = 200;

    static NamedPath byRoot(String path) {
        return new NamedPath(path, Set.of(), false);
    }

    /** What a process uses at this moment. It can put any path into its command line. */
    static List<NamedPath> usedBy(long pid) {
        Integer uid = ProcessTable.user(pid).orElse(null);
        Path process = Path.of("/proc/" + pid);
        var text = new StringBuilder();
        try {
            // The paths of a container or a chroot mean other files.
            if (uid != null && Files.isSameFile(process.resolve("root"), Path.of("/"))) {
                text.append(new String(ProcFile.commandLine(process), StandardCharsets.UTF_8));
                text.append('\n').append(ProcFile.maps(process));
                List<Path> links = OptionalFiles.list(process.resolve("fd"), "*");
                for (Path link : links.stream().limit(FILES_PER_PROCESS).toList()) {
                    text.append(Files.readSymbolicLink(link)).append('\n');
                }
            }
        } catch (IOException | DirectoryIteratorException endedOrClosed) {
            // What was read until then still counts.
        }
        var account = Optional.ofNullable(uid).flatMap(PathAccount::ofUser).stream().toList();
        return UsedFiles.pathsIn(text.toString()).stream()
                .map(each -> byRoot(each).chosenBy(account))
                .toList();
    }

    NamedPath leadingTo(String other) {
        return new NamedPath(other, accounts, withheld);
    }

    NamedPath chosenBy(Collection<PathAccount> more) {
        var all = new HashSet<>(accounts);
        all.addAll(more);
        return new NamedPath(path, all, withheld);
    }

    NamedPath leadingTo(PathAccount.Target target) {
        return new NamedPath(target.path().toString(), accounts, withheld || !target.isTrusted())
                .chosenBy(target.intruders());
    }
}
