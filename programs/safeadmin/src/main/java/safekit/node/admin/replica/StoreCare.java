package safekit.node.admin.replica;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.catalog.ReplicaOperations;
import safekit.core.config.module.replication.Schedule;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.replication.replica.DrillResult;
import safekit.core.replication.replica.PointRetention;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.core.replication.replica.ReplicaOptions;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.core.replication.replica.ScrubResult;
import safekit.core.replication.replica.StoreProblems;
import safekit.linux.concurrent.Deadline;
import safekit.linux.file.VolumeSpace;
import safekit.node.admin.platform.link.JobLauncher;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.replica.store.PointDestination;
import safekit.node.admin.replica.store.PointStore;
import safekit.node.admin.replica.store.Scrub;
import safekit.node.admin.replica.store.StoreVolume;

/**
 * Looks after the stores on this node: their history, their space, their scrubs and their drills.
 * Thread-safe.
 */
final class StoreCare {
    private static final System.Logger LOG = System.getLogger(StoreCare.class.getName());
    private static final Duration THINNING = PointRetention.INTERVAL.multipliedBy(6);
    private static final Duration RETRY = Duration.ofHours(1);
    private static final Duration DRILL_PAUSE = Duration.ofSeconds(30);
    private static final int MAX_FILES_REPORTED = 5;

    private final Site site;
    private final Replicas replicas;
    private final JobLauncher jobs;
    private final Map<String, Care> cares = new ConcurrentHashMap<>();

    private static final class Care {
        Deadline nextPoint = Deadline.after(Duration.ZERO);
        Deadline nextThinning = Deadline.after(Duration.ZERO);
        String schedule = "";
        long scheduledMillis;
        volatile String scrubFailure = "";
    }

    StoreCare(Site site) {
        this.site = site;
        replicas = site.replicas();
        jobs = new JobLauncher(site.nodes().context().client());
    }

    /** Called every few seconds, on one thread for each module. */
    List<Problem> run(ReplicaPlan plan) throws IOException, CommandFailed {
        String module = plan.module();
        Care care = cares.computeIfAbsent(module, _ -> new Care());
        PointStore store = StoreVolume.of(plan).open();
        boolean isPromoted = replicas.promotion(module) != null;
        if (isPromoted && care.nextPoint.hasPassed()) {
            care.nextPoint = Deadline.after(PointRetention.INTERVAL.minusSeconds(1));
            addPoint(plan, store);
        }
        if (care.nextThinning.hasPassed()) {
            care.nextThinning = Deadline.after(THINNING);
            thin(plan, store);
            scrubIfDue(plan, store, care);
        }
        List<RecoveryPoint> points = store.points();
        VolumeSpace space = store.space();
        var problems =
                new ArrayList<>(
                        new StoreProblems(plan, space.totalBytes(), space.freeBytes(), points)
                                .all(isPromoted));
        replicas.scrub(module).problem(plan, points, isPromoted).ifPresent(problems::add);
        if (!care.scrubFailure.isEmpty()) {
            problems.add(
                    plan.problem(ProblemCode.REPLICA_FAILS)
                            .about("scrub")
                            .with("error", care.scrubFailure)
                            .fixedBy("safekit replica scrub -m " + module));
        }
        if (!isPromoted && !points.isEmpty()) {
            drillIfDue(plan, care);
            Optional.ofNullable(replicas.drill(module))
                    .flatMap(each -> each.problem(plan))
                    .ifPresent(problems::add);
            skippedAttribute(plan, store).ifPresent(problems::add);
        }
        return problems;
    }

    /** The point that a promotion names must stay until it has been promoted. */
    private void thin(ReplicaPlan plan, PointStore store) throws IOException, CommandFailed {
        if (Files.exists(store.promoted())) {
            store.thin(plan.keepHours());
            return;
        }
        site.keeper()
                .unlessBusy(
                        plan.module(),
                        () -> {
                            if (replicas.promotion(plan.module()) == null) {
                                store.thin(plan.keepHours());
                            }
                        });
    }

    /** Also during a failback, which can take days. */
    private void addPoint(ReplicaPlan plan, PointStore store) throws IOException {
        if (site.nodes().context().states().of(plan.siteModule()).state().serves()
                && Files.exists(store.promoted())
                && store.fill() != PointRetention.Space.FULL) {
            store.addPromotedPoint(System.currentTimeMillis());
        }
    }

    private static Optional<Problem> skippedAttribute(ReplicaPlan plan, PointStore store)
            throws IOException {
        String json = OptionalFiles.text(store.skipped());
        if (json.isEmpty()) {
            return Optional.empty();
        }
        var skipped = Json.read(PointDestination.Skipped.class, json);
        return Optional.of(
                plan.problem(ProblemCode.REPLICA_UNFIT)
                        .about("attributes")
                        .with(
                                "reason",
                                phrase("replica.attribute", skipped.attribute(), skipped.path()))
                        .fixedBy(
                                Fix.on(
                                                plan.node(),
                                                "rm "
                                                        + CommandText.shellWord(
                                                                store.skipped().toString()))
                                        .when("when.attributeUnneeded")));
    }

