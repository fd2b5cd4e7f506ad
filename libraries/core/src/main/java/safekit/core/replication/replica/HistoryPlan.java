package safekit.core.replication.replica;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;

/**
 * The settings of a mirror's history, which all nodes store.
 *
 * @param node the node of the pair that has the store
 * @param directory the parent of the store on that node
 * @param maxGibibytes what the store may grow to; 0 for half of the free space
 */
public record HistoryPlan(
        String module, String node, String directory, int keepHours, int maxGibibytes) {
    /** The shortest time between two recovery points. */
    public static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final long GIB = 1L << 30;

    /** The store works as that of a replica on the same node would. */
    public ReplicaPlan store() {
        return new ReplicaPlan(
                module, 1, node, directory, false, 0, keepHours, List.of(), List.of());
    }

    public HistoryPlan in(String other) {
        return new HistoryPlan(module, node, other, keepHours, maxGibibytes);
    }

    /** The size of a new store, which has room for the data and for some changes. */
    public static long initialBytes(long dataBytes) {
        return Math.max(GIB, roundUp(dataBytes + dataBytes / 2 + GIB / 2));
    }

    /** The volume that has the file of a store. */
    public record Volume(long totalBytes, long freeBytes) {
        /** The store never grows into this. */
        long reserve() {
            return PointRetention.Space.reserve(totalBytes);
        }

        /**
         * Whether the store must stop, and return the space that it does not use.
         *
         * @param returnedBytes what it has returned, and needs before it can receive again
         */
        public boolean needsSpace(long returnedBytes) {
            return returnedBytes == 0
                    ? freeBytes < reserve() / 2
                    : freeBytes - returnedBytes < reserve();
        }
    }

    /**
     * The largest size that the store may have now. Without a limit, it leaves as much of its
     * volume free as it takes.
     */
    public long maxBytes(long storeBytes, Volume volume) {
        long available = storeBytes + volume.freeBytes;
        return Math.clamp(
                available - volume.reserve(),
                0,
                maxGibibytes == 0 ? available / 2 : maxGibibytes * GIB);
    }

    /** The next size of a store that is getting full; its current size if it may not grow. */
    public long grownBytes(long storeBytes, Volume volume) {
        long next = Math.min(roundUp(storeBytes + storeBytes / 2), maxBytes(storeBytes, volume));
        long step = (next - storeBytes) / (GIB / 4) * (GIB / 4);
        return storeBytes + Math.max(0, step);
    }

    /** What status says while the volume {@linkplain Volume#needsSpace needs the space}. */
    public Problem paused(Volume volume) {
        return ProblemCode.HISTORY_PAUSED
                .on(node)
                .in(module)
                .with("directory", directory)
                .with("free", volume.freeBytes >> 20)
                .fixedBy(
                        Fix.on(node, "df -h " + CommandText.shellWord(directory)),
                        fix("delete --before 6h").when("when.historyUnneeded"),
                        fix("disable --delete").when("when.historyUnwanted"));
    }

    private static long roundUp(long bytes) {
        return Math.ceilDiv(bytes, GIB / 4) * (GIB / 4);
    }

    /** What status says about a store that cannot grow any more. */
    public Optional<Problem> spaceProblem(long totalBytes, long freeBytes) {
        PointRetention.Space space = PointRetention.Space.of(totalBytes, freeBytes);
        if (space == PointRetention.Space.AMPLE) {
            return Optional.empty();
        }
        long gibibytes = Math.ceilDiv(totalBytes * 2, GIB);
        return Optional.of(
                ProblemCode.HISTORY_FULL
                        .on(node)
                        .in(module)
                        .with("free", freeBytes >> 20)
                        .with("total", totalBytes >> 20)
                        .with(
                                "outlook",
                                space == PointRetention.Space.FULL
                                        ? phrase("history.space.full")
                                        : phrase("history.space.low"))
                        .fixedBy(
                                fix("changes --at 1h").when("when.changesUnexpected"),
                                fix("enable --size " + gibibytes).when("when.historyRoom"),
                                fix("delete --before 6h").when("when.historyUnneeded")));
    }

    /** What status says when this node cannot do its part. */
    public static Problem failure(String module, String error) {
        return ProblemCode.HISTORY_FAILS
                .here()
                .in(module)
                .with("error", error)
                .fixedBy(
                        Fix.run("safekit point enable -m " + module).when("when.fixed"),
                        Fix.run("safekit point disable -m " + module).when("when.historyUnwanted"));
    }

    private Fix fix(String words) {
        return Fix.run("safekit point %s -m %s".formatted(words, module));
    }
}
