package safekit.node.admin.replica;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ReplicaOperations;
import safekit.core.base.ModuleState;
import safekit.core.config.module.network.Arbiter;
import safekit.core.config.module.network.Heart;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.status.ReplicaVerdict;
import safekit.core.ha.site.StartGate;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.supervision.BootStarts;
import safekit.node.cluster.Cluster;
import safekit.node.setup.PairFile;

/**
 * Holds back a module's start after a boot until this node knows whether the replica was promoted
 * meanwhile. Thread-safe.
 */
final class BootWait {
    private static final System.Logger LOG = System.getLogger(BootWait.class.getName());
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Nodes nodes;
    private final Replicas replicas;
    private final BootStarts boots;
    private final Map<String, Wait> waits = new ConcurrentHashMap<>();

    /** The replicas' nodes with which this process has exchanged the records. */
    private final Set<String> heard = ConcurrentHashMap.newKeySet();

    private static final class Wait {
        final long beganNanos = System.nanoTime();
        final AtomicBoolean fromReplica = new AtomicBoolean();
        final AtomicBoolean fromArbiter = new AtomicBoolean();
        final AtomicBoolean peerRuns = new AtomicBoolean();
        volatile boolean isOver;

        Duration duration() {
            return Duration.ofNanos(System.nanoTime() - beganNanos);
        }
    }

    private interface Question {
        boolean isAnswered() throws IOException, CommandFailed;
    }

    BootWait(Nodes nodes, Replicas replicas, BootStarts boots) {
        this.nodes = nodes;
        this.replicas = replicas;
        this.boots = boots;
    }

    boolean delays(String module) throws IOException {
        ReplicaPlan plan = replicas.entries().isReadable() ? replicas.find(module) : null;
        if (plan == null || isOwnedElsewhere(module)) {
            Optional.ofNullable(waits.get(module)).ifPresent(wait -> wait.isOver = true);
            return false;
        }
        Wait wait = waits.computeIfAbsent(module, _ -> begin(plan));
        var answers =
                new StartGate.Answers(
                        wait.fromReplica.get(), wait.fromArbiter.get(), wait.peerRuns.get());
        if (replicas.gate(module)
                .endsBootWait(answers, wait.duration(), replicas.options(module).bootWait())) {
            wait.isOver = true;
        }
        return !wait.isOver;
    }

    /** The start gate refuses then. The receiver of a failback may have lost it again. */
    private boolean isOwnedElsewhere(String module) throws IOException {
        Promotion promotion = replicas.promotion(module);
        Cluster cluster = nodes.context().cluster().current();
        return promotion != null && cluster != null && !promotion.owner().equals(cluster.ownNode());
    }

    /** Each question has its thread, because a node that is off does not answer at once. */
    private Wait begin(ReplicaPlan plan) {
        var wait = new Wait();
        repeat(plan, wait, wait.fromReplica, () -> hears(plan.node()));
        repeat(plan, wait, wait.fromArbiter, () -> arbiterVouches(plan.module()));
        repeat(plan, wait, wait.peerRuns, () -> peerRuns(plan.module()));
        return wait;
    }

    private void repeat(ReplicaPlan plan, Wait wait, AtomicBoolean answer, Question question) {
        Threads.start(
                "boot wait of " + plan.module(),
                () -> {
                    while (!answer.get() && isWaiting(plan.module(), wait)) {
                        try {
                            answer.set(question.isAnswered());
                        } catch (IOException | CommandFailed e) {
                            LOG.log(
                                    System.Logger.Level.DEBUG,
                                    "cannot find out yet whether {0} may start: {1}",
                                    plan.module(),
                                    e);
                        }
                        Poll.sleep(RETRY);
                    }
                });
    }

    private boolean isWaiting(String module, Wait wait) {
        return !wait.isOver && boots.awaitsFirstStart(module);
    }

    /** Whether this node has had the replica's records at least once since its own start. */
    boolean hears(String node) throws IOException, CommandFailed {
        if (!heard.contains(node)
                && (node.equals(nodes.own()) || replicas.entries().exchangeWith(node))) {
            heard.add(node);
        }
        return heard.contains(node);
    }

    /** On the arbiter. One that has booted together with the pair knows no more than that. */
    void vouch(Call call) throws IOException, CommandFailed {
        String node = replicas.required(call.module()).node();
        if (!heard.contains(node)) {
            throw new CommandFailed(Code.UNREACHABLE, "nothing was heard from " + node);
        }
    }

    private boolean arbiterVouches(String module) throws IOException, CommandFailed {
        Heart heart = nodes.context().modules().requiredConfig(module).heart();
        Arbiter arbiter = heart == null ? null : heart.arbiter();
        if (arbiter == null) {
            return false;
        }
        if (arbiter.isBucket()) {
            return new BucketNotice(nodes, replicas, module).fetch();
        }
        String _ =
                nodes.context()
                        .client()
                        .askText(
                                arbiter.name(),
                                NodeClient.request(ReplicaOperations.VOUCH.forModule(module)),
                                TIMEOUT);
        return replicas.entries().exchangeWith(arbiter.name());
    }

    private boolean peerRuns(String module) throws IOException, CommandFailed {
        for (String node : PairFile.read(nodes.context().home().module(module)).nodes()) {
            if (!node.equals(nodes.own())
                    && nodes.member(node, TIMEOUT)
                            .condition(module)
                            .filter(each -> !each.is(ModuleState.STOP))
                            .isPresent()) {
                return replicas.entries().exchangeWith(node);
            }
        }
        return false;
    }

    Optional<Problem> problem(String module) throws IOException {
        Wait wait = waits.get(module);
        ReplicaPlan plan = replicas.find(module);
        return wait == null || plan == null || !isWaiting(module, wait)
                ? Optional.empty()
                : Optional.of(ReplicaVerdict.bootWait(plan, replicas.options(module).bootWait()));
    }
}
