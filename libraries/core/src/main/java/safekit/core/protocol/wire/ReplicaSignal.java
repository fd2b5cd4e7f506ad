package safekit.core.protocol.wire;

import java.util.ArrayList;
import java.util.List;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.bytes.Reader;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.bytes.Writer;

/** A signal about a replica (docs/protocol/stream.md). */
public sealed interface ReplicaSignal extends Signal {
    int MAX_CONFIGURATION_BYTES = Limits.DATA;
    int MAX_PATH_BYTES = 4096;

    /**
     * The primary's first message.
     *
     * @param source identifies its process
     * @param base the recovery point since which it knows all changes, or 0
     */
    record Offer(long source, long base, List<String> directories) implements ReplicaSignal {}

    /**
     * @param isIncremental whether the changes since the offered base suffice
     */
    record Accept(boolean isIncremental) implements ReplicaSignal {}

    /** The module's configuration for the following recovery points, as a .safe file. */
    record Configuration(Bytes archive) implements ReplicaSignal {}

    /** Asks the replica for a recovery point here, or announces one to the secondary. */
    record Point(long id, long epochMillis) implements ReplicaSignal {}

    /** The replica has this recovery point on its disk. */
    record Stored(long id) implements ReplicaSignal {}

    /** Sent every second, in both directions. */
    record KeepAlive() implements ReplicaSignal {}

    /** An upper bound of the bytes of its fields that have no fixed size. */
    default int variableBytes() {
        return switch (this) {
            case Offer offer -> offer.directories.size() * (2 + MAX_PATH_BYTES);
            case Configuration(Bytes archive) -> archive.length();
            default -> 0;
        };
    }

    default void write(Writer out) {
        switch (this) {
            case Offer(long source, long base, List<String> directories) -> {
                out.u8(1).u64(source).u64(base).u16(directories.size());
                directories.forEach(each -> out.text(each, MAX_PATH_BYTES));
            }
            case Accept(boolean isIncremental) -> out.u8(2).flag(isIncremental);
            case Configuration(Bytes archive) ->
                    out.u8(3).bytes32(archive.toArray(), MAX_CONFIGURATION_BYTES);
            case Point(long id, long epochMillis) -> out.u8(4).u64(id).u64(epochMillis);
            case Stored(long id) -> out.u8(5).u64(id);
            case KeepAlive() -> out.u8(6);
        }
    }

    static ReplicaSignal read(Reader in) throws Refused {
        int kind = in.u8("kind");
        return switch (kind) {
            case 1 -> new Offer(in.u64("source"), in.positive64("base"), readDirectories(in));
            case 2 -> new Accept(in.flag("incremental"));
            case 3 ->
                    new Configuration(
                            Bytes.copyOf(in.bytes32("configuration", MAX_CONFIGURATION_BYTES)));
            case 4 -> new Point(in.positive64("recovery point"), in.positive64("time"));
            case 5 -> new Stored(in.positive64("recovery point"));
            case 6 -> new KeepAlive();
            default -> throw in.malformed("kind", "" + kind, "1 to 6");
        };
    }

    private static List<String> readDirectories(Reader in) throws Refused {
        var directories = new ArrayList<String>();
        for (int left = in.u16("directories"); left > 0; left--) {
            directories.add(in.text("directory", MAX_PATH_BYTES));
        }
        return List.copyOf(directories);
    }
}
