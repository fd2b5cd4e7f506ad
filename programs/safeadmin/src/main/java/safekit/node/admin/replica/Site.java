package safekit.node.admin.replica;

import safekit.core.ha.site.Move;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.node.admin.files.FilesFeature;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.restore.Restore;

/** What the commands on a replica work with. */
record Site(
        Nodes nodes, Replicas replicas, SiteKeeper keeper, Restore restores, FilesFeature files) {
    MoveRun run(Move move, ReplicaPlan plan, RecoveryPoint chosen, Call call) {
        return new MoveRun(
                move,
                new SiteSteps(nodes, replicas, keeper, new SiteSetup(this, plan, chosen), call),
                call);
    }
}
