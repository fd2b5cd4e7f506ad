package safekit.node.admin.replica;

import java.io.IOException;
import java.util.function.Consumer;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.catalog.BackupOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.config.ArchivePiece;
import safekit.api.replica.ReplicaStore;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.replica.store.PointStore;
import safekit.node.admin.replica.store.StoreVolume;
import safekit.node.admin.restore.Restore;

/** {@code replica restore}. */
record PointTransfer(Nodes nodes, Replicas replicas, Restore restores) {
    void restore(Call call) throws IOException, CommandFailed {
        ReplicaPlan plan = replicas.required(call.module());
        if (!call.has(BackupOperations.TARGET)) {
            CommandFailed.require(!call.has(BackupOperations.ONLY), "--only needs --to");
            replicas.requireNotPromoted(plan.module());
            CommandFailed.require(
                    !plan.node().equals(nodes.own()),
                    "run this on the primary of %s, or restore into a directory with --to"
                            .formatted(plan.module()));
        }
        ReplicaStore store =
                nodes.ask(
                        plan.node(),
                        ReplicaOperations.POINTS.forModule(plan.module()),
                        Nodes.QUERY_TIMEOUT);
        String time = PointChoice.time(store.points(), call);
        restores.restore(
                new PointArchive.Source(
                        new PointArchive(nodes),
                        ReplicaOperations.EXPORT,
                        plan.node(),
                        time,
                        time,
                        call),
                call);
        if (!call.has(BackupOperations.TARGET) && !call.has(Common.DRY_RUN)) {
            replicas.mark(plan.module(), "restore");
        }
    }

    void export(Call call, Consumer<ArchivePiece> pieces) throws IOException, CommandFailed {
        PointStore store = StoreVolume.of(replicas.required(call.module())).open();
        new PointArchive(nodes).export(store, PointChoice.in(store, call), call, pieces);
    }
}
