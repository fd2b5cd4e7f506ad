package safekit.replication.quarantine;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.quarantine.ManifestLine;
import safekit.core.replication.quarantine.QuarantineReason;

/**
 * Requests that a node's own changes be saved before a resync overwrites them.
 *
 * @param all the quarantines of this module
 * @param heading the reason, and the ids of the data
 * @param roots the replicated directories
 * @param log writes to the module's log
 */
public record QuarantineRequest(
        Quarantines all,
        ManifestLine.Heading heading,
        List<ManifestLine.Root> roots,
        Consumer<LogLine> log) {
    /** A request with the current time in its heading. */
    public static QuarantineRequest of(
            Quarantines all,
            long own,
            long other,
            boolean byFile,
            QuarantineReason reason,
            List<Path> directories,
            Consumer<LogLine> log) {
        String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        var heading = new ManifestLine.Heading(now, own, other, byFile, reason.text());
        var roots = new ArrayList<ManifestLine.Root>();
        for (Path directory : directories) {
            byte[] path = directory.toString().getBytes(StandardCharsets.UTF_8);
            roots.add(new ManifestLine.Root(roots.size(), Bytes.copyOf(path)));
        }
        return new QuarantineRequest(all, heading, roots, log);
    }
}
