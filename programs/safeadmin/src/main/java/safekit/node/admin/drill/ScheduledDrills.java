package safekit.node.admin.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import safekit.api.catalog.DrillOperations;
import safekit.core.base.ModuleState;
import safekit.core.config.module.IsolatedDrillConfig;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.Schedule;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.ProblemCodec;
import safekit.core.diagnostics.problem.Suspension;
import safekit.core.ha.drill.IsolatedDrillRecord;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.link.JobLauncher;
import safekit.node.admin.platform.link.JobLauncher.Retry;
import safekit.node.cluster.Cluster;
import safekit.node.problem.ProblemBoard;

/**
 * Starts the isolated drills that are due while this node is the secondary, and reports the
 * problems of all isolated drills. Used by one thread of the board.
 */
final class ScheduledDrills implements ProblemBoard.Source {
    /** Each attempt freezes the secondary, so they become rare. */
    private static final Retry RETRY = Retry.fromStart(Duration.ofMinutes(30), Duration.ofDays(1));

    /** Longer than a backup may keep the files frozen by default. */
    private static final Duration GRACE = Duration.ofHours(6);

    private final DaemonContext context;
    private final ProblemBoard board;
    private final IsolatedDrillStore store;
    private final BooleanSupplier busy;
    private final JobLauncher jobs;

    /**
     * @param busy whether an isolated drill of any module runs on this node
     */
    ScheduledDrills(
            DaemonContext context,
            ProblemBoard board,
            IsolatedDrillStore store,
            BooleanSupplier busy) {
        this.context = context;
        this.board = board;
        this.store = store;
        this.busy = busy;
        jobs = new JobLauncher(context.client());
    }

    @Override
    public List<Problem> find() throws IOException {
        var problems = new ArrayList<Problem>();
        Cluster cluster = context.cluster().current();
        for (String module : context.modules().configured()) {
            ModuleConfig config = context.modules().readable(module);
            if (cluster == null || config == null) {
                continue;
            }
            String schedule = IsolatedDrillConfig.of(config).schedule();
            IsolatedDrillRecord stored = store.find(module);
            if (stored != null) {
                reconcile(module, stored, cluster.ownNode());
                problems.addAll(
                        stored.problems(
                                cluster.ownNode(),
                                !schedule.isEmpty(),
                                System.currentTimeMillis()));
            }
            if (!schedule.isEmpty()) {
                problems.addAll(runIfDue(module, new Schedule(schedule), stored));
            }
        }
        return problems;
    }

    /** Ends a record whose drill no longer runs, and keeps the other node's copy current. */
    private void reconcile(String module, IsolatedDrillRecord stored, String self)
            throws IOException {
        boolean ranHere = stored.drill().setup().secondary().equals(self);
        ModuleState state = context.states().of(module).state();
        if (stored.isRunning() && (ranHere ? !busy.getAsBoolean() : state != ModuleState.PRIM)) {
            store.keepIfNewer(stored.orphaned());
        } else if (ranHere && (state == ModuleState.PRIM || state == ModuleState.SECOND)) {
            store.share(stored);
        }
    }

    private List<Problem> runIfDue(
            String module, Schedule schedule, @Nullable IsolatedDrillRecord stored)
            throws IOException {
        ZonedDateTime now = ZonedDateTime.now(ZoneId.systemDefault());
        long configured =
                Files.getLastModifiedTime(context.home().module(module).safeconf()).toMillis();
        ZonedDateTime due = IsolatedDrillRecord.due(stored, schedule, configured, now);
        if (due.isAfter(now) || !context.states().isSecondary(module) || isInMaintenance(module)) {
            return List.of();
        }
        var drill = DrillOperations.DRILL.forModule(module).with(DrillOperations.ISOLATED, true);
        if (!busy.getAsBoolean() && jobs.isIdle()) {
            jobs.launch(
                    drill,
                    due.toInstant(),
                    RETRY,
                    output -> output.isEmpty() ? storedFailure(module) : output);
        }
        String error = jobs.failure(drill, due.toInstant());
        return error.isEmpty() || now.isBefore(due.plus(GRACE))
                ? List.of()
                : List.of(
                        ProblemCode.ISOLATED_DRILL_OVERDUE
                                .here()
                                .in(module)
                                .with("due", "%tF %<tR".formatted(due))
                                .with("error", error)
                                .fixedBy("safekit drill --isolated -m " + module));
    }

    /** The application's packages may be half installed then. */
    private boolean isInMaintenance(String module) {
        return board.all().stream()
                .filter(each -> each.module().equals(module))
                .anyMatch(each ->
                        each.suspension() != null
                                && each.suspension().kind().equals(Suspension.MAINTENANCE));
    }

    /** An interrupted drill has its reason in the report, and not in the error output. */
    private String storedFailure(String module) {
        return Optional.ofNullable(store.find(module))
                .map(each -> each.drill().failure())
                .map(ProblemCodec::parse)
                .map(Problem::cause)
                .orElse("it has ended without a reason");
    }
}
