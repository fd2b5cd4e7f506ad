package safekit.node.admin.platform.module;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.ModuleConfig;
import safekit.core.ha.generation.GenerationRecord;
import safekit.linux.file.LowerFile;
import safekit.linux.file.LowerTree;
import safekit.linux.file.PinnedPath;
import safekit.linux.fuse.FuseMount;
import safekit.linux.mount.WriteProtection;
import safekit.linux.sys.Errno;
import safekit.node.home.ModuleHome;
import safekit.node.store.GenerationFile;
import safekit.replication.DirectoryMark;

/**
 * Gives replicated directories back to the administrator, as plain directories with their data. No
 * process of the module may run, and nobody else may have its generation record open.
 */
public final class FreedDirectories {
    private FreedDirectories() {}

    /** The replicated directories of a configuration. There are none when it is null. */
    public static List<Path> of(@Nullable ModuleConfig config) {
        return config == null
                ? List.of()
                : config.directories().stream().map(each -> Path.of(each.directory())).toList();
    }

    /** Lifts the write protection, after {@link #distrust} has invalidated the extent logs. */
    public static void open(ModuleHome module, List<Path> directories) throws IOException {
        if (!directories.isEmpty()) {
            distrust(module);
            lift(directories);
        }
    }

    /** Records that the data may have unlogged changes, so the next resync compares everything. */
    public static void distrust(ModuleHome module) throws IOException {
        if (Files.exists(module.generationSlots())) {
            try (var file =
                    GenerationFile.open(module.generationSlots(), GenerationRecord.empty(0))) {
                file.write(file.generation().logInvalid());
            }
        }
    }

    /** Removes the mounts that protect the directories. */
    public static void lift(List<Path> directories) throws IOException {
        for (Path directory : directories) {
            boolean _ = FuseMount.detachDead(directory);
            boolean _ = WriteProtection.lift(directory);
        }
    }

    /**
     * Marks directories that are new in a module that has replicated others before. Without the
     * mark of the module's data they would be taken for a volume that is missing.
     */
    public static void mark(ModuleHome module, List<Path> added) throws IOException {
        if (added.isEmpty() || Files.notExists(module.generationSlots())) {
            return;
        }
        long anchor;
        try (var file = GenerationFile.open(module.generationSlots(), GenerationRecord.empty(0))) {
            anchor = file.generation().anchor();
            file.write(file.generation().logInvalid());
        }
        if (anchor != 0) {
            for (Path directory : added) {
                try (LowerTree tree = LowerTree.open(directory)) {
                    if (DirectoryMark.of(tree.descriptor(), directory).isEmpty()) {
                        DirectoryMark.added(anchor).write(tree.descriptor(), directory);
                    }
                }
            }
        }
    }

    /** Removes the mark from directories that belong to no module any more. */
    public static void unmark(List<Path> directories) throws IOException {
        for (Path directory : directories) {
            if (Files.isDirectory(directory)) {
                unmark(directory);
            }
        }
    }

    private static void unmark(Path directory) throws IOException {
        try (LowerTree tree = LowerTree.open(directory)) {
            for (byte[] name : List.of(DirectoryMark.NAME, DirectoryMark.RECEIPT)) {
                int result = LowerFile.removeExtended(tree.descriptor(), name);
                if (result < 0 && result != -Errno.ENODATA && result != -Errno.EOPNOTSUPP) {
                    throw new IOException(
                            directory + ": our mark cannot be removed: errno " + -result);
                }
            }
        } catch (PinnedPath.UntrustedLink _) {
            // The link leads to another directory than the one that was replicated.
        }
    }
}
