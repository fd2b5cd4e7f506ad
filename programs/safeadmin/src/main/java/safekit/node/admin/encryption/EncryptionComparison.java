package safekit.node.admin.encryption;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.monitoring.HealthFacts;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.health.EncryptionChecks;
import safekit.core.diagnostics.health.Fact;
import safekit.core.diagnostics.health.NodeFacts;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.link.NodeClient;

/** Collects the facts for {@link EncryptionChecks} from the nodes. */
public record EncryptionComparison(DaemonContext context, EncryptionChecks checks) {
    /** The health check has six seconds for all facts of a node. */
    static final Duration QUICK = Duration.ofSeconds(2);

    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    public EncryptionComparison(DaemonContext context, String module, ModuleConfig config) {
        this(
                context,
                new EncryptionChecks(
                        module,
                        config.directories().stream().map(ReplicatedDirectory::directory).toList(),
                        config.directories().isEmpty()
                                ? List.of()
                                : config.replication().unencryptedNodes()));
    }

    /** The facts about these paths of this node. */
    static List<Fact> disks(List<String> paths) throws IOException {
        DiskEncryption encryption = DiskEncryption.read();
        var facts = new ArrayList<Fact>();
        for (String each : paths) {
            facts.add(new Fact.Disk(each, encryption.covers(Path.of(each))));
        }
        return facts;
    }

    /** This node with its replicated directories only. */
    private NodeFacts own() throws IOException, CommandFailed {
        return new NodeFacts(context.cluster().required().ownNode(), disks(checks.directories()));
    }

    boolean isEncryptedHere() throws IOException, CommandFailed {
        return own().all(Fact.Disk.class).stream().anyMatch(Fact.Disk::encrypted);
    }

    /** The facts about these paths, and then about SAFEVAR. Protocol level 1 gives none. */
    private NodeFacts ask(String node, List<String> paths, Duration timeout)
            throws IOException, CommandFailed {
        var query =
                MonitoringOperations.HEALTHCHECK_DISKS
                        .arguments()
                        .with(MonitoringOperations.PATHS, paths);
        NodeClient client = context.client();
        String facts =
                client.supports(node, query.operation()) ? client.run(node, query, timeout) : "";
        return new NodeFacts(node, HealthFacts.parse(facts));
    }

    public List<Problem> compare(List<String> nodes) throws IOException, CommandFailed {
        return compare(nodes, TIMEOUT);
    }

    List<Problem> compare(List<String> nodes, Duration timeout) throws IOException, CommandFailed {
        var facts = new ArrayList<NodeFacts>();
        for (String node : nodes) {
            facts.add(ask(node, checks.directories(), timeout));
        }
        return checks.compare(facts);
    }

    /** The problem of this node, if it would store in the clear what it gets from that one. */
    public List<Problem> receivingFrom(String source) throws IOException, CommandFailed {
        String own = context.cluster().required().ownNode();
        return compare(List.of(source, own)).stream()
                .filter(each -> each.node().equals(own))
                .toList();
    }

    /**
     * The problem of a store that is less protected than this node's data. It need not exist yet.
     */
    public List<Problem> sendingTo(ReplicaPlan plan) throws IOException, CommandFailed {
        if (!isEncryptedHere()) {
            return List.of();
        }
        List<String> store =
                plan.directory().isEmpty()
                        ? ask(plan.node(), List.of(), TIMEOUT).all(Fact.Disk.class).stream()
                                .map(safevar -> safevar.path() + "-replicas")
                                .toList()
                        : List.of(Path.of(plan.directory(), plan.module()).toString());
        List<Fact> facts =
                ask(plan.node(), store, TIMEOUT).facts().stream().limit(store.size()).toList();
        return checks.compare(List.of(own(), new NodeFacts(plan.node(), facts)));
    }

    /** Fails with the first of these problems. */
    public static void refuse(List<Problem> problems) throws CommandFailed {
        if (!problems.isEmpty()) {
            Problem first = problems.getFirst();
            throw new CommandFailed(
                            Code.CONFLICT,
                            first.node() + " would store unencrypted copies of encrypted data")
                    .because(first.cause())
                    .advise(
                            "\nTo accept that instead, first run %s",
                            first.remedies().getFirst().command());
        }
    }
}
