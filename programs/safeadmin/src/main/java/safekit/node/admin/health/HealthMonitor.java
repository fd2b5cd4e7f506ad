package safekit.node.admin.health;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.health.HealthWatch;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.status.Condition;
import safekit.core.ha.farm.MemberTable;
import safekit.node.admin.coverage.Packages;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.cluster.Cluster;
import safekit.node.problem.ProblemBoard;

/**
 * Repeats the health check in the background and reports its errors to {@code safekit status}. A
 * poll costs only a few stat calls unless {@link HealthWatch} decides that a check is due. Used by
 * the board's thread only, except for {@link #lastOutcome}.
 */
public final class HealthMonitor {
    private static final String SUBJECT = "whether the standby could take over";

    /** Changes to these files are what usually breaks or repairs a standby. */
    private static final List<Path> WATCHED =
            Stream.of("/etc/passwd", "/etc/group", "/etc/systemd/system").map(Path::of).toList();

    private final DaemonContext context;
    private final ModuleProbe probe;
    private final HealthChecker checker;
    private final Map<String, HealthWatch> watches = new TreeMap<>();
    private final Map<String, Outcome> outcomes = new ConcurrentHashMap<>();

    /**
     * The summary of a check that has finished.
     *
     * @param complete whether it was conclusive and all nodes answered
     */
    public record Outcome(Instant time, int errors, boolean complete) {}

    public HealthMonitor(DaemonContext context, ModuleProbe probe) {
        this.context = context;
        this.probe = probe;
        checker = new HealthChecker(context);
    }

    public void register(ProblemBoard board) {
        board.addSource(SUBJECT, () -> poll(board));
    }

    /** The last finished check of a module; null before the first. */
    public @Nullable Outcome lastOutcome(String module) {
        return outcomes.get(module);
    }

    private List<Problem> poll(ProblemBoard board) throws IOException {
        Cluster applied = context.cluster().current();
        Map<String, Condition> own = applied == null ? Map.of() : probe.lastKnown();
        watches.keySet().retainAll(own.keySet());
        outcomes.keySet().retainAll(own.keySet());
        var due = new ArrayList<String>();
        for (Map.Entry<String, Condition> module : own.entrySet()) {
            String name = module.getKey();
            HealthWatch watch = watches.computeIfAbsent(name, HealthWatch::new);
            if (applied != null) {
                watch.setOwnNode(applied.ownNode());
            }
            watch.setApplicationFails(probe.applicationFails(name));
            if (watch.observe(observation(name, module.getValue(), applied), now())) {
                ModuleConfig config = context.modules().readable(name);
                watch.setDirectories(config == null ? "" : config.replicatedPart());
                due.add(name);
            }
        }
        for (String name : due) {
            // Until its first check has finished, a pair must not be called well.
            board.replace(SUBJECT, problems());
            check(name);
        }
        return problems();
    }

    private void check(String name) {
        HealthWatch watch = watches.computeIfAbsent(name, HealthWatch::new);
        try {
            watch.finished(checker.check(name, false), now());
            outcomes.put(name, new Outcome(Instant.now(), watch.errorCount(), watch.isComplete()));
        } catch (IOException | CommandFailed failed) {
            watch.failed(String.valueOf(failed.getMessage()), now());
        }
    }

    private HealthWatch.Observation observation(
            String module, Condition own, @Nullable Cluster applied) throws IOException {
        var conditions = new ArrayList<>(List.of(own));
        var versions = new ArrayList<String>();
        versions.add(applied == null ? "" : applied.signature());
        versions.add(Packages.isLocked() ? "locked" : Packages.databaseVersion());
        Stream.concat(WATCHED.stream(), Stream.of(context.home().module(module).safeconf()))
                .forEach(file -> versions.add("" + file.toFile().lastModified()));
        for (MemberTable table : context.members().others()) {
            table.modules().stream()
                    .filter(each -> each.name().equals(module))
                    .forEach(each -> versions.add(table.confinfo().node() + each));
            Condition other = Condition.parse(table.conditions().getOrDefault(module, ""));
            if (other != null) {
                conditions.add(other);
            }
        }
        return new HealthWatch.Observation(
                conditions.stream().map(Condition::state).toList(), versions);
    }

    private List<Problem> problems() {
        return watches.values().stream().flatMap(watch -> watch.problems().stream()).toList();
    }

    private static Duration now() {
        return Duration.ofNanos(System.nanoTime());
    }
}
