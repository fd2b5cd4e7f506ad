package safekit.node.admin.handler.data;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem;
import safekit.api.catalog.FarmOperations;
import safekit.api.data.FarmShares;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.service.Mode;
import safekit.node.admin.context.DaemonContext;
import safekit.node.admin.operation.Call;
import safekit.node.admin.operation.Handlers;

/** Shows how the clients of a farm are divided, and lets scripts accept or reject them. */
public record FarmHandlers(DaemonContext context) {
    public void register(Handlers handlers) {
        handlers.add(FarmOperations.VIP_LIST, this::list);
        handlers.addAction(FarmOperations.VIP_GROUPS, this::setGroups);
    }

    private FarmShares list(Call call) throws IOException, CommandFailed {
        if (call.has(Common.MODULE)) {
            return new FarmShares(shares(requireFarm(call.module()), call), List.of());
        }
        var shares = new ArrayList<FarmShares.Share>();
        var failures = new ArrayList<FarmShares.Failure>();
        for (String module : context.supervisor().running()) {
            try {
                if (isFarm(module)) {
                    shares.addAll(shares(module, call));
                }
            } catch (CommandFailed refused) {
                failures.add(new FarmShares.Failure(module, refused.sentence()));
            }
        }
        return new FarmShares(shares, failures);
    }

    private List<FarmShares.Share> shares(String module, Call call)
            throws IOException, CommandFailed {
        return ShareTable.parse(module, context.askModule(call, module, "balance"));
    }

    private void setGroups(Call call) throws IOException, CommandFailed {
        context.askModule(
                call,
                requireFarm(call.module()),
                "groups",
                call.get(FarmOperations.FIRST),
                call.get(FarmOperations.SECOND),
                call.get(FarmOperations.THIRD));
    }

    private String requireFarm(String module) throws IOException, CommandFailed {
        String name = context.modules().requiredActive(module).name();
        if (!isFarm(name)) {
            throw new CommandFailed(Problem.Code.UNSUPPORTED, "the module " + name + " is no farm")
                    .because("its traffic is not shared");
        }
        return name;
    }

    private boolean isFarm(String module) throws IOException {
        ModuleConfig config = context.modules().active(module);
        return config != null && config.mode() == Mode.FARM;
    }
}
