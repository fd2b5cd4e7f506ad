package safekit.replication.quarantine;

import java.util.List;
import java.util.function.Consumer;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.replication.quarantine.ManifestLine;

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
        Consumer<LogLine> log) {}
