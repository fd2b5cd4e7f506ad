package safekit.sim.imports;

import safekit.core.imports.Import;

/**
 * The image, with the source's busy file and one that never changes.
 *
 * @param fileTime the time of the busy file
 * @param hasLastWrite whether that file is as on the source
 */
record Copy(long fileTime, boolean hasLastWrite, IdleFile idleFile, boolean isMarked) {
    static final Copy EMPTY = new Copy(-1, false, IdleFile.MISSING, false);

    enum IdleFile {
        MISSING,
        UNSYNCED,
        /** It has its size and time, but not its content. */
        TORN,
        INTACT
    }

    boolean isComplete() {
        return hasLastWrite && idleFile == IdleFile.INTACT;
    }

    /** What rsync does, before the image is synced. */
    Copy after(Import.Pass pass, long sourceTime) {
        Long since = pass.since();
        boolean copiesBusy =
                pass.copiesAll()
                        || sourceTime != fileTime
                        || (since != null && sourceTime >= since);
        boolean copiesIdle = pass.copiesAll() || idleFile == IdleFile.MISSING;
        return new Copy(
                sourceTime,
                hasLastWrite || copiesBusy,
                copiesIdle ? IdleFile.UNSYNCED : idleFile,
                isMarked);
    }

    Copy synced() {
        return withUnsynced(IdleFile.INTACT);
    }

    Copy afterPowerFailure() {
        return withUnsynced(IdleFile.TORN);
    }

    private Copy withUnsynced(IdleFile result) {
        return new Copy(
                fileTime,
                hasLastWrite,
                idleFile == IdleFile.UNSYNCED ? result : idleFile,
                isMarked);
    }

    Copy outdated() {
        return new Copy(fileTime, false, idleFile, isMarked);
    }

    Copy marked() {
        return new Copy(fileTime, hasLastWrite, idleFile, true);
    }
}
