package safekit.node.admin.coverage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.Paths;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.health.Fact;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.protocol.local.Refusal;
import safekit.core.replication.coverage.ScheduledJobs;
import safekit.core.replication.coverage.StandbyDifferences;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.PeriodicTask;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.TimedTasks;
import safekit.node.errd.ModuleServices;
import safekit.node.errd.Systemctl;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;

/**
 * Compares what the applications on this node use with their standbys
 * (docs/manual/unreplicated-data.md). Other threads may call only the methods that are not private.
 */
public final class ComparisonMonitor {
    private static final System.Logger LOG = System.getLogger(ComparisonMonitor.class.getName());
    private static final String SUBJECT = "the files of the standby";
    private static final Duration POLL = Duration.ofSeconds(5);
    private static final Duration INTERVAL = Duration.ofMinutes(5);
    private static final Duration LISTING_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration RECHECK = Duration.ofSeconds(15);

    /** The time for making the same change on the other node. */
    private static final Duration GRACE = Duration.ofMinutes(1);

    private static final int MAX_READ_FILES = 10_000;
    private static final int MAX_REMEMBERED = 50;

    private final DaemonContext context;
    private final ProblemBoard board;
    private final StandbyFiles standby;
    private final SyncedPaths synced;
    private final AtomicReference<@Nullable List<Path>> placesToWatch = new AtomicReference<>();
    private final TimedTasks listings = new TimedTasks();
    private Deadline nextPlaces = Deadline.after(Duration.ZERO);
    private final Map<String, Watch> watches = new ConcurrentHashMap<>();

    private static final class Watch {
        final Set<String> read = ConcurrentHashMap.newKeySet();
        volatile Deadline nextSurvey = Deadline.after(GRACE);
        volatile List<Fact> leftBehind = List.of();
        Deadline nextListing = Deadline.after(Duration.ZERO);
        Deadline nextRecheck = Deadline.after(GRACE);

        /** Files and packages. They stay after a switchover, when they matter most. */
        volatile List<String> differing = List.of();

        List<Problem> problems = List.of();

        /** Attempts that have failed in a row, and the cause of the last. */
        int failures;

        String cause = "";
    }

    /** Finds the files that a module keeps equal by itself. */
    public interface SyncedPaths {
        Set<String> of(String module) throws IOException;
    }

    public ComparisonMonitor(DaemonContext context, ProblemBoard board, SyncedPaths synced) {
        this.synced = synced;
        this.context = context;
        this.board = board;
        standby = new StandbyFiles(context);
    }

    public void start() {
        if (Systemctl.SYSTEM.isBooted()) {
            new PeriodicTask("compare standby", POLL, this::poll).start();
        }
    }

    void wereRead(String module, List<String> files) {
        Watch watch = watch(module);
        if (watch.read.size() > MAX_READ_FILES) {
            watch.read.clear();
        }
        if (watch.read.addAll(files) && watch.nextSurvey.remainingNanos() > GRACE.toNanos()) {
            watch.nextSurvey = Deadline.after(GRACE);
        }
    }

    /** Null unless a comparison has renewed them since the last call. */
    @Nullable List<Path> takePlacesToWatch() {
        return placesToWatch.getAndSet(null);
    }

