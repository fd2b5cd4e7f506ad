package safekit.node.admin.coverage;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.replication.coverage.Coverage;
import safekit.core.replication.coverage.WrittenFile;
import safekit.linux.concurrent.Deadline;
import safekit.linux.file.BinaryFiles;
import safekit.linux.mount.MountTable;
import safekit.linux.process.ControlGroup;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.cluster.Cluster;
import safekit.node.errd.ModuleServices;
import safekit.node.errd.Systemctl;
import safekit.node.problem.ProblemBoard;

/**
 * Watches what the applications on this node write (docs/manual/unreplicated-data.md). Used by the
 * board's thread only.
 */
final class CoverageMonitor implements ProblemBoard.Source {
    static final String SUBJECT = "for unreplicated data";

    private static final Duration INTERVAL = Duration.ofSeconds(30);

    private final DaemonContext context;
    private final ComparisonMonitor comparisons;

    /** The applications of the modules that are primary here. {@link ClosedFiles} reads it too. */
    private final Map<String, Application> running = new ConcurrentHashMap<>();

    private final ClosedFiles closedFiles = new ClosedFiles(this::isApplication, false);
    private final ClosedFiles readFiles = new ClosedFiles(this::isApplication, true);
    private final Map<String, Findings> findings = new HashMap<>();
    private Deadline nextScan = Deadline.after(Duration.ZERO);
    private @Nullable MountTable lastMounts;

    private record Mirror(
            String name, ModuleConfig config, List<String> replicated, Coverage coverage) {
        boolean isPrimary(MountTable mounts) {
            return mounts.mounts().stream()
                    .filter(each -> each.type().equals(MountTable.REPLICATED) && !each.isSnapshot())
                    .anyMatch(each -> replicated.contains(each.point()));
        }
    }

    CoverageMonitor(DaemonContext context, ComparisonMonitor comparisons) {
        this.comparisons = comparisons;
        this.context = context;
    }

    @Override
    public List<Problem> find() throws IOException {
        if (!Systemctl.SYSTEM.isBooted()) {
            return List.of();
        }
        MountTable mounts = MountTable.read();
        boolean due = nextScan.hasPassed();
        if (!due
                && mounts.equals(lastMounts)
                && findings.values().stream().allMatch(Findings::isEmpty)) {
            return List.of();
        }
        List<Mirror> mirrors = mirrors();
        List<String> names = mirrors.stream().map(Mirror::name).toList();
        findings.keySet().retainAll(names);
        running.keySet().retainAll(names);
        var problems = new ArrayList<Problem>();
        for (Mirror mirror : mirrors.stream().filter(each -> each.isPrimary(mounts)).toList()) {
            try {
                running.computeIfAbsent(mirror.name(), Application::new)
                        .setServices(
                                ModuleServices.started(mirror.config().user()),
                                ModuleServices.names(mirror.config()));
            } catch (IOException e) {
                problems.add(ComparisonMonitor.failure(SUBJECT, e).in(mirror.name()));
            }
        }
        if (due) {
            scan(mirrors, mounts);
            nextScan = Deadline.after(INTERVAL);
        }
        closedFiles.watch(running.isEmpty() ? List.of() : new NodeFiles(mounts).writableDisks());
        // After a failure, the next call tries again.
        lastMounts = problems.isEmpty() ? mounts : null;
        Cluster cluster = context.cluster().current();
        String node = cluster == null ? "NODE" : cluster.ownNode();
        mirrors.forEach(each -> problems.addAll(findings(each).problems(node, each.coverage())));
        return problems;
    }

    private boolean isApplication(ControlGroup group) {
        return running.values().stream().anyMatch(each -> each.includes(group));
    }

    /** A directory that another module replicates counts as covered too. */
    private List<Mirror> mirrors() throws IOException {
        List<String> common = StandbyFiles.covered(context);
        var mirrors = new ArrayList<Mirror>();
        for (String module : context.modules().configured()) {
            ModuleConfig config = context.modules().readable(module);
            if (config != null && StandbyFiles.appliesTo(config)) {
                var covered = new ArrayList<>(common);
                covered.addAll(StandbyFiles.realPaths(config.replication().localPaths()));
                var coverage = new Coverage(module, covered, BinaryFiles::isBinary);
                List<String> replicated = StandbyFiles.realPaths(FreedDirectories.of(config));
                mirrors.add(new Mirror(module, config, replicated, coverage));
            }
        }
        return mirrors;
    }

    private Findings findings(Mirror mirror) {
        Path file = context.home().module(mirror.name()).userVar().resolve("unreplicated.json");
        return findings.computeIfAbsent(mirror.name(), _ -> new Findings(file));
    }

    private void scan(List<Mirror> mirrors, MountTable mounts) throws IOException {
        Map<WrittenFile, ControlGroup> closed = closedFiles.take();
        Map<WrittenFile, ControlGroup> read = readFiles.take();
        List<String> places = running.isEmpty() ? List.of() : comparisons.takePlacesToWatch();
        if (places != null) {
            readFiles.watch(places, mounts);
        }
        Map<ControlGroup, List<Long>> members =
                running.isEmpty() ? Map.of() : ControlGroup.members();
        var node = new NodeFiles(mounts);
        for (Mirror mirror : mirrors) {
            var written = new ArrayList<WrittenFile>();
            Application application = running.get(mirror.name());
            if (application != null) {
                comparisons.wereRead(mirror.name(), application.filesAmong(read));
                written.addAll(application.openFiles(members, mounts, mirror.replicated()));
                written.addAll(application.filesAmong(closed));
            }
            written.removeIf(
                    file -> !mirror.coverage().misses(file) || !node.isOnDisk(file.path()));
            findings(mirror).scanned(written, mirror.coverage());
            // Only now, so that what the application wrote while it stopped still counts.
            if (!mirror.isPrimary(mounts)) {
                running.remove(mirror.name());
            }
        }
    }
}
