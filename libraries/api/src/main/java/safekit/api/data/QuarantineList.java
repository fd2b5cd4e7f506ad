package safekit.api.data;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;
import safekit.core.replication.quarantine.QuarantineReason;

/** The quarantines of a module on one node. */
public record QuarantineList(List<Entry> quarantines) implements Result {
    /**
     * A quarantine. Exactly one of {@code summary} and {@code error} is present.
     *
     * @param error why it cannot be read
     */
    public record Entry(
            String id, boolean acknowledged, @Nullable Summary summary, @Nullable String error) {}

    /**
     * How much a quarantine holds.
     *
     * @param lostBytes what was overwritten and did not fit
     * @param complete whether the resync that fills it has ended
     */
    public record Summary(
            QuarantineReason reason, int files, long bytes, long lostBytes, boolean complete) {
        String remarks() {
            String lost =
                    lostBytes == 0
                            ? ""
                            : ", %s bytes did not fit and are lost".formatted(lostBytes);
            return lost + (complete ? "" : ", the reintegration is not complete");
        }
    }

    @Override
    public void print(Printer out) {
        for (Entry each : quarantines) {
            Summary summary = each.summary();
            if (summary == null) {
                out.line(each.id() + "  cannot be read: " + each.error());
            } else {
                String size = "%s files, %s bytes".formatted(summary.files(), summary.bytes());
                String remarks = summary.remarks() + (each.acknowledged() ? ", acknowledged" : "");
                out.line(each.id() + "  " + size + remarks);
            }
        }
    }
}
