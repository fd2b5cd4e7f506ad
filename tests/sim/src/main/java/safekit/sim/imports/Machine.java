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

    // Whether it has its address now, and gets it at its next boot.
    boolean hasAddress = true;
    boolean configuresAddress = true;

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
        copy.hasAddress = hasAddress;
        copy.configuresAddress = configuresAddress;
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
                hasAddress,
                configuresAddress,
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
        hasAddress = configuresAddress;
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

    boolean withdrawAddress() {
        hasAddress &= !isHeld;
        return isHeld;
    }

    /** An interruption can leave the files changed and the address in place. */
    void giveUpAddress(boolean isInterrupted) {
        configuresAddress = false;
        hasAddress &= isInterrupted;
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
            hasAddress = configuresAddress;
        }
        isHeld = false;
        isConfirmed = false;
    }

    boolean powerOff() {
        isOn &= !isCommitted;
        return isCommitted;
    }
}
