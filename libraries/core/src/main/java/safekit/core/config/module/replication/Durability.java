package safekit.core.config.module.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Compares the guarantees of two configurations (docs/manual/durability.md). */
public final class Durability {
    private Durability() {}

    /** The changes after which a failure can lose more acknowledged writes than before. */
    public static List<String> weakenings(@Nullable Rfs before, @Nullable Rfs after) {
        if (before == null || after == null) {
            return before == null ? List.of() : List.of("nothing is replicated");
        }
        var found = new ArrayList<String>();
        if (before.async() == Rfs.Acknowledgement.NONE && after.async() != before.async()) {
            found.add("<rfs> gets async=\"second\"");
        }
        if (after.resync().syncDeltaActive()
                && after.resync().syncDelta().compareTo(before.resync().syncDelta()) > 0) {
            found.add("<rfs> gets a longer syncdelta");
        }
        for (ReplicatedDirectory old : before.directories()) {
            String path = old.directory();
            ReplicatedDirectory next =
                    after.directories().stream()
                            .filter(each -> each.directory().equals(path))
                            .findFirst()
                            .orElse(null);
            if (next == null) {
                found.add(path + " is not replicated");
            } else if (!old.hasImage() && next.hasImage()) {
                found.add(path + " gets an image");
            } else if (old.dirsync() && next.hasImage() && !next.dirsync()) {
                found.add(path + " loses dirsync=\"on\"");
            } else if (!waitsOnlyForSyncs(before, old) && waitsOnlyForSyncs(after, next)) {
                found.add(path + " gets commit=\"sync\"");
            } else if (!before.hasWriteback(old) && after.hasWriteback(next)) {
                found.add(path + " gets writeback=\"on\"");
            }
        }
        return found;
    }

    private static boolean waitsOnlyForSyncs(Rfs rfs, ReplicatedDirectory directory) {
        return Objects.requireNonNullElse(directory.commit(), rfs.commit()) == Rfs.Commit.SYNC;
    }
}
