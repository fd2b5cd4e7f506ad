package safekit.node.admin.control;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.catalog.ControlOperations;
import safekit.api.web.DataLoss;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.Condition.Copy;
import safekit.core.diagnostics.status.Member;
import safekit.core.ha.farm.MemberTable;
import safekit.core.web.PrimRisk;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handler;
import safekit.node.admin.platform.table.LocalModules;

/**
 * Refuses the {@code prim} of a network client if it could lose data and the client has not
 * accepted that.
 */
public record PrimAcceptance(DaemonContext context, LocalModules local) implements Handler.Action {
    @Override
    public void run(Call call) throws IOException, CommandFailed {
        if (!call.has(Common.REFUSE_DATA_LOSS)
                || !call.operation().equals(ControlOperations.PRIM)) {
            return;
        }
        String module = call.arguments().moduleName();
        Condition own = mirror(module);
        // The handler refuses these cases, and has the better explanation.
        if (own == null || own.state().isReady()) {
            return;
        }
        String peer = context.settings().peer(module);
        Copy theirs = dataOf(peer, module);
        if (PrimRisk.canLoseData(own.copy(), theirs)) {
            throw DataLoss.notAccepted(call.operation(), "the changes that only " + peer + " has")
                    .because(
                            theirs == null
                                    ? peer + " is unreachable and may have newer data"
                                    : peer + " may have newer data");
        }
    }

    private @Nullable Condition mirror(String module) throws IOException {
        for (Member.ConfiguredModule each : local.asMember("").modules()) {
            if (each.module().equals(module) && each.mode() == Mode.MIRROR) {
                return each.condition();
            }
        }
        return null;
    }

    /** Null if the node is unreachable, or its report cannot be read. */
    private @Nullable Copy dataOf(String node, String module) {
        for (MemberTable table : context.members().others()) {
            if (table.confinfo().node().equals(node)) {
                String report = table.conditions().get(module);
                if (report == null) {
                    return Copy.NONE;
                }
                Condition condition = Condition.parse(report);
                return condition == null ? null : condition.copy();
            }
        }
        return null;
    }
}