    /** For the health check. If the listing takes too long, the result is that of the last one. */
    public List<Fact> leftBehind(ModuleHome module, ModuleConfig config) throws IOException {
        if (!watches.containsKey(module.name()) || !isPrimary(module)) {
            return List.of();
        }
        try {
            return listings.start(module.name(), LISTING_TIMEOUT, () -> list(module, config))
                    .await();
        } catch (TimeoutException | IOException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "cannot update the list of files that a failover leaves behind",
                    e);
            return watch(module.name()).leftBehind;
        }
    }

    private List<Fact> list(ModuleHome module, ModuleConfig config)
            throws IOException, CommandFailed {
        Watch watch = watch(module.name());
        String peer = reachablePeer(module, config);
        var excluded = new ArrayList<>(StandbyFiles.covered(context));
        StandbyDifferences reported = StandbyDifferences.of(watch.differing, excluded);
        excluded.addAll(reported.directories().keySet());
        excluded.addAll(reported.files());
        excluded.addAll(localPaths(module, config));
        watch.leftBehind =
                peer == null
                        ? List.of()
                        : NodeFiles.leftBehind(standby, peer, excluded).places().stream()
                                .limit(MAX_REMEMBERED)
                                .map(Fact.class::cast)
                                .toList();
        return watch.leftBehind;
    }

    private boolean isPrimary(ModuleHome module) throws IOException {
        return context.states()
                .of(module.name())
                .equals(new DisplayState(ModuleState.PRIM, Substate.Ready));
    }

    /** Null also for a module that has nothing to compare. */
    private @Nullable String reachablePeer(ModuleHome module, ModuleConfig config)
            throws IOException, CommandFailed {
        return context.nodes()
                .peerOf(module)
                .filter(_ -> !config.directories().isEmpty() && !config.isSelfContained())
                .filter(peer -> !context.members().unreachable().containsKey(peer))
                .orElse(null);
    }

    private Watch watch(String module) {
        return watches.computeIfAbsent(module, _ -> new Watch());
    }

    private void poll() {
        var problems = new ArrayList<Problem>();
        try {
            watches.keySet().retainAll(context.modules().configured());
            for (String module : context.modules().configured()) {
                poll(context.home().module(module), watch(module));
                problems.addAll(watch(module).problems);
                // A single failure is usually a change of roles, or a peer that has just become
                // unreachable.
                if (watch(module).failures > 1) {
                    problems.add(failure(watch(module).cause).in(module));
                }
            }
        } catch (IOException e) {
            problems.add(failure(e.toString()));
        }
        board.replace(SUBJECT, problems);
    }

    private static Problem failure(String cause) {
        return ProblemCode.CHECK_FAILED.here().about(SUBJECT).with("error", cause);
    }

    private void poll(ModuleHome module, Watch watch) {
        if (watch.failures > 0 && !watch.nextRecheck.hasPassed()) {
            return;
        }
        try {
            if (watch.nextRecheck.hasPassed()) {
                watch.nextRecheck = Deadline.after(RECHECK);
                if (watch.nextSurvey.hasPassed() || !watch.differing.isEmpty()) {
                    compare(module, watch);
                }
            }
            watch.failures = 0;
        } catch (IOException | UncheckedIOException | CommandFailed e) {
            boolean peerIsOlder =
                    e instanceof CommandFailed failed
                            && Refusal.UNKNOWN_OPERATION.isIn(failed.sentence());
            watch.failures = peerIsOlder ? 1 : watch.failures + 1;
            watch.cause = e instanceof CommandFailed failed ? failed.sentence() : e.toString();
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} cannot be compared with its standby: {1}",
                    module.name(),
                    watch.cause);
            if (!peerIsOlder) {
                watch.nextSurvey = Deadline.after(GRACE);
            }
            watch.nextRecheck = Deadline.after(GRACE);
        }
    }

    private void compare(ModuleHome module, Watch watch) throws IOException, CommandFailed {
        ModuleConfig config = context.modules().readable(module.name());
        String peer = config == null ? null : reachablePeer(module, config);
        if (config == null || peer == null) {
            return;
        }
        List<String> covered = StandbyFiles.covered(context);
        List<String> local = localPaths(module, config);
        var items = new ArrayList<>(local.contains("/") ? List.of() : watch.differing);
        Stream.concat(covered.stream(), local.stream())
                .forEach(tree -> items.removeIf(item -> Paths.contains(tree, item)));
        watch.differing = standby.differing(peer, items);
        watch.problems =
                StandbyDifferences.of(watch.differing, covered)
                        .problems(module.name(), context.cluster().required().ownNode(), peer);
        if (watch.nextSurvey.hasPassed() && isPrimary(module)) {
            watch.nextSurvey = Deadline.after(INTERVAL);
            StandbyDifferences found =
                    StandbyDifferences.of(
                            standby.differing(peer, survey(config, watch, covered, local)),
                            covered);
            if (watch.differing.isEmpty()) {
                watch.nextRecheck = Deadline.after(GRACE);
            }
            watch.differing =
                    Stream.of(found.packages(), found.directories().values(), found.files())
                            .flatMap(each -> each.stream().limit(MAX_REMEMBERED))
                            .toList();
            if (nextPlaces.hasPassed()) {
                nextPlaces = Deadline.after(INTERVAL.minus(RECHECK));
                List<String> packages = List.copyOf(Packages.installed().keySet());
                placesToWatch.set(NodeFiles.toWatch(covered, standby.differing(peer, packages)));
            }
            if (watch.nextListing.hasPassed()) {
                watch.nextListing = Deadline.after(Duration.ofDays(1));
                var _ = list(module, config);
            }
        }
    }

    /** Those that are declared local, synced, or reported as unreplicated data already. */
    private List<String> localPaths(ModuleHome module, ModuleConfig config) throws IOException {
        var paths = new ArrayList<>(synced.of(module.name()));
        for (String each : config.replication().localPaths()) {
            paths.addAll(List.of(each, Findings.realPath(each)));
        }
        for (Problem each : board.all()) {
            if (each.code() == ProblemCode.DATA_NOT_REPLICATED
                    && each.module().equals(module.name())) {
                paths.add(each.subject().item());
            }
        }
        return paths;
    }

    private static List<String> survey(
            ModuleConfig config, Watch watch, List<String> covered, List<String> local)
            throws IOException {
        List<String> services = ModuleServices.started(config.user());
        if (services.isEmpty()) {
            return List.of();
        }
        List<String> own =
                config.directories().stream().map(ReplicatedDirectory::directory).toList();
        var paths = new ArrayList<>(own);
        Crontabs.guardedBy(services)
                .forEach(
                        (path, text) -> {
                            if (ScheduledJobs.isCopied(path, text)) {
                                paths.add(path);
                            }
                        });
        paths.addAll(watch.read);
        watch.differing.stream().filter(each -> each.startsWith("/")).forEach(paths::add);
        var survey =
                new FileSurvey(
                        own,
                        Stream.concat(
                                        local.stream(),
                                        covered.stream().filter(each -> !own.contains(each)))
                                .toList());
        survey.add(services, paths);
        survey.addPackagedSettings();
        return survey.result().compared();
    }
}
