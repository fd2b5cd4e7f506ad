package safekit.replication.resync;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.replication.FineMap;
import safekit.core.replication.LogRecord;
import safekit.core.replication.ResyncPlan;
import safekit.replication.primary.ChangeLog;
import safekit.replication.primary.Sender;

/** What the sender of a resync knows of its own changes. Callers hold the sender's lock. */
public interface SenderLogs {
    ResyncPlan.NodeLogs read(GenerationComparison.Copy copy) throws IOException;

    /** Adds what the next resync must examine if this one is interrupted. */
    void append(List<LogRecord> records) throws IOException;

    /** The changed blocks within the extents; null if they are unknown. */
    @Nullable FineMap fineMap();

    /** The extent logs that a generation record names. */
    record Stored(ChangeLog log, GenerationRecord own, Sender sender) implements SenderLogs {
        @Override
        public ResyncPlan.NodeLogs read(GenerationComparison.Copy copy) throws IOException {
            boolean point = copy == GenerationComparison.Copy.SINCE_POINT;
            return new ResyncPlan.NodeLogs(
                    log.union(point ? own.logs().point() : own.logs().changes()),
                    log.union(own.logs().activity()));
        }

        @Override
        public void append(List<LogRecord> records) throws IOException {
            log.append(records, sender);
            if (log.isBroken()) {
                throw new IOException("the extent log cannot be written");
            }
        }

        @Override
        public @Nullable FineMap fineMap() {
            return log.fine().map();
        }
    }
}
