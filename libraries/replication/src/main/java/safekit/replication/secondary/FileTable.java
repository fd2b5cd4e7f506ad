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
    private static final FileId DELETED = new FileId(-1, -1);

    private final FileLimit limit = FileLimit.current();
    private final FilePairs pairs = new FilePairs();
    private boolean resyncEnded;

    /** The local file for this id of the primary; empty if it was never introduced. */
    Optional<FileId> localId(FileId file) {
        if (file.isRoot()) {
            return Optional.of(file);
        }
        return pairs.contains(file)
                ? Optional.of(pairs.ours(file).orElse(DELETED))
                : Optional.empty();
    }

    /** Whether the last name of the file went away here. */
    static boolean isDeleted(FileId own) {
        return own.equals(DELETED);
    }

    /**
     * Whether the file {@code here} is bound to an id of the primary other than {@code remoteId}.
     */
    boolean isBoundToAnother(FileId here, FileId remoteId) {
        return pairs.theirs(here).filter(bound -> !bound.equals(remoteId)).isPresent();
    }

    void bind(FileId remoteId, FileId here) throws FileLimit.Exceeded {
        if (pairs.size() >= limit.files() && !pairs.contains(remoteId)) {
            limit.check(pairs.size() + 1L);
        }
        pairs.put(remoteId, here);
    }

    /** Records that the last name of this file is removed. */
    void removed(FileId here) {
        Optional<FileId> remoteId = pairs.theirs(here);
        if (remoteId.isPresent() && resyncEnded) {
            pairs.remove(remoteId.get());
        } else if (remoteId.isPresent()) {
            pairs.unpair(remoteId.get());
        }
    }

    /**
     * Called when the resync is complete. From now on the primary says nothing about files whose
     * last name is removed.
     */
    void endResync() {
        resyncEnded = true;
        pairs.removeUnpaired();
    }

    void forget(FileId remoteId) {
        pairs.remove(remoteId);
    }
}
