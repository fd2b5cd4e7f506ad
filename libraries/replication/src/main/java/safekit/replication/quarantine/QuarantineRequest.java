package safekit.replication.quarantine;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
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
 * @param mayOverwrite is given the reason why something cannot be saved. Unless it returns true,
 *     the resync fails before it overwrites that
 * @param covers by its position, whether a directory can have such changes
 */
public record QuarantineRequest(
        Quarantines all,
        ManifestLine.Heading heading,
        List<ManifestLine.Root> roots,
        Consumer<LogLine> log,
        Predicate<String> mayOverwrite,
        IntPredicate covers) {
    /** A request that lets nothing be overwritten unsaved, with the current time in its heading. */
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
        return new QuarantineRequest(all, heading, roots, log, _ -> false, _ -> true);
    }

    public QuarantineRequest withMayOverwrite(Predicate<String> other) {
        return new QuarantineRequest(all, heading, roots, log, other, covers);
    }

    public QuarantineRequest covering(IntPredicate directories) {
        return new QuarantineRequest(all, heading, roots, log, mayOverwrite, directories);
    }
}
