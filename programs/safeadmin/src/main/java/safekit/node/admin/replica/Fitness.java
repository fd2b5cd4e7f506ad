package safekit.node.admin.replica;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.api.CommandFailed;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.monitoring.HealthFacts;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.health.Fact;
import safekit.core.diagnostics.health.IdCorrections;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.Member;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.coverage.Packages;
import safekit.node.admin.encryption.EncryptionComparison;
import safekit.node.admin.health.ApplicationPackages;
import safekit.node.admin.health.IdComparison;
import safekit.node.admin.platform.operation.Call;

/**
 * Compares the replica's accounts and packages with those of this node, which has the application.
 * Thread-safe.
 */
final class Fitness {
    private static final System.Logger LOG = System.getLogger(Fitness.class.getName());
    private static final Duration INTERVAL = Duration.ofMinutes(10);

    /** While something differs, so that status soon shows its repair. */
    private static final Duration RECHECK = Duration.ofSeconds(20);

    /** The health check has six seconds for all facts of a node. */
    private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(2);

    private final Nodes nodes;
    private final Map<String, Result> results = new ConcurrentHashMap<>();

    private record Result(ReplicaPlan plan, List<Problem> problems, Deadline expiry) {}

    Fitness(Nodes nodes) {
        this.nodes = nodes;
    }

    /** Does not block. A replica that does not answer keeps its last result. */
    List<Problem> known(ReplicaPlan plan) {
        Result last = results.get(plan.module());
        List<Problem> problems = last != null && last.plan.equals(plan) ? last.problems : List.of();
        if ((last == null || !last.plan.equals(plan) || last.expiry.hasPassed())
                && nodes.isOnline(plan.node())) {
            results.put(plan.module(), new Result(plan, problems, Deadline.after(INTERVAL)));
            Threads.start(
                    "compare the replica of " + plan.module(),
                    () -> {
                        try {
                            var _ = compare(plan);
                        } catch (IOException | CommandFailed e) {
                            LOG.log(
                                    System.Logger.Level.WARNING,
                                    "the replica of {0} was not compared: {1}",
                                    plan.module(),
                                    Failures.reason(e));
                        }
                    });
        }
        return problems;
    }

    List<Problem> compare(ReplicaPlan plan) throws IOException, CommandFailed {
        ModuleConfig config = nodes.context().modules().requiredConfig(plan.module());
        var problems = new ArrayList<Problem>();
        if (config.kind().comparesNodes()) {
            IdCorrections ids = new IdComparison(nodes.context()).with(plan.node(), config);
            if (!ids.arguments().isEmpty()) {
                problems.add(
                        unfit(plan, "ids", phrase("replica.ids", ids.accounts()))
                                .fixedBy(Fix.on(plan.node(), ids.command())));
            }
            packages(plan, config).ifPresent(problems::add);
        }
        problems.addAll(
                new EncryptionComparison(nodes.context(), plan.module(), config).sendingTo(plan));
        results.put(
                plan.module(),
                new Result(
                        plan, problems, Deadline.after(problems.isEmpty() ? INTERVAL : RECHECK)));
        return problems;
    }

    private Optional<Problem> packages(ReplicaPlan plan, ModuleConfig config)
            throws IOException, CommandFailed {
        var differing = new TreeMap<String, String>();
        new ApplicationPackages()
                .installed(config)
                .forEach(each -> differing.put(each.name(), each.version()));
        if (differing.isEmpty()) {
            return Optional.empty();
        }
        var query =
                ReplicaOperations.PACKAGES
                        .arguments()
                        .with(ReplicaOperations.NAMES, List.copyOf(differing.keySet()));
        String answer = nodes.context().client().run(plan.node(), query, Nodes.QUERY_TIMEOUT);
        for (Fact fact : HealthFacts.parse(answer)) {
            if (fact instanceof Fact.InstalledPackage there) {
                differing.remove(there.name(), there.version());
            }
        }
        String names =
                differing.keySet().stream()
                        .map(CommandText::shellWord)
                        .collect(Collectors.joining(" "));
        Fix install = Fix.on(plan.node(), Packages.installer() + " install -y " + names);
        Problem lacking = unfit(plan, "packages", phrase("replica.packages", names));
        return differing.isEmpty()
                ? Optional.empty()
                : Optional.of(lacking.fixedBy(install.when("when.behind", plan.node())));
    }

    /** On the replica. */
    static HealthFacts versions(Call call) throws IOException {
        Map<String, Packages.Installed> installed = Packages.installed();
        return HealthFacts.of(
                call.get(ReplicaOperations.NAMES).stream()
                        .flatMap(name -> Stream.ofNullable(installed.get(name)))
                        .<Fact>map(each ->
                                new Fact.InstalledPackage("", each.name(), each.version(), ""))
                        .toList());
    }

    /** For the health check: a fresh comparison if there is time, and what the replica reports. */
    List<Problem> check(ReplicaPlan plan) throws IOException {
        Deadline end = Deadline.after(HEALTH_TIMEOUT);
        Future<List<Problem>> comparison = Threads.call("compare the replica", () -> compare(plan));
        Future<Member> member =
                Threads.call("ask the replica", () -> nodes.member(plan.node(), HEALTH_TIMEOUT));
        var problems = new ArrayList<Problem>();
        try {
            end.await(member).problems().stream()
                    .filter(each ->
                            each.module().equals(plan.module())
                                    && each.severity() != Severity.NOTICE)
                    .forEach(each -> problems.add(each.reportedBy(plan.node())));
        } catch (ExecutionException | TimeoutException e) {
            problems.add(
                    unfit(plan, "link", phrase("replica.silent"))
                            .fixedBy("safekit replica list -m " + plan.module()));
        }
        try {
            problems.addAll(end.await(comparison));
        } catch (ExecutionException | TimeoutException e) {
            problems.addAll(known(plan));
        }
        return problems;
    }

    private static Problem unfit(ReplicaPlan plan, String item, Text reason) {
        return plan.problem(ProblemCode.REPLICA_UNFIT).about(item).with("reason", reason);
    }
}
