package safekit.sim.disk;

import java.nio.ByteBuffer;
import java.util.List;
import safekit.core.protocol.bytes.Refused;
import safekit.core.replication.ExtentLog;
import safekit.core.replication.Extents;
import safekit.core.replication.LogRecord;
import safekit.sim.chance.Draw;

/** An extent log on a simulated disk, in the product's own format. */
public final class LogFile {
    /** So few facts fit into a log that logs overflow often. */
    public static final int MAX_RECORDS = 12;

    private static final int BYTES = 2 << 10;

    private final int number;
    private final ByteBuffer bytes = ByteBuffer.allocate(BYTES);
    private final Extents content = new Extents();
    private int sequence = 1;

    public LogFile(int number) {
        this.number = number;
        ExtentLog.header(bytes, new ExtentLog.Header(number, Layout.EXTENT, 0));
    }

    /** A copy that does not change any more. */
    public LogFile copy() {
        var other = new LogFile(number);
        other.bytes.put(0, bytes, 0, BYTES);
        other.bytes.position(bytes.position());
        other.content.addAll(content);
        other.sequence = sequence;
        return other;
    }

    /** The facts that were written, or read after a crash. */
    public Extents content() {
        return content;
    }

    /** Writes these facts; they are on the disk when this returns. */
    public void append(List<LogRecord> facts) {
        if (!facts.isEmpty()) {
            ExtentLog.batch(bytes, number, sequence++, facts);
            facts.forEach(content::add);
        }
    }

    /**
     * The power goes while these facts are being written, so only some of the bytes are on the
     * disk.
     */
    public void tear(List<LogRecord> facts, Draw draw) {
        int from = bytes.position();
        ExtentLog.batch(bytes, number, sequence, facts);
        int kept = draw.below(bytes.position() - from + 1);
        boolean inOrder = draw.flip();
        for (int at = from; at < bytes.position(); at++) {
            if (inOrder ? at >= from + kept : draw.oneIn(16)) {
                bytes.put(at, (byte) 0);
            }
        }
        bytes.position(from);
    }

    /**
     * What a new process finds in the file.
     *
     * @param tornCounts whether whole batches before a torn one count
     */
    public Extents read(boolean tornCounts) {
        try {
            var contents = ExtentLog.read(bytes.duplicate().clear(), MAX_RECORDS);
            boolean torn = contents.ending() == ExtentLog.Ending.TORN;
            return torn && !tornCounts ? new Extents() : contents.extents();
        } catch (Refused refused) {
            return everything();
        }
    }

    public static Extents everything() {
        var all = new Extents();
        all.addEverything();
        return all;
    }
}
