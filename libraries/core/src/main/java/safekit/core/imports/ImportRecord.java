package safekit.core.imports;

import org.jspecify.annotations.Nullable;

/**
 * All that a node stores about an unfinished import (docs/protocol/files.md).
 *
 * @param version 0 for what {@link #ofScripts} has migrated, until it changes
 * @param id what the commit writes on the source
 * @param since the source's clock, in seconds, before the last complete pass or else the first one
 * @param openInBoot the boot in which the image was mounted, unless it was unmounted in order
 * @param adoptedAddress the virtual IP address, if the source has it until it is powered off
 */
public record ImportRecord(
        int version,
        String id,
        Phase phase,
        @Nullable Long since,
        @Nullable Long openInBoot,
        @Nullable String adoptedAddress) {
    public static final int VERSION = 1;

    /** No boot has this id. */
    private static final long UNKNOWN_BOOT = -1;

    /** What the node knows about the source. */
    public enum Phase {
        /** It runs. */
        COPYING,
        /** It may run, be on hold, or have committed. Only the source knows. */
        CUTOVER,
        /** It has committed, so the module must start. */
        RETIRED
    }

    public static ImportRecord begin(String id, @Nullable String adoptedAddress) {
        return new ImportRecord(VERSION, id, Phase.COPYING, null, null, adoptedAddress);
    }

    /**
     * An import that the scripts of 87c1e46d have begun. Their progress is inside the image, so the
     * next pass copies all files. They committed a local source as it is done now, but recorded a
     * remote one's end only by marking the image.
     */
    public static ImportRecord ofScripts(
            String id, boolean isRemote, @Nullable String adoptedAddress) {
        Phase phase = isRemote ? Phase.COPYING : Phase.CUTOVER;
        return new ImportRecord(0, id, phase, null, UNKNOWN_BOOT, adoptedAddress);
    }

    boolean stemsFromScripts() {
        return version == 0;
    }

    /** Whether safeadmin has to {@linkplain Import.Task#RESUME resume} it when nobody else does. */
    public boolean needsResuming() {
        return phase != Phase.COPYING;
    }

    /** Whether the module may become primary without a cutover, as with {@code primforce}. */
    public boolean allowsForcedStart() {
        return phase == Phase.RETIRED || stemsFromScripts();
    }

    ImportRecord with(Phase next) {
        return new ImportRecord(VERSION, id, next, since, openInBoot, adoptedAddress);
    }

    ImportRecord withSince(long seconds) {
        return new ImportRecord(VERSION, id, phase, seconds, openInBoot, adoptedAddress);
    }

    ImportRecord withOpenInBoot(@Nullable Long boot) {
        return new ImportRecord(VERSION, id, phase, since, boot, adoptedAddress);
    }
}
