package safekit.sim.imports;

import java.util.List;

/**
 * The source, as the script {@code source} changes it. Its one file is written through a mapping.
 */
final class Machine {
    private final boolean keepsConditions;
    boolean isOn = true;
    private boolean unitsRun = true;

    // These two are in /run.
    boolean isHeld;
    boolean isConfirmed;

    // These two are on the disk, and block the units together.
    private boolean hasConditions;
    boolean isCommitted;

    long clock;
    long fileTime;
    private boolean isPageDirty;

    Machine(boolean keepsConditions) {
        this.keepsConditions = keepsConditions;
        hasConditions = keepsConditions;
    }

    Machine copy() {
        var copy = new Machine(keepsConditions);
        copy.isOn = isOn;
        copy.unitsRun = unitsRun;
        copy.isHeld = isHeld;
        copy.isConfirmed = isConfirmed;
        copy.hasConditions = hasConditions;
        copy.isCommitted = isCommitted;
        copy.clock = clock;
        copy.fileTime = fileTime;
        copy.isPageDirty = isPageDirty;
        return copy;
    }

    List<Object> state() {
        return List.of(
                isOn,
                unitsRun,
                isHeld,
                isConfirmed,
                hasConditions,
                isCommitted,
                clock,
                fileTime,
                isPageDirty);
    }

    boolean runs() {
        return isOn && unitsRun;
    }

    /** Only the first write to a clean page changes the file's time. */
    void write() {
        if (!isPageDirty) {
            fileTime = clock;
            isPageDirty = true;
        }
    }

    long sync() {
        isPageDirty = false;
        return ++clock;
    }

    void boot() {
        isOn = true;
        isHeld = false;
        isConfirmed = false;
        isPageDirty = false;
        unitsRun = !(isCommitted && hasConditions);
    }

    void hold() {
        release();
        isHeld = true;
        hasConditions = true;
    }

    boolean stop() {
        unitsRun &= !isHeld;
        return isHeld;
    }

    boolean confirm() {
        isConfirmed = isHeld;
        return isHeld;
    }

    /** The hold remains, as if the script were killed right after it has created its file. */
    boolean commit() {
        isCommitted |= isHeld && isConfirmed;
        return isCommitted;
    }

    /** Also what the end of the lease does. */
    void release() {
        if (isHeld && !isCommitted) {
            hasConditions = keepsConditions;
            unitsRun = true;
        }
        isHeld = false;
        isConfirmed = false;
    }

    boolean powerOff() {
        isOn &= !isCommitted;
        return isCommitted;
    }
}
