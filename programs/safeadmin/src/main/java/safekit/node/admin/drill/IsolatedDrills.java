package safekit.node.admin.drill;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.Role;
import safekit.api.catalog.BackupOperations;
import safekit.api.catalog.DrillOperations;
import safekit.api.catalog.ReplicationOperations;
import safekit.api.drill.DrillReply;
import safekit.api.drill.DrillReport;
import safekit.api.drill.DrillSample;
import safekit.api.job.JobSummary;
import safekit.core.base.ModuleState;
import safekit.core.config.module.IsolatedDrillConfig;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.checker.Checker;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCodec;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.drill.Drill;
import safekit.core.ha.drill.Drill.Outcome;
import safekit.core.ha.drill.DrillRefusals;
import safekit.core.ha.drill.IsolatedDrillRecord;
import safekit.core.ha.drill.IsolatedDrillRefusals;
import safekit.core.ha.drill.SandboxFindings;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.drill.sandbox.SameApplication;
import safekit.node.admin.drill.sandbox.Sandbox;
import safekit.node.admin.drill.sandbox.SandboxFiles.Progress;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.operation.Json;
import safekit.node.errd.ModuleServices;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;
import safekit.node.script.Scripts;
import safekit.node.setup.ActiveConfig;

/**
 * {@code safekit drill --isolated} (docs/manual/isolated-drill.md). Its job runs on either node,
 * and asks the secondary to run the drill. Thread-safe.
 */
final class IsolatedDrills {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration PREEMPTION_TIMEOUT = Duration.ofMinutes(3);

    private final DaemonContext context;
    private final ProblemBoard board;
    private final DrillStore failoverDrills;
    private final IsolatedDrillStore store;
    private final AtomicReference<@Nullable IsolatedDrillRun> running = new AtomicReference<>();

    IsolatedDrills(DaemonContext context, ProblemBoard board, DrillStore failoverDrills) {
        this.context = context;
        this.board = board;
        this.failoverDrills = failoverDrills;
        store = new IsolatedDrillStore(context, board);
    }

    void register(Handlers handlers) {
        handlers.add(DrillOperations.SANDBOX, this::runHere);
        handlers.add(DrillOperations.COPY, this::runOnCopy);
        handlers.add(
                DrillOperations.SAMPLE,
                call -> new DrillSample(SameApplication.sample(context.configured(call))));
        handlers.addAction(
                DrillOperations.RECORD,
                call ->
                        store.keepIfNewer(
                                Json.read(
                                        IsolatedDrillRecord.class,
                                        call.text(DrillOperations.VALUE))));
        handlers.guard(BackupOperations.BEGIN, this::preempt);
        handlers.guard(ReplicationOperations.RFSVERIFY, this::preempt);
    }

    void start() {
        board.addSource(
                "the isolated drills",
                new ScheduledDrills(context, board, store, () -> running.get() != null));
    }

    DrillReport report(Call call, Language language) throws CommandFailed {
        IsolatedDrillRecord stored = store.find(call.module());
        if (stored == null) {
            throw new CommandFailed(
                            Code.NOT_FOUND,
                            "the module %s has had no isolated drill".formatted(call.module()))
                    .advise("run one with %s", "safekit drill --isolated -m " + call.module());
        }
        boolean isAdmin = call.caller().role().includes(Role.ADMIN);
        return DrillReport.of(
                stored.drill(),
                isAdmin ? stored.findings() : stored.findings().withoutOutput(),
                language);
    }

