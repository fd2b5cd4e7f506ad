package safekit.node.admin.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import safekit.api.CommandFailed;
import safekit.api.catalog.ReplicationOperations;
import safekit.api.replication.VerificationReport;
import safekit.core.base.WallClock;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Impact;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Severity;
import safekit.linux.file.DurableFile;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.link.JobLauncher;
import safekit.node.admin.platform.link.JobLauncher.Retry;
import safekit.node.admin.platform.operation.Call;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;
import safekit.node.problem.ProblemFile;

/**
 * Keeps the result of each module's last verification on both nodes, and starts the next one after
 * {@code verify_days}. Only one thread of the board calls {@link #find}.
 */
final class VerificationRecords implements ProblemBoard.Source {
    private static final int MAX_QUOTED = 3;
    private static final int MAX_LENGTH = 600;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Not a whole day, so that a nightly backup cannot interrupt every attempt. */
    private static final Retry RETRY = Retry.fromStart(Duration.ofHours(17), Duration.ofHours(17));

    private final DaemonContext context;
    private final ProblemBoard board;
    private final JobLauncher jobs;

    VerificationRecords(DaemonContext context, ProblemBoard board) {
        this.context = context;
        this.board = board;
        jobs = new JobLauncher(context.client());
    }

    void share(VerificationReport report, Call call) throws IOException, CommandFailed {
        String quoted =
                report.differences().stream().limit(MAX_QUOTED).collect(Collectors.joining("; "));
        String text =
                quoted.substring(0, Math.min(quoted.length(), MAX_LENGTH))
                                .replaceAll("\\p{Cc}", "?")
                        + (report.differenceCount() > MAX_QUOTED ? "; ..." : "");
        var request =
                ReplicationOperations.VERIFIED
                        .forModule(call.module())
                        .with(ReplicationOperations.DIFFERENCES, text.isEmpty() ? null : text);
        for (String node : context.nodes().of(context.configured(call))) {
            try {
                String _ = context.client().run(node, request, TIMEOUT);
            } catch (IOException | CommandFailed e) {
                call.warn(
                        "Note: %s has not stored this result: %s".formatted(node, e.getMessage()));
            }
        }
    }

    /**
     * @param differences empty if the copies are equal
     */
    void store(ModuleHome module, String differences) throws IOException, CommandFailed {
        List<Fix> repairs =
                context.nodes().of(module).stream()
                        .map(node ->
                                Fix.run(
                                                "safekit rfsrepair --source %s -m %s"
                                                        .formatted(node, module.name()))
                                        .when("when.sourceIs", node))
                        .toList();
        Problem problem =
                ProblemCode.COPIES_DIFFER
                        .problem()
                        .in(module.name())
                        .with(Impact.NOT_REPLICATED)
                        .with("differences", differences)
                        .fixedBy(repairs);
        ProblemFile.differences(module).write(differences.isEmpty() ? List.of() : List.of(problem));
        DurableFile.write(stamp(module), "");
        board.refresh();
    }

    private static Path stamp(ModuleHome module) {
        return module.userVar().resolve("copies.compared");
    }

    @Override
    public List<Problem> find() throws IOException {
        var problems = new ArrayList<Problem>();
        for (String name : context.modules().configured()) {
            ModuleHome module = context.modules().home(name);
            ModuleConfig config = context.modules().readable(name);
            problems.addAll(ProblemFile.differences(module).read());
            problems.addAll(ProblemFile.damage(module).read());
            if (config != null && config.rfs() != null && config.replication().verifyDays() > 0) {
                problems.addAll(
                        runIfDue(module, Duration.ofDays(config.replication().verifyDays())));
            }
        }
        return problems;
    }

    private List<Problem> runIfDue(ModuleHome module, Duration interval) throws IOException {
        String name = module.name();
        long since =
                (Files.exists(stamp(module)) ? stamp(module) : module.safeconf())
                        .toFile()
                        .lastModified();
        if (!WallClock.hasPassed(interval, since, System.currentTimeMillis())
                || !context.states().isSecondary(name)) {
            return List.of();
        }
        var verify =
                ReplicationOperations.RFSVERIFY
                        .forModule(name)
                        .with(ReplicationOperations.SLOW, true);
        Instant due = Instant.ofEpochMilli(since).plus(interval);
        jobs.launch(verify, due, RETRY, UnaryOperator.identity());
        String error = jobs.isRunning(verify) ? "" : jobs.failure(verify, due);
        return error.isEmpty()
                ? List.of()
                : List.of(
                        ProblemCode.CHECK_FAILED
                                .here()
                                .in(name)
                                .about("whether the copies are equal")
                                .with(Severity.NOTICE)
                                .with("error", error)
                                .fixedBy("safekit rfsverify -m " + name));
    }
}
