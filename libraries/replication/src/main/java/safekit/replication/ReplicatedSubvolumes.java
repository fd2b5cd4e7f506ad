package safekit.replication;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.linux.file.LowerTree;
import safekit.linux.file.Subvolumes;
import safekit.replication.selection.Exclusions;

/** Finds the btrfs subvolumes that a resync would fail at: each has inode numbers of its own. */
public final class ReplicatedSubvolumes {
    private ReplicatedSubvolumes() {}

    /** The subvolumes below the directory that are not excluded, as relative paths. */
    public static List<String> below(ReplicatedDirectory directory, LowerTree tree)
            throws IOException {
        List<String> all = Subvolumes.below(tree);
        if (all.isEmpty()) {
            return all;
        }
        Exclusions exclusions = Exclusions.of(directory);
        return all.stream()
                .filter(path -> !exclusions.excludes(path.getBytes(StandardCharsets.UTF_8), true))
                .toList();
    }
}
