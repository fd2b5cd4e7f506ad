package safekit.node.admin.init;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import safekit.api.CommandFailed;
import safekit.core.diagnostics.problem.Text;
import safekit.core.protocol.local.Refusal;
import safekit.linux.concurrent.Deadline;
import safekit.node.admin.coverage.NodeFiles;
import safekit.node.admin.coverage.PackagedFiles;
import safekit.node.admin.coverage.StandbyFiles;
import safekit.node.admin.platform.DaemonContext;

/**
 * Names what this node has and the other one lacks, although nothing shows that the application
 * uses it. Only the administrator can tell whether it does.
 */
final class LeftBehind {
    private static final int MAX_SHOWN = 15;
    private static final Duration BUDGET = Duration.ofSeconds(20);

    private LeftBehind() {}

    /**
     * @param directories those that the module will replicate
     */
    static List<Text> describe(
            DaemonContext context, String peer, List<String> directories, Preparation preparation)
            throws IOException, CommandFailed {
        var excluded = new ArrayList<>(StandbyFiles.covered(context));
        excluded.addAll(directories);
        excluded.addAll(preparation.differences().files());
        var places = new ArrayList<>(NodeFiles.places(excluded));
        // Below /var and /opt, a package's directory can hold data too.
        var packaged = PackagedFiles.shippers(Set.copyOf(places)::contains).keySet();
        places.removeIf(each -> packaged.contains(each) && !each.matches("/(var|opt|srv)/.*"));
        Deadline deadline = Deadline.after(BUDGET);
        var contents = new ArrayList<NodeFiles.Content>();
        while (contents.size() < places.size() && !deadline.hasPassed()) {
            contents.add(NodeFiles.content(places.get(contents.size())));
        }
        var lines = new ArrayList<Text>();
        List<NodeFiles.Content> differing = differing(context, peer, contents);
        if (!differing.isEmpty()) {
            lines.add(phrase("init.behind", peer));
        }
        for (NodeFiles.Content each : differing.stream().limit(MAX_SHOWN).toList()) {
            String size = size(each.bytes());
            lines.add(
                    each.complete()
                            ? phrase("init.behind.place", each.place(), size)
                            : phrase("init.behind.large", each.place(), size));
        }
        if (differing.size() > MAX_SHOWN) {
            lines.add(phrase("init.behind.more", differing.size() - MAX_SHOWN));
        }
        if (contents.size() < places.size()) {
            lines.add(phrase("init.behind.unexamined", places.size() - contents.size()));
        }
        return lines;
    }

    /** The largest first. Empty if the peer's version cannot compare files. */
    private static List<NodeFiles.Content> differing(
            DaemonContext context, String peer, List<NodeFiles.Content> contents)
            throws IOException, CommandFailed {
        List<String> samples = contents.stream().flatMap(each -> each.samples().stream()).toList();
        try {
            var differing = Set.copyOf(new StandbyFiles(context).differing(peer, samples));
            return contents.stream()
                    .filter(each -> each.samples().stream().anyMatch(differing::contains))
                    .sorted(Comparator.comparingLong(NodeFiles.Content::bytes).reversed())
                    .toList();
        } catch (CommandFailed failed) {
            if (Refusal.UNKNOWN_OPERATION.isIn(failed.sentence())) {
                return List.of();
            }
            throw failed;
        }
    }

    private static String size(long bytes) {
        return bytes < 10L << 20 ? Math.ceilDiv(bytes, 1024) + " KiB" : (bytes >> 20) + " MiB";
    }
}
