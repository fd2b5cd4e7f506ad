package safekit.replication.settings;

/**
 * The traffic and latency of the replication stream in one interval.
 *
 * @param replication KB/s of the application's writes that were sent
 * @param resync KB/s that a resync copied
 * @param out KB/s to the network
 * @param in KB/s from the network
 * @param answered changes that waited for the secondary and were answered
 * @param median the median time from sending to answering, in microseconds
 * @param slow the 99th percentile of that time
 * @param unsentBytes bytes of the application's writes that were not sent, for lack of a secondary
 * @param unconfirmedBytes with {@code commit="sync"}, bytes of answered writes that the secondary
 *     had not confirmed at the end of the interval
 * @param unconfirmedMillis the age of the oldest answered change that it had not confirmed then
 */
public record StreamStatistics(
        long replication,
        long resync,
        long out,
        long in,
        long answered,
        long median,
        long slow,
        long unsentBytes,
        long unconfirmedBytes,
        long unconfirmedMillis) {
    /** The figures of an interval in which nothing was sent. */
    public static final StreamStatistics NONE = new StreamStatistics(0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    /** Adds data that is cached above the replication. */
    public StreamStatistics plusUnconfirmed(long bytes) {
        return new StreamStatistics(
                replication,
                resync,
                out,
                in,
                answered,
                median,
                slow,
                unsentBytes,
                unconfirmedBytes + bytes,
                unconfirmedMillis);
    }
}
