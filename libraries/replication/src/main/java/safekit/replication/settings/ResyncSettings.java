package safekit.replication.settings;

/**
 * The settings of {@code <rfs>} that say how a resync copies.
 *
 * @param bytesPerSecond {@code reiallowedbw}; 0 = no limit
 * @param timeoutNanos {@code reitimeout}: a request that is not answered ends it
 * @param readers {@code nbrei}, at least 1
 * @param packetBytes {@code reipacketsize}: most data in one operation
 * @param commitPackets {@code reicommit}: after this many packets of a file the secondary syncs it;
 *     0 = at the end only
 */
public record ResyncSettings(
        long bytesPerSecond, long timeoutNanos, int readers, int packetBytes, int commitPackets) {
    private static final int PACKET_MAX = 1 << 20;
    private static final int BLOCK = 4096;

    /**
     * How many bytes are locked, read and sent at a time. The limit keeps memory use and waits
     * small.
     */
    public int zoneBytes() {
        return Math.max(BLOCK, Math.min(packetBytes, PACKET_MAX) / BLOCK * BLOCK);
    }
}
