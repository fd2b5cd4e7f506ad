package safekit.node.admin.drill;

import static safekit.api.CommandFailed.require;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.Role;
import safekit.api.catalog.Catalog;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.DrillOperations;
import safekit.api.drill.DrillReply;
import safekit.api.drill.DrillReport;
import safekit.api.job.JobSummary;
import safekit.api.monitoring.ClusterStatus;
import safekit.api.monitoring.PassedDrill;
import safekit.api.monitoring.StandbyStart;
import safekit.core.diagnostics.problem.Language;
import safekit.core.ha.drill.DrillPlan;
import safekit.core.ha.drill.DrillRecord;
import safekit.core.ha.drill.DrillRefusals;
import safekit.node.admin.health.HealthFeature;
import safekit.node.admin.monitoring.StatusHandlers;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.admin.platform.supervision.BootStarts;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;

/** {@code safekit drill} and {@code safekit drill report} (docs/manual/drill.md). */
public final class DrillFeature implements Feature {
    private static final System.Logger LOG = System.getLogger(DrillFeature.class.getName());
    private static final int MAX_PORT = 65_535;
    private static final int MAX_TIMEOUT_SECONDS = 3600;

    /**
     * With these, an administrator takes the module away from a drill. A plain start only helps it.
     */
    private static final List<String> OVERRULING =
            List.of(
                    "stop",
                    "forcestop",
                    "module stop",
                    "shutdown",
                    "stopstart",
                    "restart",
                    "swap",
                    "prim",
                    "primforce",
                    "secondforce",
                    "config",
                    "-E",
                    "deconfig",
                    "failover",
                    "maintenance on",
                    "maintenance begin",
                    "node drain",
                    "rfs open");

    private final DaemonContext context;
    private final ProblemBoard board;
    private final DrillStore store;
    private final DrillAgent agent;
    private final IsolatedDrills isolated;
    private volatile boolean started;

    public DrillFeature(
            DaemonContext context,
            ProblemBoard board,
            BootStarts boots,
            Records records,
            StatusHandlers status,
            HealthFeature health) {
        this.context = context;
        this.board = board;
        store = new DrillStore(context.home());
        agent = new DrillAgent(context, board, boots, records, store);
        isolated = new IsolatedDrills(context, board, store);
        status.addDetail((shown, _, modules) -> addLastPasses(shown, modules));
        health.addRisks(DrillStore::risks);
    }

    @Override
    public void register(Handlers handlers) {
        isolated.register(handlers);
        handlers.add(DrillOperations.DRILL, this::drill);
        handlers.add(DrillOperations.REPORT, this::report);
        handlers.add(DrillOperations.NODE, this::answer);
        handlers.guard(ControlOperations.START, this::requireControl);
        for (String name : OVERRULING) {
            handlers.guard(Objects.requireNonNull(Catalog.find(name), name), this::overrule);
        }
    }

    @Override
    public void recover() throws IOException {
        context.modules().configured().forEach(store::load);
    }

    @Override
    public void start() {
        started = true;
        isolated.start();
        board.addSource("the failover drills", new DrillKeeper(context, store, agent));
    }

    private static ClusterStatus addLastPasses(ClusterStatus status, List<ModuleHome> modules)
            throws IOException {
        var passed = new ArrayList<PassedDrill>();
        var starts = new ArrayList<StandbyStart>();
        for (ModuleHome module : modules) {
            Optional.ofNullable(DrillStore.lastPass(module)).ifPresent(passed::add);
            IsolatedDrillStore.lastPass(module).ifPresent(starts::add);
        }
        return status.withDrills(passed, starts);
    }

    private DrillReply answer(Call call) throws IOException, CommandFailed {
        if (!started) {
            throw new CommandFailed(Code.BUSY, "safeadmin is starting");
        }
        return agent.answer(call);
    }

