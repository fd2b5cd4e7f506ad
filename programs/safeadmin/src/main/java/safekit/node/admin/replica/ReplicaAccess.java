package safekit.node.admin.replica;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.Caller;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.core.diagnostics.notification.SharedTargets;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.platform.store.RestrictedShare;
import safekit.node.admin.platform.supervision.ExclusiveWork;
import safekit.node.cluster.Cluster;

/**
 * What a restricted replica may do to its pair. It can always take the application over. It may
 * write to the pair only while a failback runs that was started on a node with full access.
 */
record ReplicaAccess(Nodes nodes, Replicas replicas) implements RestrictedShare {
    private static final Set<String> OF_THE_PAIR =
            Set.of("plan", Replicas.MOUNT, Replicas.CONSENT, Replicas.NOTICE);

    void register(Handlers handlers) {
        replicas.entries().shareWithRestricted(SharedTargets.REPLICA, this);
        handlers.admitRestricted(ReplicaOperations.PLANNED_MOVE, this::isReplica);
        for (var step :
                List.of(
                        ControlOperations.STOP,
                        ControlOperations.PRIMFORCE,
                        ControlOperations.SERVING,
                        ReplicaOperations.RECEIVE,
                        ReplicaOperations.RECEIVED)) {
            handlers.admitRestricted(
                    step,
                    (node, request) ->
                            isReplica(node, request)
                                    && replicas.consent(request.moduleName()) != null);
        }
        handlers.guard(ReplicaOperations.FAILBACK, this::requireStartedOnPair);
        handlers.guard(ReplicaOperations.FAILBACK_ALL, this::requireStartedOnPair);
        handlers.guard(
                ReplicaOperations.REMOVE, _ -> cluster().requireFullAccess("remove a replica"));
        handlers.guard(ReplicaOperations.DEPLOY, this::requireTrustedReplica);
    }

    private Cluster cluster() throws CommandFailed {
        return nodes.context().cluster().required();
    }

    private boolean isReplica(String node, Arguments<?> request) throws IOException {
        ReplicaPlan plan = replicas.find(request.moduleName());
        return plan != null && plan.node().equals(node);
    }

    private void requireStartedOnPair(Call call) throws CommandFailed {
        if (call.caller().origin() != Caller.Origin.NODE) {
            cluster().requireFullAccess("overwrite the data of the pair by itself");
        }
    }

    private void requireTrustedReplica(Call call) throws IOException, CommandFailed {
        String node = replicas.required(call.module()).node();
        if (!cluster().trustedNodes().contains(node)) {
            throw new CommandFailed(
                            Code.FORBIDDEN,
                            node + " is a restricted node, which cannot install a module on others")
                    .advise(
                            "on a node with full access, first run %s",
                            "safekit cluster trust " + node);
        }
    }

    /** Lets the replica fail these modules back for as long as the work takes. */
    void consenting(List<ReplicaPlan> plans, Call call, ExclusiveWork work)
            throws IOException, CommandFailed {
        if (call.has(Common.DRY_RUN)
                || cluster().trustedNodes().contains(plans.getFirst().node())) {
            work.run();
            return;
        }
        try {
            for (ReplicaPlan plan : plans) {
                replicas.setConsent(plan.module(), nodes.own());
            }
            for (String node : cluster().trustedNodes()) {
                if (!node.equals(nodes.own()) && nodes.isOnline(node)) {
                    // A node that has missed it refuses its step, and says why.
                    boolean _ = replicas.entries().exchangeWith(node);
                }
            }
            work.run();
        } finally {
            for (ReplicaPlan plan : plans) {
                replicas.setConsent(plan.module(), null);
            }
        }
    }

    /** Withdraws what a safeadmin of this node has left when it was killed. */
    void withdrawConsents(String own) throws IOException {
        for (var each : replicas.all()) {
            if (own.equals(replicas.consent(each.plan().module()))) {
                replicas.setConsent(each.plan().module(), null);
            }
        }
    }

    /** The macros can be passwords, so only the module's own replica gets their values. */
    @Override
    public @Nullable String shownTo(String node, String key, String value) throws IOException {
        String[] parts = key.split("/", -1);
        return switch (parts[parts.length - 1]) {
            case "plan" -> {
                var plan = Json.read(ReplicaPlan.class, value);
                yield plan.node().equals(node) ? value : Json.write(plan.masked());
            }
            case "promotion" -> {
                Promotion promotion = Replicas.parse(Promotion.class, value);
                yield promotion == null || promotion.plan().node().equals(node)
                        ? value
                        : Json.write(promotion.masked());
            }
            case Replicas.NOTICE -> {
                ReplicaPlan plan = replicas.configured(parts[1]);
                yield plan != null && plan.node().equals(node) ? value : null;
            }
            default -> value;
        };
    }

    /** An arbiter passes on the records of a move, but cannot name another node as the replica. */
    @Override
    public boolean accepts(String node, String own, String key, @Nullable String value)
            throws IOException {
        String[] parts = key.split("/", -1);
        if (parts.length != 3
                || OF_THE_PAIR.contains(parts[2])
                || !replicas.wasConfigured(parts[1])) {
            return false;
        }
        ReplicaPlan plan = replicas.configured(parts[1]);
        // The pair may have removed the replica before it learned of the promotion.
        String replica = plan == null ? node : plan.node();
        if (replica.equals(own)) {
            return false;
        }
        return switch (parts[2]) {
            case "promotion" -> {
                Promotion promotion = Replicas.parse(Promotion.class, value);
                yield promotion == null
                        || (promotion.plan().module().equals(parts[1])
                                && promotion.plan().node().equals(replica));
            }
            case "sole" -> true;
            default -> plan != null && replica.equals(node);
        };
    }
}