    private void drillIfDue(ReplicaPlan plan, Care care) throws IOException {
        String module = plan.module();
        ReplicaOptions options = replicas.options(module);
        String schedule = options.drill();
        long now = System.currentTimeMillis();
        if (!schedule.equals(care.schedule)) {
            care.schedule = schedule;
            care.scheduledMillis = now;
        }
        DrillResult last = replicas.drill(module);
        long since =
                last == null || last.epochMillis() > now || !options.drillChosen()
                        ? Math.min(care.scheduledMillis, now)
                        : last.epochMillis();
        if (schedule.isEmpty()
                || new Schedule(schedule)
                        .next(Instant.ofEpochMilli(since).atZone(ZoneId.systemDefault()))
                        .toInstant()
                        .isAfter(Instant.ofEpochMilli(now))) {
            return;
        }
        var drill = ReplicaOperations.DRILL.forModule(module);
        if (options.drillChosen()) {
            jobs.launch(drill, DRILL_PAUSE, reason -> recordUnfinished(module, last, reason));
        } else if (!site.nodes().context().supervisor().running().isEmpty()) {
            care.scheduledMillis = now; // The sandbox would compete with that application.
        } else if (jobs.isIdle()) {
            care.scheduledMillis = now;
            // Nobody has asked for this drill, so a module that cannot have one is no problem.
            jobs.launch(
                    drill,
                    DRILL_PAUSE,
                    reason ->
                            LOG.log(
                                    System.Logger.Level.INFO,
                                    "the weekly drill of {0} has not passed: {1}",
                                    module,
                                    reason));
        }
    }

    /** A drill that has run records its result itself. */
    private void recordUnfinished(String module, @Nullable DrillResult before, String reason) {
        try {
            if (Objects.equals(replicas.drill(module), before)
                    && replicas.promotion(module) == null
                    && !reason.contains("another drill")) {
                replicas.setDrill(
                        module,
                        new DrillResult(
                                System.currentTimeMillis(),
                                reason.isEmpty() ? "it was interrupted" : reason));
            }
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the drill of {0} has failed, and that is not recorded: {1}",
                    module,
                    e);
        }
    }

    private void scrubIfDue(ReplicaPlan plan, PointStore store, Care care) throws IOException {
        String module = plan.module();
        if (replicas.scrub(module)
                .isDue(
                        replicas.options(module),
                        new Scrub(store).errors(),
                        System.currentTimeMillis())) {
            jobs.launch(
                    ReplicaOperations.SCRUB.forModule(module),
                    care.scrubFailure.isEmpty() ? THINNING : RETRY,
                    reason -> care.scrubFailure = reason);
        }
    }

    /** {@code replica scrub}. The replica keeps receiving. */
    void scrub(ReplicaPlan plan, Call call) throws IOException, CommandFailed {
        String module = plan.module();
        PointStore store = StoreVolume.of(plan).open();
        var scrub = new Scrub(store);
        long damagedUpTo = 0;
        List<String> files = List.of();
        if (!scrub.run(call::isCancelled) && !store.points().isEmpty()) {
            call.step("The store has bad blocks. Reading the newest recovery point");
            try (PointStore.Pin pin = store.pin(store.points().getFirst())) {
                files = scrub.blank(pin);
                damagedUpTo =
                        files.isEmpty()
                                ? store.points().getFirst().number() - 1
                                : resend(plan, scrub, pin);
            }
        }
        var result =
                new ScrubResult(
                        System.currentTimeMillis(),
                        scrub.errors(),
                        damagedUpTo,
                        files.stream().limit(MAX_FILES_REPORTED).toList());
        replicas.setScrub(module, result);
        Optional.ofNullable(cares.get(module)).ifPresent(care -> care.scrubFailure = "");
        Optional<Problem> problem =
                result.problem(plan, store.points(), replicas.promotion(module) != null);
        call.step(
                problem.map(each -> "Warning: " + each.what() + ". " + each.cause())
                        .orElse("All recovery points of %s are readable".formatted(module)));
    }

    /** Returns the number of the last damaged point. */
    private long resend(ReplicaPlan plan, Scrub scrub, PointStore.Pin pin)
            throws IOException, CommandFailed {
        var last = new AtomicLong();
        site.keeper()
                .exclusively(
                        plan.module(),
                        () -> {
                            site.keeper().stopReceiving(plan.module());
                            last.set(scrub.store().points().getFirst().number());
                            if (replicas.promotion(plan.module()) == null) {
                                scrub.resendInto(pin);
                            }
                            site.keeper().reconcile(plan);
                        });
        return last.get();
    }
}