    private DrillReport drill(Call call) throws IOException, CommandFailed {
        String module = context.configured(call).name();
        checkArguments(call);
        Language language = call.language();
        if (call.has(DrillOperations.ISOLATED)) {
            return isolated.drill(call, language);
        }
        JobSummary job = call.job();
        var nodes =
                new DrillNodes(
                        context.client(),
                        module,
                        job == null ? System.currentTimeMillis() : job.id());
        var planner = new DrillPlanner(context, call, nodes, language);
        DrillPlan plan = planner.plan();
        if (call.has(Common.DRY_RUN)) {
            return DrillReport.of(plan, language);
        }
        if (!agent.coordinated().add(module)) {
            throw DrillPlanner.refusal(DrillRefusals.busy(module), language);
        }
        try {
            new DrillRun(plan, planner).run();
            return report(call);
        } catch (DrillStopped notBegun) {
            throw DrillPlanner.refusal(notBegun.problem(), language);
        } finally {
            agent.coordinated().remove(module);
        }
    }

    private static void checkArguments(Call call) throws CommandFailed {
        if (call.has(DrillOperations.PROBE)) {
            if (!call.caller().role().includes(Role.ADMIN)) {
                throw new CommandFailed(Code.FORBIDDEN, "a probe command needs the role Admin")
                        .because("it runs as root on both nodes");
            }
            require(!call.get(DrillOperations.PROBE).isBlank(), "the probe command is empty");
            require(!call.has(DrillOperations.PORT), "give either --port or --probe, not both");
        }
        Integer port = call.find(DrillOperations.PORT);
        require(
                port == null || (port >= 1 && port <= MAX_PORT),
                "the port must be from 1 to " + MAX_PORT);
        int seconds = call.get(DrillOperations.TIMEOUT);
        require(
                seconds >= 1 && seconds <= MAX_TIMEOUT_SECONDS,
                "the timeout must be from 1 to " + MAX_TIMEOUT_SECONDS + " seconds");
        if (call.has(DrillOperations.ISOLATED)) {
            require(
                    port == null && !call.has(DrillOperations.LOSS),
                    "--isolated cannot be combined with --port or --lose-primary");
            return;
        }
        require(
                call.has(DrillOperations.YES) || call.has(Common.DRY_RUN),
                "a drill interrupts the application: read its plan with --dry-run, then agree with --yes");
    }

    private DrillReport report(Call call) throws IOException, CommandFailed {
        String module = context.installed(call).name();
        if (call.has(DrillOperations.ISOLATED)) {
            return isolated.report(call, call.language());
        }
        DrillRecord stored = store.find(module);
        if (stored == null) {
            throw new CommandFailed(
                            Code.NOT_FOUND,
                            "the module %s has had no drill on this node".formatted(module))
                    .advise("run one with %s", "safekit drill -m " + module);
        }
        return DrillReport.of(stored, call.language());
    }

    /**
     * Refuses a drill's own command if an administrator has acted since the drill decided on it.
     */
    private void requireControl(Call call) throws CommandFailed {
        if (call.author().equals(DrillNodes.AUTHOR)) {
            DrillRecord stored = store.unfinished().get(call.arguments().moduleName());
            if (stored == null || stored.phase() != DrillRecord.Phase.OPEN) {
                throw DrillAgent.ended(call.arguments().moduleName());
            }
        }
    }

    private void overrule(Call call) throws CommandFailed {
        requireControl(call);
        if (call.isAutomatic() || call.author().equals(DrillNodes.AUTHOR)) {
            return;
        }
        String named = call.arguments().moduleName();
        String command = "%s (%s)".formatted(call.operation().name(), call.author());
        for (DrillRecord stored : store.unfinished().values()) {
            String module = stored.drill().setup().module();
            if (named.isEmpty() || List.of(named.split(",", -1)).contains(module)) {
                try {
                    var _ = store.update(stored, each -> each.overruled(command));
                } catch (IOException e) {
                    // The record in memory has changed, and a full disk must not block a stop.
                    LOG.log(
                            System.Logger.Level.ERROR,
                            "the end of the drill of {0} cannot be stored: {1}",
                            module,
                            e);
                }
            }
        }
    }
}
