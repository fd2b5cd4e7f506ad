package safekit.node.admin.replica;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.LockOperations;
import safekit.core.ha.protection.LockRequest;
import safekit.core.ha.site.StartGate;
import safekit.core.ha.site.StartGate.Obstacle;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.replica.store.Receipt;
import safekit.node.home.ModuleHome;

/**
 * Applies the {@link StartGate} to this node's modules, through a file that each start reads.
 * Thread-safe.
 */
final class PairGate {
    private final Nodes nodes;
    private final Replicas replicas;
    private final Map<String, Object> monitors = new ConcurrentHashMap<>();

    PairGate(Nodes nodes, Replicas replicas) {
        this.nodes = nodes;
        this.replicas = replicas;
    }

    Optional<Obstacle> update(String name) throws IOException, CommandFailed {
        synchronized (monitors.computeIfAbsent(name, _ -> new Object())) {
            ModuleHome module = nodes.context().home().module(name);
            ReplicaPlan plan = replicas.find(name);
            if (plan != null) {
                new Marker(module.replicaNode()).set(plan.node());
            }
            StartGate gate = replicas.gate(name);
            Promotion promotion = gate.promotion();
            if (promotion == null) {
                Receipt.end(module);
            }
            // An earlier release has left no receipt.
            Receipt receipt =
                    promotion != null && promotion.returned() && !nodes.context().runs(name)
                            ? Receipt.read(module)
                            : null;
            Path misplaced = receipt == null ? null : receipt.misplaced(module).orElse(null);
            Optional<Obstacle> obstacle =
                    promotion == null && gate.soleCopy() == null
                            ? Optional.empty()
                            : gate.ofPairNode(
                                    nodes.own(),
                                    () ->
                                            new StartGate.Receipt(
                                                    misplaced == null,
                                                    receipt == null || receipt.forced()));
            new Marker(module.moved())
                    .set(obstacle.map(each -> explain(each, name, gate, misplaced)).orElse(null));
            return obstacle;
        }
    }

    private static String explain(
            Obstacle obstacle, String module, StartGate gate, @Nullable Path misplaced) {
        return switch (obstacle) {
            case NOT_OWNER ->
                    "its replica on %s was promoted, so the data here is out of date. Bring the application back with safekit replica failback -m %s"
                            .formatted(
                                    Objects.requireNonNull(gate.promotion()).plan().node(), module);
            case OTHER_VOLUME ->
                    "%s. Undo that, or take the application back with safekit replica promote -m %s, and repeat the failback"
                            .formatted(Receipt.explain(Objects.requireNonNull(misplaced)), module);
            case UNSTARTED ->
                    "it has received a failback. Complete that with safekit replica failback -m "
                            + module;
            case OUTDATED ->
                    "its data is from before the failback to %s. It resyncs by itself in a moment"
                            .formatted(gate.soleCopy());
        };
    }

    /** Precedes {@code primforce}. */
    void force(Call call) throws IOException, CommandFailed {
        ModuleHome module = nodes.context().configured(call);
        if (Receipt.read(module) != null
                && update(module.name()).equals(Optional.of(Obstacle.UNSTARTED))) {
            Receipt.force(module);
            var _ = update(module.name());
        }
    }

    /** On an arbiter, before it answers. Unreadable records must not take it away from a pair. */
    void guardLock(Call call) throws IOException, CommandFailed {
        String[] pair = call.get(LockOperations.PAIR).split(" ", -1);
        int position = Integer.parseInt(call.get(LockOperations.POSITION));
        if (call.get(LockOperations.TYPE).equals(LockRequest.Type.ASK.name())
                && position < pair.length
                && replicas.entries().isReadable()
                && !replicas.gate(call.module()).admitsLockOf(pair[position])) {
            throw new CommandFailed(
                    Code.CONFLICT,
                    "the promoted replica of %s has the lock".formatted(call.module()));
        }
    }
}