    /**
     * The result lacks the application's output, because every role can read the result of a job.
     */
    DrillReport drill(Call call, Language language) throws IOException, CommandFailed {
        ModuleConfig config = ActiveConfig.read(context.configured(call));
        try {
            Drill.Setup setup = setup(call, config);
            String probe =
                    Objects.requireNonNullElse(
                            call.find(DrillOperations.PROBE),
                            IsolatedDrillConfig.of(config).probe());
            var request =
                    DrillOperations.SANDBOX
                            .forModule(call.module())
                            .with(DrillOperations.VALUE, Json.write(setup))
                            .with(DrillOperations.PROBE, probe.isBlank() ? null : probe)
                            .with(Common.DRY_RUN, call.has(Common.DRY_RUN));
            IsolatedDrillRecord result = follow(call, setup, request, language);
            if (result.drill().foundFault()) {
                call.hint(
                        "For the application's output, run: safekit drill report --isolated -m "
                                + call.module());
            }
            return DrillReport.of(result.drill(), result.findings().withoutOutput(), language);
        } catch (DrillStopped stopped) {
            throw DrillPlanner.refusal(stopped.problem(), language);
        }
    }

    private Drill.Setup setup(Call call, ModuleConfig config)
            throws IOException, CommandFailed, DrillStopped {
        String module = call.module();
        Optional<Text> unsuitable = IsolatedDrillRefusals.ofModule(config);
        if (unsuitable.isPresent()) {
            throw new DrillStopped(DrillRefusals.because(module, unsuitable.get()));
        }
        String self = context.cluster().required().ownNode();
        String peer =
                context.nodes()
                        .peerOf(context.configured(call))
                        .orElseThrow(() -> new DrillStopped(DrillRefusals.unpaired(module)));
        boolean isPrimary = context.states().of(module).state() == ModuleState.PRIM;
        return setup(call, config, isPrimary ? self : peer, isPrimary ? peer : self);
    }

    private Drill.Setup setup(Call call, ModuleConfig config, String primary, String secondary)
            throws CommandFailed {
        JobSummary job = call.job();
        return new Drill.Setup(
                job == null ? System.currentTimeMillis() : job.id(),
                call.module(),
                call.author(),
                context.cluster().required().ownNode(),
                primary,
                secondary,
                config.virtualAddresses().stream()
                        .map(each -> each.address().host())
                        .findFirst()
                        .orElse(null),
                null,
                null,
                call.has(DrillOperations.TIMEOUT)
                        ? call.get(DrillOperations.TIMEOUT)
                        : Math.clamp(
                                IsolatedDrillConfig.of(config).timeout().toSeconds(),
                                1,
                                (int) Duration.ofDays(1).toSeconds()));
    }

