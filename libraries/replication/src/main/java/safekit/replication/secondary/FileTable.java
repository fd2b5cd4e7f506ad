package safekit.replication.secondary;

import java.util.Optional;
import safekit.core.replication.FileId;
import safekit.core.replication.FilePairs;
import safekit.replication.settings.FileLimit;

/**
 * Maps the primary's file ids to local ones, for one session (docs/decisions/003). A file costs
 * about 40 bytes. Used by the applier thread.
 */
final class FileTable {
    private static final FileId GONE = new FileId(-1, -1);

    private final FileLimit limit = FileLimit.current();
    private final FilePairs pairs = new FilePairs();
    private boolean strict;

    /** The local file for this id of the primary; empty if it was never introduced. */
    Optional<FileId> own(FileId file) {
        if (file.isRoot()) {
            return Optional.of(file);
        }
        return pairs.knows(file) ? Optional.of(pairs.ours(file).orElse(GONE)) : Optional.empty();
    }

    /** Whether the last name of the file went away here. */
    static boolean gone(FileId own) {
        return own.equals(GONE);
    }

    /** Whether the file {@code here} is bound to an id of the primary other than {@code sender}. */
    boolean takenByAnother(FileId here, FileId sender) {
        return pairs.theirs(here).filter(bound -> !bound.equals(sender)).isPresent();
    }

    void bind(FileId sender, FileId here) throws FileLimit.Exceeded {
        if (pairs.size() >= limit.files() && !pairs.knows(sender)) {
            limit.check(pairs.size() + 1L);
        }
        pairs.put(sender, here);
    }

    /** Records that the last name of this file is removed. */
    void removed(FileId here) {
        Optional<FileId> sender = pairs.theirs(here);
        if (sender.isPresent() && strict) {
            pairs.remove(sender.get());
        } else if (sender.isPresent()) {
            pairs.part(sender.get());
        }
    }

    /**
     * Called when the resync is complete. From now on the primary says nothing about files whose
     * last name is removed.
     */
    void strict() {
        strict = true;
        pairs.removeParted();
    }

    void forget(FileId sender) {
        pairs.remove(sender);
    }
}
