package safekit.node.admin.encryption;

import static java.lang.System.Logger.Level.DEBUG;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.monitoring.HealthFacts;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.health.EncryptionChecks;
import safekit.core.diagnostics.health.Fact;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.status.Condition;
import safekit.linux.concurrent.Deadline;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.table.ModuleConditions;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;

/** Refuses a first resync to a weaker volume, and reports the mirrors that already have one. */
public final class EncryptionFeature implements Feature {
    private static final System.Logger LOG = System.getLogger(EncryptionFeature.class.getName());
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private final DaemonContext context;
    private final ProblemBoard board;
    private final ModuleConditions conditions;
    private final Map<String, Outcome> outcomes = new ConcurrentHashMap<>();

    private record Outcome(EncryptionChecks checks, List<Problem> problems, Deadline expiry) {}

    public EncryptionFeature(
            DaemonContext context, ProblemBoard board, ModuleConditions conditions) {
        this.conditions = conditions;
        this.context = context;
        this.board = board;
    }

    @Override
    public void register(Handlers handlers) {
        handlers.add(
                MonitoringOperations.HEALTHCHECK_DISKS,
                call -> {
                    var paths = new ArrayList<>(call.get(MonitoringOperations.PATHS));
                    paths.add(context.home().var().toRealPath().toString());
                    return HealthFacts.of(EncryptionComparison.disks(paths));
                });
        for (var each :
                List.of(
                        ControlOperations.START,
                        ControlOperations.SECOND,
                        ControlOperations.SECONDFORCE)) {
            handlers.guard(each, this::guardFirstResync);
        }
    }

    @Override
    public void start() {
        board.addSource("the encryption of the volumes", this::problems);
    }

    private void guardFirstResync(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        ModuleConfig config = context.modules().readable(module.name());
        if (config == null || config.directories().isEmpty() || !isNew(module.name())) {
            return;
        }
        // A start does not wait for a peer that is down. Status reports the difference later.
        String peer =
                context.members().hasLivePeers()
                        ? context.nodes().peerOf(module).orElse(null)
                        : null;
        // Neither can a peer be asked in a cluster without a key.
        if (peer == null || !isMember(peer) || context.cluster().required().key().bytes() == null) {
            return;
        }
        List<Problem> weaker;
        try {
            weaker = new EncryptionComparison(context, module.name(), config).receivingFrom(peer);
        } catch (CommandFailed e) {
            throw new CommandFailed(
                            Code.UNREACHABLE,
                            "the first resync must wait until %s says whether its data is encrypted"
                                    .formatted(peer))
                    .because(e.sentence())
                    .advise("\nCheck the nodes with %s", "safekit healthcheck");
        }
        EncryptionComparison.refuse(weaker);
    }

    private boolean isMember(String node) {
        return context.members().others().stream()
                .anyMatch(each -> each.confinfo().node().equals(node));
    }

    private boolean isNew(String module) {
        Condition condition =
                conditions.current(context.settings().publisher().conditions()).get(module);
        return condition != null && condition.copy() == Condition.Copy.NEW;
    }

    /** For the health check, which compares again. */
    public List<Fact> risks(ModuleHome module, ModuleConfig config) throws IOException {
        return compare(module.name(), config, true).stream().<Fact>map(Fact.Risk::new).toList();
    }

    private List<Problem> problems() throws IOException {
        List<String> modules =
                context.cluster().current() == null ? List.of() : context.modules().configured();
        outcomes.keySet().retainAll(modules);
        var problems = new ArrayList<Problem>();
        for (String module : modules) {
            ModuleConfig config = context.modules().readable(module);
            if (config != null) {
                problems.addAll(compare(module, config, false));
            }
        }
        return problems;
    }

    /** Only a node with encrypted data asks its peer. Without an answer, the last result stays. */
    private List<Problem> compare(String module, ModuleConfig config, boolean isForced)
            throws IOException {
        var comparison = new EncryptionComparison(context, module, config);
        Outcome last = outcomes.get(module);
        boolean isSame = last != null && last.checks().equals(comparison.checks());
        List<Problem> problems = last != null && isSame ? last.problems() : List.of();
        if (last != null && isSame && !isForced && !last.expiry().hasPassed()) {
            return problems;
        }
        try {
            problems =
                    comparison.isEncryptedHere()
                            ? comparison.compare(
                                    context.nodes().of(context.home().module(module)),
                                    EncryptionComparison.QUICK)
                            : List.of();
        } catch (IOException | CommandFailed e) {
            LOG.log(DEBUG, "cannot compare the volumes of {0}: {1}", module, e);
        }
        outcomes.put(module, new Outcome(comparison.checks(), problems, Deadline.after(INTERVAL)));
        return problems;
    }
}