    /**
     * Reports the steps while it waits for the secondary. Closing the connection ends the drill.
     */
    private IsolatedDrillRecord follow(
            Call call, Drill.Setup setup, Arguments<DrillReply> request, Language language)
            throws IOException, DrillStopped {
        var end =
                NodeClient.after(
                        Duration.ofSeconds(setup.timeoutSeconds() + 2L * Sandbox.OVERHEAD_SECONDS));
        Future<DrillReply> answer =
                Threads.call(
                        "isolated drill",
                        () -> context.client().ask(setup.secondary(), request, end));
        try {
            int shown = 0;
            for (boolean ended = false; !ended && !answer.isDone(); Poll.pause(POLL)) {
                if (call.isAbandoned()) {
                    throw DrillStopped.interrupted(phrase("drill.cancelled"));
                }
                IsolatedDrillRecord stored = store.find(setup.module());
                if (stored != null && stored.drill().setup().equals(setup)) {
                    for (List<Drill.Entry> steps = stored.drill().steps();
                            shown < steps.size();
                            shown++) {
                        call.step(language.render(setup.title(steps.get(shown).step())));
                    }
                    ended = !stored.isRunning();
                }
            }
            return resultOf(Deadline.after(ANSWER_TIMEOUT).await(answer));
        } catch (TimeoutException lost) {
            throw DrillStopped.interrupted(phrase("isolated.orphaned", setup.secondary()));
        } catch (ExecutionException e) {
            String reason =
                    String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage());
            throw DrillStopped.interrupted(phrase("drill.request", setup.secondary(), reason));
        } finally {
            end.complete(null);
        }
    }

    private IsolatedDrillRecord resultOf(DrillReply reply) throws DrillStopped {
        String refusal = reply.finding();
        if (refusal != null) {
            throw new DrillStopped(Objects.requireNonNull(ProblemCodec.parse(refusal)));
        }
        IsolatedDrillRecord result = Objects.requireNonNull(reply.sandbox());
        if (result.drill().outcome() != Outcome.PLANNED) {
            store.keepIfNewer(result);
        }
        return result;
    }

    private DrillReply runHere(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        Drill.Setup setup = Json.read(Drill.Setup.class, call.text(DrillOperations.VALUE));
        if (!context.states().isSecondary(module.name())) {
            return refusal(DrillRefusals.unpaired(module.name()));
        }
        return run(call, setup, "", store::save);
    }

    /** No record is kept, because the module exists only for this drill. */
    private DrillReply runOnCopy(Call call) throws IOException, CommandFailed {
        String self = context.cluster().required().ownNode();
        String copy = call.text(DrillOperations.VALUE);
        CommandFailed.require(copy.startsWith("/"), "the copy needs an absolute path");
        return run(
                call,
                setup(call, ActiveConfig.read(context.configured(call)), self, self),
                copy,
                (drill, findings) -> IsolatedDrillRecord.after(null, drill, findings));
    }

    private DrillReply run(
            Call call,
            Drill.Setup setup,
            String copy,
            BiFunction<Drill, SandboxFindings, IsolatedDrillRecord> records)
            throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        Optional<Text> obstacle =
                IsolatedDrillRefusals.ofModule(ActiveConfig.read(module))
                        .or(() -> Sandbox.obstacle(module, setup.secondary()));
        if (obstacle.isPresent()) {
            return refusal(DrillRefusals.because(module.name(), obstacle.get()));
        }
        if (ModuleServices.hasQuadlet(ActiveConfig.read(module))) {
            return refusal(DrillRefusals.because(module.name(), phrase("isolated.refused.nested")));
        }
        var probes = new ArrayList<>(probesOf(module));
        if (!call.text(DrillOperations.PROBE).isBlank()) {
            probes.add(SandboxFindings.COMMAND);
        }
        if (call.has(Common.DRY_RUN)) {
            return new DrillReply(
                    null,
                    null,
                    IsolatedDrillRecord.after(
                            null, Drill.planned(setup), SandboxFindings.planned(probes)));
        }
        var run = new IsolatedDrillRun(context, records, copy, call, Progress.begun(setup, probes));
        if (failoverDrills.unfinished().containsKey(module.name())
                || !running.compareAndSet(null, run)) {
            return refusal(
                    DrillRefusals.because(
                            module.name(), phrase("drill.refused.busy"), "safekit status"));
        }
        try {
            return new DrillReply(null, null, run.run());
        } finally {
            running.set(null);
        }
    }

    private static List<String> probesOf(ModuleHome module) throws IOException {
        ModuleConfig config = ActiveConfig.read(module);
        Stream<String> scripts =
                Stream.concat(
                        Stream.of(SandboxFindings.SCRIPT)
                                .filter(each -> Scripts.find(module.userBin(), each) != null),
                        SameApplication.probedServices(module).stream()
                                .map(each -> SandboxFindings.SERVICE + each.service()));
        return Stream.concat(scripts, SameApplication.pages(config).stream().map(Checker::resource))
                .toList();
    }

    private static DrillReply refusal(Problem problem) {
        return new DrillReply(null, ProblemCodec.print(problem), null);
    }

    private void preempt(Call call) {
        IsolatedDrillRun run = running.get();
        if (run != null && run.module().equals(call.arguments().moduleName())) {
            run.preempt();
            Poll.until(PREEMPTION_TIMEOUT, POLL, () -> !run.equals(running.get()));
        }
    }
}
