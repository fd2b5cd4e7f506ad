package safekit.node.admin.replica;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.DrillOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.drill.DrillReply;
import safekit.api.drill.DrillReport;
import safekit.api.replica.ReplicaStore;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCodec;
import safekit.core.ha.drill.Drill;
import safekit.core.ha.drill.IsolatedDrillRecord;
import safekit.core.replication.replica.DrillResult;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.linux.concurrent.Deadline;
import safekit.node.admin.config.archive.History;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.ForwardingReporter;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.replica.store.PointStore;
import safekit.node.admin.replica.store.StoreVolume;
import safekit.node.local.Reporter;

/**
 * {@code replica drill}: configures the site module as a promotion would, and runs it in the
 * sandbox of isolated drills.
 */
public record PointDrill(Site site) {
    private static final System.Logger LOG = System.getLogger(PointDrill.class.getName());
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final int MAX_TIMEOUT_SECONDS = 86_400;

    /** More than the replica needs to configure the module and to build the sandbox. */
    private static final Duration OVERHEAD = Duration.ofMinutes(15);

    /** Lets a promotion end the drill as the departure of its caller would. */
    private record Preemptible(Reporter target, BooleanSupplier preempted)
            implements ForwardingReporter {
        @Override
        public boolean isAbandoned() {
            return preempted.getAsBoolean() || target.isAbandoned();
        }
    }

    void register(Handlers handlers) {
        handlers.add(ReplicaOperations.DRILL, this::drill);
        handlers.add(ReplicaOperations.SANDBOX, this::runHere);
    }

    private DrillReport drill(Call call) throws IOException, CommandFailed {
        ReplicaPlan plan = site.replicas().required(call.module());
        int seconds = call.get(ReplicaOperations.TIMEOUT);
        CommandFailed.require(
                seconds >= 1 && seconds <= MAX_TIMEOUT_SECONDS,
                "the timeout must be from 1 to " + MAX_TIMEOUT_SECONDS + " seconds");
        site.replicas().requireNotPromoted(plan.module());
        ReplicaStore store =
                site.nodes()
                        .ask(
                                plan.node(),
                                ReplicaOperations.POINTS.forModule(plan.module()),
                                Nodes.QUERY_TIMEOUT);
        String time = PointChoice.time(store.points(), call);
        call.step("Starting the application in a sandbox on " + plan.node());
        DrillReply reply = ask(plan.node(), time, call);
        String refusal = reply.finding();
        if (refusal != null) {
            Problem problem = Objects.requireNonNull(ProblemCodec.parse(refusal));
            throw new CommandFailed(Code.CONFLICT, problem.what(call.language()))
                    .because(problem.cause(call.language()));
        }
        IsolatedDrillRecord result = Objects.requireNonNull(reply.sandbox());
        if (result.drill().foundFault()) {
            call.hint(
                    "For the application's output, run on %s: journalctl -e -u safeadmin"
                            .formatted(plan.node()));
        }
        // Every role can read the result of a job.
        return DrillReport.ofPoint(
                time, result.drill(), result.findings().withoutOutput(), call.language());
    }

    /** Closing the connection ends the drill. */
    private DrillReply ask(String node, String time, Call call) throws IOException, CommandFailed {
        var request =
                withOptions(ReplicaOperations.SANDBOX.forModule(call.module()), call)
                        .with(ReplicaOperations.POINT, time)
                        .with(
                                ReplicaOperations.NEWEST,
                                !call.has(ReplicaOperations.AT)
                                        && !call.has(ReplicaOperations.POINT))
                        .with(Common.USER, call.author());
        var end = Deadline.after(OVERHEAD.plusSeconds(call.get(ReplicaOperations.TIMEOUT)));
        NodeClient client = site.nodes().context().client().within(call);
        return client.askWhile(node, request, POLL, () -> !call.isAbandoned() && !end.hasPassed());
    }

    private static Arguments<DrillReply> withOptions(Arguments<DrillReply> request, Call call) {
        return request.with(DrillOperations.PROBE, call.find(DrillOperations.PROBE))
                .with(ReplicaOperations.TIMEOUT, call.get(ReplicaOperations.TIMEOUT));
    }

    /**
     * The history may have the administrator's edits from an earlier promotion, which drills must
     * not push out.
     */
    private void configureWithoutHistory(SiteModule module, Call call)
            throws IOException, CommandFailed {
        var history = new History(site.nodes().context().home());
        var earlier = history.saved(module.home());
        module.configure(call);
        for (var each : history.saved(module.home())) {
            if (!earlier.contains(each)) {
                Files.delete(each.archive());
            }
        }
    }

    private DrillReply runHere(Call call) throws IOException, CommandFailed {
        ReplicaPlan plan = site.replicas().required(call.module());
        PointStore store = StoreVolume.of(plan).open();
        var module = new SiteModule(site.nodes(), plan);
        BooleanSupplier preempted = site.keeper().beginDrill(plan);
        try (PointStore.Pin pin = store.pin(PointChoice.in(store, call))) {
            try {
                module.install(pin.tree(), site.files(), call);
                configureWithoutHistory(module, call);
            } catch (CommandFailed failed) {
                record(failed.sentence(), call);
                throw failed;
            }
            DrillReply reply =
                    run(
                            plan,
                            pin,
                            withOptions(DrillOperations.COPY.forModule(module.name()), call),
                            call.reportingTo(new Preemptible(call, preempted)));
            if (preempted.getAsBoolean()) {
                throw new CommandFailed(
                        Code.CANCELLED,
                        "the drill was ended, because the replica is being promoted or removed");
            }
            IsolatedDrillRecord result = reply.sandbox();
            if (result != null
                    && (result.drill().foundFault()
                            || result.drill().outcome() == Drill.Outcome.PASSED)) {
                record(failure(reply), call);
            }
            return reply;
        } finally {
            site.keeper().endDrill(plan);
        }
    }

    private void record(String failure, Call call) throws IOException {
        if (call.has(ReplicaOperations.NEWEST)) {
            site.replicas()
                    .setDrill(call.module(), new DrillResult(System.currentTimeMillis(), failure));
        }
    }

    /** Runs the configured site module on the files of a pin. */
    DrillReply run(ReplicaPlan plan, PointStore.Pin pin, Arguments<DrillReply> request, Call call)
            throws IOException, CommandFailed {
        String options = Json.write(site.replicas().mountOptions(plan.module()));
        Arguments<DrillReply> onCopy =
                request.with(DrillOperations.VALUE, pin.tree().toString())
                        .with(DrillOperations.MOUNT_OPTIONS, options);
        DrillReply reply = site.nodes().context().handlers().invoke(onCopy, call);
        IsolatedDrillRecord result = reply.sandbox();
        if (result != null && result.drill().outcome() != Drill.Outcome.PASSED) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "output of the drill of {0}:\n{1}",
                    plan.siteModule(),
                    String.join("\n", result.findings().output()));
        }
        return reply;
    }

    /** Why a drill was refused or has not passed; empty if it has. */
    public static String failure(DrillReply reply) {
        IsolatedDrillRecord result = reply.sandbox();
        return Optional.ofNullable(result == null ? reply.finding() : result.drill().failure())
                .map(ProblemCodec::parse)
                .map(each -> each.what() + ". " + each.cause())
                .orElse("");
    }
}
