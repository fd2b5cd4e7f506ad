package safekit.node.admin.monitoring;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Problem.Code;
import safekit.api.Result;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.catalog.ServiceOperations;
import safekit.api.monitoring.ClusterStatus;
import safekit.api.monitoring.FailoverEstimate;
import safekit.api.monitoring.ServiceList;
import safekit.api.remedy.SuggestedCommands;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.network.Heart;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.Member;
import safekit.core.diagnostics.status.ReplicaVerdict;
import safekit.core.diagnostics.status.StatusEvaluator;
import safekit.core.diagnostics.status.Verdict;
import safekit.core.ha.farm.MemberTable;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;
import safekit.linux.process.Program;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.table.LocalModules;
import safekit.node.cluster.Cluster;
import safekit.node.errd.Systemctl;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;
import safekit.node.script.Scripts;
import safekit.node.store.Dates;

/**
 * Reports where modules run, whether their data is safe, and what to fix (docs/manual/status.md).
 */
public final class StatusHandlers {
    private static final Duration DETAILS_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration DATING_INTERVAL = Duration.ofSeconds(15);

    private final DaemonContext context;
    private final ProblemBoard board;
    private final LocalModules local;
    private final CurrentMembers current;
    private final ReportMonitor reports;
    private final List<Detail> details = new ArrayList<>();
    private ReplicaList replicas = List::of;
    private volatile Deadline nextDating = Deadline.after(DATING_INTERVAL);

    /** The open problems, with the time since which each has been seen. Guarded by this. */
    private List<Problem> open = List.of();

    /** Lets another feature add to the status of these modules. */
    public interface Detail {
        ClusterStatus addTo(ClusterStatus status, Verdict verdict, List<ModuleHome> modules)
                throws IOException;
    }

    StatusHandlers(
            DaemonContext context, ProblemBoard board, LocalModules local, ReportMonitor reports) {
        this.reports = reports;
        this.context = context;
        this.board = board;
        this.local = local;
        current = new CurrentMembers(context.client());
    }

    /** Gives the replicas of the cluster. */
    public interface ReplicaList {
        List<ReplicaVerdict> read() throws IOException;
    }

    public void setReplicas(ReplicaList list) {
        replicas = list;
    }

    public void addDetail(Detail detail) {
        details.add(detail);
    }

    public void register(Handlers handlers) {
        handlers.add(MonitoringOperations.STATUS, this::describe);
        handlers.add(MonitoringOperations.STATUS_FAILOVER, this::estimateFailover);
        board.addSource("the status", this::dateProblems);
    }

    private ClusterStatus describe(Call call) throws IOException, CommandFailed {
        Verdict verdict = status(call);
        boolean reported = call.has(Common.MODULE) && reports.hasScript(call.module());
        ServiceList services =
                reported || Systemctl.SYSTEM.isBooted()
                        ? askServingNode(call, verdict, ServiceOperations.LIST)
                        : null;
        if (reported) {
            // That request has renewed the report, whose problems must match the table.
            verdict = status(call);
        }
        Language language = call.language();
        long now = Dates.now().getEpochSecond();
        var shown = new ArrayList<ModuleHome>();
        var addresses = new TreeMap<String, List<String>>();
        for (String name : context.modules().configured()) {
            if (!call.has(Common.MODULE) || name.equals(call.module())) {
                shown.add(context.home().module(name));
                ModuleConfig config = context.modules().readable(name);
                if (config != null && !config.virtualAddresses().isEmpty()) {
                    addresses.put(
                            name,
                            config.virtualAddresses().stream()
                                    .map(each -> each.address().host())
                                    .toList());
                }
            }
        }
        ClusterStatus status = ClusterStatus.of(verdict, SuggestedCommands::parse, language, now);
        for (Detail detail : details) {
            status = detail.addTo(status, verdict, shown);
        }
        return status.withApplications(
                addresses,
                services,
                verdict.modules().stream().anyMatch(verdict::canFailOver)
                        ? askServingNode(call, verdict, MonitoringOperations.STATUS_FAILOVER)
                        : null);
    }

    private FailoverEstimate estimateFailover(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        ModuleConfig config = context.modules().requiredConfig(module.name());
        Heart heart = config.heart();
        Program.Result estimates =
                Program.of(context.home().bin().resolve("crash-recovery").toString(), "estimate")
                        .environment(
                                Scripts.resolvedEnvironment(
                                        module, config.user(), call::warnWithLabel))
                        .run(DETAILS_TIMEOUT);
        if (heart == null
                || !config.service().failover()
                || !estimates.succeeded()
                || !estimates.output().matches("(\\d{1,9}\n){1,99}")) {
            throw new CommandFailed(
                    Code.NOT_FOUND, module.name() + " gives no estimate of its crash recovery");
        }
        return new FailoverEstimate(
                module.name(),
                heart.takeoverDelay().toSeconds(),
                estimates.output().lines().mapToLong(Long::parseLong).sum());
    }

    /** The verdict does not depend on the answer, so a node that is slow is not waited for. */
    private <R extends Record & Result> @Nullable R askServingNode(
            Call call, Verdict verdict, Operation<R> query) throws CommandFailed {
        List<String> serving =
                verdict.modules().stream().flatMap(each -> each.serving().stream()).toList();
        if (serving.isEmpty() || !call.has(Common.MODULE)) {
            return null;
        }
        String node = serving.contains(verdict.self()) ? verdict.self() : serving.getFirst();
        var request = query.forModule(call.module());
        try {
            return Deadline.after(DETAILS_TIMEOUT)
                    .await(
                            Threads.call(
                                    query.name(),
                                    () -> context.client().ask(node, request, DETAILS_TIMEOUT)));
        } catch (IOException | ExecutionException | TimeoutException e) {
            System.getLogger(StatusHandlers.class.getName())
                    .log(System.Logger.Level.DEBUG, query.name() + " has failed", e);
            return null;
        }
    }

