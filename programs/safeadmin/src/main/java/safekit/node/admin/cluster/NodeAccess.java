package safekit.node.admin.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.ClusterOperations;
import safekit.core.config.cluster.ClusterText;
import safekit.core.config.cluster.Node.Access;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.network.Arbiter;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.health.Fact;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.linux.concurrent.Poll;
import safekit.linux.file.DurableFile;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Repair;
import safekit.node.admin.platform.link.NodeNames;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.home.ModuleHome;
import safekit.node.local.CollectedReports;

/** Restricts arbiters and replicas, and gives them full access again (docs/manual/security.md). */
record NodeAccess(
        DaemonContext context, ClusterDelivery.Progress progress, LocalClusterChange local) {
    private static final Duration TO_HEAR = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(50);

    void register(Handlers handlers) {
        handlers.addAction(ClusterOperations.RESTRICT, this::restrict);
        handlers.addAction(ClusterOperations.RESTRICT_UNUSED, this::restrictIfUnused);
        handlers.addAction(ClusterOperations.TRUST, this::trust);
    }

    private String node(Call call) throws CommandFailed {
        List<String> named =
                NodeNames.parse(
                        call.get(ClusterOperations.NODE), context.cluster().required().config());
        CommandFailed.require(named.size() == 1, call.operation().name() + " needs one node");
        return named.getFirst();
    }

    private void restrict(Call call) throws IOException, CommandFailed {
        restrict(node(call), call.text(ClusterOperations.LOCK), call);
    }

    private void restrict(String node, String lock, Call call) throws IOException, CommandFailed {
        Cluster now = context.cluster().required();
        if (now.config().restricted().contains(node)) {
            call.step(node + " is already restricted");
            return;
        }
        CommandFailed.require(
                !node.equals(now.ownNode()),
                node + " must not learn the new cluster key: run the command on another node");
        List<String> modules = modulesThatNeedKey(node).orElse(List.of());
        if (!modules.isEmpty()) {
            throw new CommandFailed(
                    Code.CONFLICT,
                    "%s needs the cluster key for its modules: %s"
                            .formatted(node, String.join(", ", modules)));
        }
        distribute(node, Access.RESTRICTED, lock, call);
        call.step(
                node
                        + " is now restricted: it has only the keys that it needs, and cannot run commands on the other nodes");
    }

    private void restrictIfUnused(Call call) throws IOException, CommandFailed {
        String node = node(call);
        // A node that has only just joined may not have sent its modules yet.
        Poll.until(TO_HEAR, POLL, () -> context.members().isSettled());
        if (hasNeedlessAccess(node)) {
            try {
                restrict(node, "", call);
            } catch (CommandFailed failed) {
                call.warnWithLabel(
                        "%1$s can still run commands as root on all nodes. Run safekit cluster restrict %1$s when this is fixed: %2$s"
                                .formatted(node, failed.sentence()));
            }
        }
    }

    /** False also if the administrator has chosen the node's access. */
    private boolean hasNeedlessAccess(String node) throws CommandFailed {
        Cluster now = context.cluster().required();
        return now.key().bytes() != null
                && now.trustedNodes().contains(node)
                && !now.config().nodesWith(Access.FULL).contains(node)
                && modulesThatNeedKey(node).filter(List::isEmpty).isPresent();
    }

    /** Empty while the node is unreachable. */
    private Optional<List<String>> modulesThatNeedKey(String node) {
        return context.members().others().stream()
                .filter(table -> table.confinfo().node().equals(node))
                .findFirst()
                .map(table ->
                        table.modules().stream()
                                .filter(each ->
                                        each.mode() != Mode.LIGHT
                                                && !each.name().endsWith(ReplicaPlan.SITE_SUFFIX))
                                .map(each -> each.name())
                                .toList());
    }

    /** The module's arbiter and replica, if they have full access without needing it. */
    private List<String> unrestricted(ModuleHome module, ModuleConfig config)
            throws IOException, CommandFailed {
        var helpers = new ArrayList<>(context.nodes().without(module.name()));
        Heart heart = config.heart();
        Arbiter arbiter = heart == null ? null : heart.arbiter();
        if (arbiter != null && !helpers.contains(arbiter.name())) {
            helpers.add(arbiter.name());
        }
        var found = new ArrayList<String>();
        for (String node : helpers) {
            if (hasNeedlessAccess(node)) {
                found.add(node);
            }
        }
        return found;
    }

    /** An earlier release has given full access to all nodes. */
    List<Repair> repairs() throws IOException, CommandFailed {
        var nodes = new TreeSet<String>();
        for (String name :
                context.cluster().current() == null
                        ? List.<String>of()
                        : context.modules().configured()) {
            ModuleConfig config = context.modules().readable(name);
            if (config != null) {
                nodes.addAll(unrestricted(context.home().module(name), config));
            }
        }
        return nodes.stream()
                .map(node ->
                        new Repair(
                                node
                                        + ": it is restricted, so that it can no longer run commands on the pair",
                                call -> restrict(node, "", call)))
                .toList();
    }

    List<Fact> risks(ModuleHome module, ModuleConfig config) throws IOException {
        try {
            return unrestricted(module, config).stream()
                    .<Fact>map(node ->
                            new Fact.Risk(
                                    ProblemCode.NODE_NOT_RESTRICTED
                                            .problem()
                                            .about(node)
                                            .fixedBy("safekit cluster restrict " + node)))
                    .toList();
        } catch (CommandFailed withoutCluster) {
            throw new IOException(withoutCluster.sentence(), withoutCluster);
        }
    }

    private void trust(Call call) throws IOException, CommandFailed {
        String node = node(call);
        Cluster now = context.cluster().required();
        if (now.key().isRestricted()
                && node.equals(now.ownNode())
                && call.has(ClusterOperations.ALONE)) {
            continueAlone(now, call);
        } else if (now.config().nodesWith(Access.FULL).contains(node)
                && now.trustedNodes().contains(node)) {
            call.step(node + " already has full access");
        } else {
            distribute(node, Access.FULL, call.text(ClusterOperations.LOCK), call);
            call.step(node + " has full access: it can run commands as root on all nodes");
        }
    }

    /** The node gets no access attribute, so the health check asks to restrict it again. */
    private void continueAlone(Cluster now, Call call) throws IOException, CommandFailed {
        for (String other : now.trustedNodes()) {
            if (!context.members().isDown(other)) {
                throw new CommandFailed(Code.CONFLICT, other + " is not lost")
                        .advise("run %s there", "safekit cluster trust " + now.ownNode());
            }
        }
        ClusterCommands.Content content =
                context.cluster().packAnew(edited(now.ownNode(), null, call));
        Path zip = Files.createTempFile(context.home().cluster(), "alone", ".zip");
        try {
            DurableFile.writePrivately(zip, content.zip().toArray());
            local.apply(
                    zip,
                    new LocalClusterChange.Options(
                            call.text(ClusterOperations.LOCK), false, "safekit shutdown"),
                    call);
        } finally {
            Files.delete(zip);
        }
        call.step(
                "%s has a new cluster key, which the lost nodes lack: never let them boot again. Add their replacements with safekit cluster invite"
                        .formatted(now.ownNode()));
    }

    private String edited(String node, @Nullable Access access, Call call)
            throws IOException, CommandFailed {
        ClusterCommands.Edited edited = context.cluster().edited(call);
        return ClusterText.withAccess(edited.xml(), edited.config(), node, access);
    }

    private void distribute(String node, Access access, String lock, Call call)
            throws IOException, CommandFailed {
        Cluster now = context.cluster().required();
        for (var table : context.members().others()) {
            String other = table.confinfo().node();
            if (!context.client().supports(other, ClusterOperations.RESTRICT)) {
                throw NodeSession.previousRelease(other, "restricted nodes");
            }
        }
        var reports = new CollectedReports();
        Call quiet =
                call.nested(
                                ClusterOperations.EXPORT
                                        .arguments()
                                        .with(
                                                Common.COMMAND_LINE,
                                                "cluster %s %s"
                                                        .formatted(
                                                                access == Access.FULL
                                                                        ? "trust"
                                                                        : "restrict",
                                                                node)))
                        .reportingTo(reports);
        if (!context.cluster().pack(quiet).inEffect()) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "cluster.xml or the cluster key has changes that are not applied")
                    .advise("undo them, or apply them with %s", "safekit -H \"*\" -G");
        }
        ClusterCommands.Content content =
                context.cluster().pack(edited(node, access, quiet), quiet);
        var sessions =
                new NextSessions(
                        context.client(),
                        now,
                        content,
                        call.caller().user(),
                        context.members()::isDown);
        try {
            new ClusterDelivery(quiet, ClusterDelivery.options(lock, false), progress)
                    .run(now.config().nodes(), sessions, content);
        } catch (CommandFailed failed) {
            reports.lines().forEach(call::warn);
            throw failed;
        }
        // The nodes find each other anew, and the caller's next step may need their tables.
        Poll.until(TO_HEAR, POLL, () -> context.members().unreachable().isEmpty());
    }
}
