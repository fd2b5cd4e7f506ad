package safekit.node.admin.coverage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import safekit.api.CommandFailed;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.Paths;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.protocol.local.Refusal;
import safekit.core.replication.coverage.ScheduledJobs;
import safekit.core.replication.coverage.StandbyDifferences;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.PeriodicTask;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.errd.ModuleServices;
import safekit.node.errd.Systemctl;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;

/**
 * Compares what the applications on this node use with their standbys
 * (docs/manual/unreplicated-data.md). Other threads may call only {@link #wereRead}.
 */
public final class ComparisonMonitor {
    private static final System.Logger LOG = System.getLogger(ComparisonMonitor.class.getName());
    private static final String SUBJECT = "the files of the standby";
    private static final Duration POLL = Duration.ofSeconds(5);
    private static final Duration INTERVAL = Duration.ofMinutes(5);
    private static final Duration RECHECK = Duration.ofSeconds(15);

    /** The time for making the same change on the other node. */
    private static final Duration GRACE = Duration.ofMinutes(1);

    private static final int MAX_READ_FILES = 10_000;
    private static final int MAX_REMEMBERED = 50;

    private final DaemonContext context;
    private final ProblemBoard board;
    private final StandbyFiles standby;
    private final Map<String, Watch> watches = new ConcurrentHashMap<>();

    private static final class Watch {
        final Set<String> read = ConcurrentHashMap.newKeySet();
        Deadline nextSurvey = Deadline.after(GRACE);
        Deadline nextRecheck = Deadline.after(GRACE);

        /** Files and packages. They stay after a switchover, when they matter most. */
        List<String> differing = List.of();

        List<Problem> problems = List.of();

        /** Attempts that have failed in a row, and the cause of the last. */
        int failures;

        String cause = "";
    }

    public ComparisonMonitor(DaemonContext context, ProblemBoard board) {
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
        Set<String> read = watch(module).read;
        if (read.size() > MAX_READ_FILES) {
            read.clear();
        }
        read.addAll(files);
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
            // The next comparison reports those files that have not arrived.
            standby.copyPending(
                            module,
                            files ->
                                    watch.differing =
                                            Stream.concat(watch.differing.stream(), files.stream())
                                                    .distinct()
                                                    .toList())
                    .forEach(line -> LOG.log(System.Logger.Level.INFO, line));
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
        String peer =
                config == null || config.directories().isEmpty() || config.isSelfContained()
                        ? null
                        : standby.peerOf(module).orElse(null);
        if (config == null || peer == null || context.members().unreachable().containsKey(peer)) {
            return;
        }
        List<String> covered = StandbyFiles.covered(context);
        List<String> local = localPaths(module, config);
        watch.differing =
                standby.differing(
                        peer,
                        watch.differing.stream()
                                .filter(
                                        item ->
                                                !local.contains("/")
                                                        && Stream.concat(
                                                                        covered.stream(),
                                                                        local.stream())
                                                                .noneMatch(
                                                                        each ->
                                                                                Paths.contains(
                                                                                        each,
                                                                                        item)))
                                .toList());
        watch.problems =
                StandbyDifferences.of(watch.differing, covered)
                        .problems(module.name(), context.cluster().required().ownNode(), peer);
        if (watch.nextSurvey.hasPassed()
                && context.states()
                        .of(module.name())
                        .equals(new DisplayState(ModuleState.PRIM, Substate.Ready))) {
            watch.nextSurvey = Deadline.after(INTERVAL);
            StandbyDifferences found =
                    StandbyDifferences.of(
                            standby.differing(peer, survey(config, watch, covered, local)),
                            covered);
            List<String> items =
                    Stream.of(found.packages(), found.directories().values(), found.files())
                            .flatMap(each -> each.stream().limit(MAX_REMEMBERED))
                            .toList();
            if (watch.differing.isEmpty()) {
                watch.nextRecheck = Deadline.after(GRACE);
            }
            watch.differing = items;
        }
    }

    /** Those that are declared local, or reported as unreplicated data already. */
    private List<String> localPaths(ModuleHome module, ModuleConfig config) {
        return Stream.concat(
                        config.replication().localPaths().stream()
                                .flatMap(each -> Stream.of(each, Findings.realPath(each))),
                        board.all().stream()
                                .filter(
                                        each ->
                                                each.code() == ProblemCode.DATA_NOT_REPLICATED
                                                        && each.module().equals(module.name()))
                                .map(each -> each.subject().item()))
                .toList();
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