    /** Before it reports that all is well, it has the other nodes confirm that. */
    Verdict status(Call call) throws IOException, CommandFailed {
        String module = call.has(Common.MODULE) ? Modules.valid(call.module()) : null;
        Cluster applied = context.cluster().current();
        if (applied == null) {
            return date(context.cluster().statusWithoutCluster());
        }
        var checked = new TreeMap<String, Member>();
        checked.put(applied.ownNode(), local.asMember(applied.ownNode()));
        Verdict report = limited(report(applied, checked), module);
        var others = new ArrayList<>(applied.config().nodes());
        others.remove(applied.ownNode());
        if (report.severity() != Severity.NOTICE || others.isEmpty()) {
            return report;
        }
        CurrentMembers.Answers answers = current.ask(others);
        checked.putAll(answers.members());
        if (answers.lost().isEmpty()) {
            return limited(report(applied, checked), module);
        }
        // This node may have noticed the loss while it waited for the answer.
        checked.put(applied.ownNode(), local.asMember(applied.ownNode()));
        return limited(report(applied, checked), module)
                .unconfirmedBy(answers.lost(), Dates.now().getEpochSecond());
    }

    /**
     * The status according to what the other nodes last sent, without asking them.
     *
     * @param own this node, under any name
     */
    public Verdict lastKnown(Member own) throws IOException, CommandFailed {
        Cluster applied = context.cluster().current();
        if (applied == null) {
            return date(context.cluster().statusWithoutCluster());
        }
        String node = applied.ownNode();
        return report(applied, Map.of(node, new Member(node, "", own.modules(), own.problems())));
    }

    /** The status from what safeadmin has already received, so nothing that hangs delays it. */
    public Verdict lastKnown() throws IOException, CommandFailed {
        return lastKnown(local.asMember("", context.settings().publisher().conditions()));
    }

    /** Keeps the dates of the problems current while nobody asks for the status. */
    private List<Problem> dateProblems() {
        try {
            if (nextDating.hasPassed()) {
                Verdict _ = lastKnown();
            }
        } catch (IOException | CommandFailed e) {
            // A configuration may just be changing. An error that lasts makes status itself fail.
            System.getLogger(StatusHandlers.class.getName())
                    .log(System.Logger.Level.DEBUG, "cannot record when the problems began", e);
        }
        return List.of();
    }

    private synchronized Verdict date(Verdict verdict) {
        Verdict dated = verdict.after(open, Dates.now().getEpochSecond());
        open = dated.problems();
        nextDating = Deadline.after(DATING_INTERVAL);
        return dated;
    }

    private static Verdict limited(Verdict all, @Nullable String module) throws CommandFailed {
        if (module == null) {
            return all;
        }
        Verdict report = StatusEvaluator.limitedTo(module, all);
        if (report.modules().isEmpty()
                && report.problems().stream().noneMatch(each -> each.module().equals(module))) {
            throw new CommandFailed(
                            Code.NOT_FOUND,
                            "the module %s is not configured on any reachable node"
                                    .formatted(module))
                    .advise("%s lists the modules", "safekit status");
        }
        return report;
    }

    /**
     * @param checked the nodes that have just checked themselves; for the others, the tables that
     *     they last sent are used
     */
    private Verdict report(Cluster applied, Map<String, Member> checked)
            throws IOException, CommandFailed {
        Map<String, String> unreachable = context.nodes().unreachable();
        var tables = new TreeMap<String, MemberTable>();
        List<MemberTable> known = context.nodes().tables();
        known.forEach(table -> tables.put(table.confinfo().node(), table));
        var members = new ArrayList<Member>();
        for (String node : applied.config().nodes()) {
            MemberTable table = tables.get(node);
            if (checked.containsKey(node)) {
                members.add(checked.get(node));
            } else if (table == null) {
                String reason = unreachable.getOrDefault(node, Member.NO_HEARTBEAT);
                members.add(new Member(node, reason, List.of()));
            } else {
                members.add(new Member(node, "", modulesOf(table), table.problems()));
            }
        }
        members.replaceAll(each -> withPeers(each, tables.get(each.node()), applied));
        List<Problem> problems = unconfiguredModules(applied.ownNode());
        context.nodes().differences(known).forEach(each -> problems.add(each.toProblem()));
        return date(StatusEvaluator.of(applied.ownNode(), members, problems, replicas.read()));
    }

    private static Member withPeers(Member member, @Nullable MemberTable table, Cluster applied) {
        List<String> nodes = applied.config().nodes();
        return member.withPeers(module -> {
            Integer position = table == null ? null : table.peers().get(module);
            return position != null && position < nodes.size() ? nodes.get(position) : "";
        });
    }

    private static List<Member.ConfiguredModule> modulesOf(MemberTable table) {
        var configured = new ArrayList<Member.ConfiguredModule>();
        for (MemberTable.Module module : table.modules()) {
            Condition condition =
                    Condition.parse(table.conditions().getOrDefault(module.name(), ""));
            configured.add(new Member.ConfiguredModule(module.name(), module.mode(), condition));
        }
        return configured;
    }

    /** The modules that are installed on this node and were never configured. */
    private List<Problem> unconfiguredModules(String self) throws IOException {
        var problems = new ArrayList<Problem>();
        for (String name : context.modules().names()) {
            if (!context.modules().isConfigured(name)) {
                problems.add(
                        ProblemCode.NOT_CONFIGURED
                                .on(self)
                                .in(name)
                                .with("file", context.home().module(name).userconfig())
                                .fixedBy("safekit config -m " + name));
            }
        }
        return problems;
    }
}
