package safekit.core.ha.generation;

/**
 * What the generation record stores about the module's protection against split brain
 * (docs/design/arbiter-and-fencing.md). Heartbeats carry it, so the peer knows it too.
 *
 * @param id identifies the protection that this node is configured with; 0 if an older release
 *     wrote the generation record
 * @param confirmed whether the peer has reported the same protection since it last changed here
 * @param candidateBoot the boot in which this node became a <i>candidate</i>; 0 if it is none. A
 *     candidate has not consented that its peer continues alone, so it may still ask for a permit
 *     after a restart
 */
public record StoredProtection(long id, boolean confirmed, long candidateBoot) {
    /** The value in a new generation record, and in the generation record of an older release. */
    public static final StoredProtection UNKNOWN = new StoredProtection(0, false, 0);

    public boolean isKnown() {
        return id != 0;
    }

    public StoredProtection withCandidateBoot(long boot) {
        return new StoredProtection(id, confirmed, boot);
    }
}
