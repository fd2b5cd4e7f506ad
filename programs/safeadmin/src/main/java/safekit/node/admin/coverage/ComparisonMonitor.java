package safekit.node.admin.coverage;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.WARNING;

import java.io.IOException;
import java.io.UncheckedIOException;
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
import safekit.core.replication.coverage.ScheduledJobs;
import safekit.core.replication.coverage.StandbyDifferences;
import safekit.core.replication.coverage.WrittenFile;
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

    private static final DisplayState PRIMARY = new DisplayState(ModuleState.PRIM, Substate.Ready);
    private static final int MAX_READ_FILES = 10_000;
    private static final int MAX_REMEMBERED = 50;

    private final DaemonContext context;
    private final ProblemBoard board;
    private final StandbyFiles standby;
    private final SyncedPaths synced;
    private final AtomicReference<@Nullable List<String>> placesToWatch = new AtomicReference<>();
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
        boolean hasFailed;
        List<Problem> failure = List.of();
    }

    /** Finds the files that a module keeps equal with this peer by itself. */
    public interface SyncedPaths {
        Set<String> of(String module, String peer) throws IOException, CommandFailed;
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

    void wereRead(String module, List<WrittenFile> files) {
        Watch watch = watch(module);
        if (watch.read.size() > MAX_READ_FILES) {
            watch.read.clear();
        }
        boolean isNew = watch.read.addAll(files.stream().map(WrittenFile::path).toList());
        if (isNew && watch.nextSurvey.remainingNanos() > GRACE.toNanos()) {
            watch.nextSurvey = Deadline.after(GRACE);
        }
    }

    /** Null unless a comparison has renewed them since the last call. */
    @Nullable List<String> takePlacesToWatch() {
        return placesToWatch.getAndSet(null);
    }

    /** For the health check. If the listing takes too long, the result is that of the last one. */
    public List<Fact> leftBehind(ModuleHome module, ModuleConfig config) throws IOException {
        String name = module.name();
        if (!watches.containsKey(name) || !isPrimary(name)) {
            return List.of();
        }
        try {
            return listings.start(name, LISTING_TIMEOUT, () -> list(name, config)).await();
        } catch (TimeoutException | IOException e) {
            LOG.log(DEBUG, "cannot update the list of files that a failover leaves behind", e);
            return watch(name).leftBehind;
        }
    }

    private List<Fact> list(String module, ModuleConfig config) throws IOException, CommandFailed {
        String peer = reachablePeer(module, config);
        if (peer == null) {
            return List.of();
        }
        Watch watch = watch(module);
        var excluded = new ArrayList<>(StandbyFiles.covered(context));
        StandbyDifferences reported = StandbyDifferences.of(watch.differing, excluded);
        excluded.addAll(reported.directories().keySet());
        excluded.addAll(reported.files());
        excluded.addAll(new UndecidedFile(context.home().module(module)).read().paths());
        excluded.addAll(localPaths(module, config, peer));
        List<Fact.LeftBehind> all = new NodeFiles().leftBehind(standby, peer, excluded).places();
        watch.leftBehind = List.copyOf(all.subList(0, Math.min(all.size(), MAX_REMEMBERED)));
        return watch.leftBehind;
    }

    private boolean isPrimary(String module) throws IOException {
        return context.states().of(module).equals(PRIMARY);
    }

    /** Null also for a module that has nothing to compare. */
    private @Nullable String reachablePeer(String module, ModuleConfig config)
            throws IOException, CommandFailed {
        return context.nodes()
                .peerOf(context.home().module(module))
                .filter(_ -> StandbyFiles.appliesTo(config))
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
                Watch watch = watch(module);
                if (watch.nextRecheck.hasPassed()) {
                    recheck(module, watch);
                }
                problems.addAll(watch.problems);
                problems.addAll(watch.failure);
            }
        } catch (IOException e) {
            problems.add(failure(SUBJECT, e));
        }
        board.replace(SUBJECT, problems);
    }

    static Problem failure(String subject, Object cause) {
        return ProblemCode.CHECK_FAILED.here().about(subject).with("error", cause);
    }

    private void recheck(String module, Watch watch) {
        watch.nextRecheck = Deadline.after(RECHECK);
        try {
            if (watch.nextSurvey.hasPassed() || !watch.differing.isEmpty()) {
                compare(module, watch);
            }
            watch.hasFailed = false;
            watch.failure = List.of();
        } catch (IOException | UncheckedIOException | CommandFailed e) {
            String cause = e instanceof CommandFailed failed ? failed.sentence() : e.toString();
            LOG.log(WARNING, "{0} cannot be compared with its standby: {1}", module, cause);
            // A single failure is usually a change of roles, or a peer that has just gone.
            watch.failure =
                    watch.hasFailed ? List.of(failure(SUBJECT, cause).in(module)) : List.of();
            watch.hasFailed = true;
            watch.nextSurvey = Deadline.after(GRACE);
            watch.nextRecheck = Deadline.after(GRACE);
        }
    }

    private void compare(String module, Watch watch) throws IOException, CommandFailed {
        ModuleConfig config = context.modules().readable(module);
        String peer = config == null ? null : reachablePeer(module, config);
        if (config == null || peer == null) {
            return;
        }
        List<String> covered = StandbyFiles.covered(context);
        List<String> local = localPaths(module, config, peer);
        var items = new ArrayList<>(local.contains("/") ? List.of() : watch.differing);
        items.removeIf(item -> Paths.isInAny(item, covered) || Paths.isInAny(item, local));
        watch.differing = standby.differing(peer, items);
        watch.problems =
                StandbyDifferences.of(watch.differing, covered)
                        .problems(module, context.cluster().required().ownNode(), peer);
        if (!watch.nextSurvey.hasPassed() || !isPrimary(module)) {
            return;
        }
        watch.nextSurvey = Deadline.after(INTERVAL);
        List<String> used = survey(config, watch, covered, local);
        StandbyDifferences found = StandbyDifferences.of(standby.differing(peer, used), covered);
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
            placesToWatch.set(new NodeFiles().toWatch(covered, standby.differing(peer, packages)));
        }
        if (watch.nextListing.hasPassed()) {
            watch.nextListing = Deadline.after(Duration.ofDays(1));
            var _ = list(module, config);
        }
    }

    /** Those that are declared local, synced, or reported as unreplicated data already. */
    private List<String> localPaths(String module, ModuleConfig config, String peer)
            throws IOException, CommandFailed {
        var paths = new ArrayList<>(config.replication().localPaths());
        paths.addAll(StandbyFiles.realPaths(paths));
        paths.addAll(synced.of(module, peer));
        for (Problem each : board.all()) {
            if (each.code() == ProblemCode.DATA_NOT_REPLICATED && each.module().equals(module)) {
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
        Map<String, String> crontabs = Crontabs.guardedBy(services);
        crontabs.entrySet()
                .removeIf(each -> !ScheduledJobs.isCopied(each.getKey(), each.getValue()));
        paths.addAll(crontabs.keySet());
        paths.addAll(watch.read);
        watch.differing.stream().filter(each -> each.startsWith("/")).forEach(paths::add);
        var ignored = new ArrayList<>(local);
        covered.stream().filter(each -> !own.contains(each)).forEach(ignored::add);
        var survey = new FileSurvey(own, ignored);
        survey.add(services, paths);
        survey.addPackagedSettings();
        return survey.result().compared();
    }
}
