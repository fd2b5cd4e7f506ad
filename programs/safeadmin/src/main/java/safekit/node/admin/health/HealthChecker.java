package safekit.node.admin.health;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.api.Problem.Code;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.monitoring.HealthFacts;
import safekit.api.monitoring.HealthReport;
import safekit.api.remedy.SuggestedCommands;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.network.Farm;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.health.CheckedModule;
import safekit.core.diagnostics.health.Fact;
import safekit.core.diagnostics.health.HealthCheck;
import safekit.core.diagnostics.health.ModuleHealth;
import safekit.core.diagnostics.health.NodeFacts;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.operation.TimedTasks;
import safekit.node.cluster.Cluster;
import safekit.node.home.ModuleHome;
import safekit.node.setup.PairFile;

/**
 * Runs the health check of a module. In a first round all its nodes deliver their facts; in a
 * second one they look up the accounts that any of them has named, and read their clocks. The nodes
 * are asked in parallel, and the timeouts of both rounds add up to less than 10 seconds.
 * Thread-safe.
 */
public record HealthChecker(DaemonContext context) {
    private static final Duration FIRST_ROUND = Duration.ofSeconds(6);
    private static final Duration SECOND_ROUND = Duration.ofMillis(2500);
    private static final Duration WHOLE_CHECK = Duration.ofSeconds(9);
    private static final Set<ProblemCode> REDUNDANCY =
            Set.of(ProblemCode.NO_STANDBY, ProblemCode.SINGLE_NETWORK, ProblemCode.NO_PROTECTION);

    /** Runs all checks of these modules. */
    public HealthReport report(List<String> names, Language language)
            throws IOException, CommandFailed {
        String self = context.cluster().required().ownNode();
        var tasks = new TimedTasks();
        var running = new ArrayList<TimedTasks.Running<ModuleHealth>>();
        names.forEach(
                name -> running.add(tasks.start(name, WHOLE_CHECK, () -> checkForReport(name))));
        var results = new ArrayList<ModuleHealth>();
        for (TimedTasks.Running<ModuleHealth> each : running) {
            try {
                results.add(each.await());
            } catch (TimeoutException late) {
                throw new CommandFailed(Problem.Code.TIMEOUT, "the health check timed out")
                        .because(
                                "this node is overloaded, or the disk of %s hangs"
                                        .formatted(context.home().var()));
            }
        }
        return HealthReport.of(self, results, SuggestedCommands::parse, language);
    }

    /** A promoted replica gets no advice on redundancy, because it cannot have a second node. */
    private ModuleHealth checkForReport(String module) throws IOException, CommandFailed {
        if (!Files.exists(context.home().module(module).replicaSite())) {
            return check(module, true);
        }
        ModuleHealth health = check(module, false);
        var results = new ArrayList<>(health.results());
        results.removeIf(
                each -> each.problem() != null && REDUNDANCY.contains(each.problem().code()));
        return new ModuleHealth(module, health.nodes(), results);
    }

    /**
     * @param full whether to include the checks that can only produce warnings
     */
    ModuleHealth check(String module, boolean full) throws IOException, CommandFailed {
        ModuleConfig config = context.modules().requiredConfig(module);
        Arguments<HealthFacts> first =
                MonitoringOperations.HEALTHCHECK_FACTS
                        .forModule(module)
                        .with(MonitoringOperations.FULL_CHECK, full);
        List<String> names =
                nodesOf(context.cluster().required(), context.home().module(module), config);
        var nodes = new ArrayList<NodeFacts>();
        // Status waits briefly for the background check, which therefore skips unreachable nodes.
        Map<String, String> skipped = full ? Map.of() : context.members().unreachable();
        List<String> asked = names.stream().filter(node -> !skipped.containsKey(node)).toList();
        Map<String, List<Fact>> facts = round(asked, first, FIRST_ROUND);
        List<Fact> offline = List.of(new Fact.NoAnswer(Fact.Cause.OFFLINE, ""));
        names.forEach(node -> nodes.add(new NodeFacts(node, facts.getOrDefault(node, offline))));
        if (config.mode() == Mode.MIRROR && names.size() > 2) {
            // The pair is not known yet, so all nodes were asked.
            var other = new Fact.NoAnswer(Fact.Cause.NOT_CONFIGURED, "");
            nodes.removeIf(node -> node.facts().contains(other));
        }
        Arguments<HealthFacts> second = accountQuery(nodes);
        List<String> answered =
                nodes.stream().filter(NodeFacts::answered).map(NodeFacts::node).toList();
        Map<String, List<Fact>> accounts = round(answered, second, SECOND_ROUND);
        nodes.replaceAll(node -> node.with(accounts.getOrDefault(node.node(), List.of())));
        String userconfig = context.home().module(module).userconfig().toString();
        List<String> checked = nodes.stream().map(NodeFacts::node).toList();
        return HealthCheck.compare(
                CheckedModule.of(
                        module, config, context.cluster().required().config(), checked, userconfig),
                nodes);
    }

    /** Asks for the accounts with the names and ids that any of these nodes has reported. */
    static Arguments<HealthFacts> accountQuery(List<NodeFacts> nodes) {
        return MonitoringOperations.HEALTHCHECK_ACCOUNTS
                .arguments()
                .with(MonitoringOperations.USERS, keys(nodes, Fact.Kind.USER))
                .with(MonitoringOperations.GROUPS, keys(nodes, Fact.Kind.GROUP));
    }

    /** The names and ids of all accounts of this kind that any node has reported. */
    static List<String> keys(List<NodeFacts> nodes, Fact.Kind kind) {
        var keys = new TreeSet<String>();
        for (NodeFacts node : nodes) {
            node.all(Fact.Account.class).stream()
                    .filter(account -> account.kind() == kind)
                    .forEach(account -> keys.addAll(List.of(account.name(), "" + account.id())));
        }
        return List.copyOf(keys);
    }

    private Map<String, List<Fact>> round(
            List<String> nodes, Arguments<HealthFacts> arguments, Duration timeout) {
        var request = NodeClient.request(arguments);
        var tasks = new TimedTasks();
        var running = new LinkedHashMap<String, TimedTasks.Running<List<Fact>>>();
        for (String node : nodes) {
            running.put(node, tasks.start(node, timeout, () -> ask(node, request, timeout)));
        }
        var answers = new LinkedHashMap<String, List<Fact>>();
        running.forEach((node, task) -> answers.put(node, await(node, task)));
        return answers;
    }

    private List<Fact> await(String node, TimedTasks.Running<List<Fact>> task) {
        try {
            return task.await();
        } catch (TimeoutException late) {
            return noAnswer(node, Fact.Cause.TIMEOUT, "" + late.getMessage());
        } catch (IOException failed) {
            return noAnswer(node, Fact.Cause.FAILED, "" + failed.getMessage());
        }
    }

    private List<Fact> ask(String node, Request request, Duration timeout) throws IOException {
        long sent = System.currentTimeMillis();
        String output;
        try {
            // The connection is closed later than the round ends, so a timeout is seen as one.
            output = context.client().askText(node, request, timeout.plusSeconds(1));
        } catch (CommandFailed failed) {
            return noAnswer(node, cause(node, failed), failed.sentence());
        }
        long half = Math.abs(System.currentTimeMillis() - sent) / 2;
        var facts = new ArrayList<Fact>();
        for (Fact each : HealthFacts.parse(output)) {
            facts.add(
                    each instanceof Fact.Clock at
                            ? new Fact.Clock(at.millis() - sent - half, half)
                            : each);
        }
        return facts;
    }

    private Fact.Cause cause(String node, CommandFailed failed) {
        if (failed.problem().code() == Code.UNSUPPORTED) {
            return Fact.Cause.OLD_VERSION;
        }
        Cluster applied = context.cluster().current();
        boolean noKey =
                applied != null && applied.key().bytes() == null && !applied.ownNode().equals(node);
        return noKey ? Fact.Cause.NO_KEY : Fact.Cause.FAILED;
    }

    private List<Fact> noAnswer(String node, Fact.Cause cause, String detail) {
        boolean offline =
                cause != Fact.Cause.OLD_VERSION
                        && context.members().unreachable().containsKey(node);
        return List.of(new Fact.NoAnswer(offline ? Fact.Cause.OFFLINE : cause, detail));
    }

    /**
     * The nodes on which a module is meant to run, in the order of the cluster. For a mirror whose
     * pair is not known yet, these are all nodes.
     */
    static List<String> nodesOf(Cluster cluster, ModuleHome module, ModuleConfig config)
            throws IOException {
        List<String> all = cluster.config().nodes();
        Farm farm = config.farm();
        if (Files.exists(module.replicaSite())) {
            return List.of(cluster.ownNode());
        } else if (config.mode() == Mode.MIRROR) {
            List<String> pair = PairFile.read(module).nodes();
            boolean known = pair.contains(cluster.ownNode()) && all.containsAll(pair);
            return known ? all.stream().filter(pair::contains).toList() : all;
        } else if (farm == null) {
            return List.of(cluster.ownNode());
        }
        return all.stream()
                .filter(node -> node.equals(cluster.ownNode()) || isInFarm(node, farm, cluster))
                .toList();
    }

    private static boolean isInFarm(String node, Farm farm, Cluster cluster) {
        return farm.lans().stream()
                .map(reference -> reference.in(cluster.config()))
                .anyMatch(lan -> lan != null && lan.node(node) != null);
    }
}
