package safekit.node.admin.control;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.FarmOperations;
import safekit.api.data.FarmShares;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.address.VirtualIp;
import safekit.core.config.module.service.Mode;
import safekit.node.address.VirtualAddresses;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.supervision.ExclusiveWork;
import safekit.node.home.ModuleHome;

/** Shows and controls how a farm divides its clients, and sets virtual IP addresses by hand. */
record FarmHandlers(DaemonContext context) {
    private static final Pattern SHARE =
            Pattern.compile("(.*)_0 (\\S+)\nBitmap:(.*)\nowners=([-0-9,]+)\nshare=([0-9]+)%\n");

    void register(Handlers handlers) {
        handlers.add(FarmOperations.VIP_LIST, this::list);
        handlers.addAction(FarmOperations.VIP_GROUPS, this::setGroups);
        handlers.addAction(FarmOperations.VIP_SET, this::setAddresses);
        handlers.addAction(FarmOperations.VIP_REMOVE, this::removeAddresses);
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
            throw new CommandFailed(Code.UNSUPPORTED, "the module " + name + " is not a farm")
                    .because("its traffic is not shared");
        }
        return name;
    }

    private boolean isFarm(String module) throws IOException {
        ModuleConfig config = context.modules().active(module);
        return config != null && config.mode() == Mode.FARM;
    }

    /**
     * For the wrapper scripts with which an administrator runs a stopped module's application by
     * hand. The module's next process removes addresses that are left over.
     */
    private void setAddresses(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        ModuleConfig config = context.modules().active(module.name());
        VirtualIp vip = config == null ? null : config.vip();
        if (vip != null) {
            ExclusiveWork set =
                    () -> VirtualAddresses.byHand(module, vip, line -> call.step(line.text()));
            context.supervisor().whileStopped(module.name(), set);
        }
    }

    private void removeAddresses(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        ExclusiveWork remove =
                () -> VirtualAddresses.removeAll(module, context.modules().active(module.name()));
        context.supervisor().whileStopped(module.name(), remove);
    }

    /**
     * Reads the text with which a farm's process answers {@code balance}. Module processes outlive
     * an upgrade of safeadmin, so its format is fixed: four lines for each group and interface.
     */
    private List<FarmShares.Share> shares(String module, Call call)
            throws IOException, CommandFailed {
        String table = context.askModule(call, module, "balance");
        var shares = new ArrayList<FarmShares.Share>();
        Matcher share = SHARE.matcher(table);
        for (int at = 0; at < table.length(); at = share.end()) {
            if (!share.region(at, table.length()).lookingAt()) {
                throw new IOException(
                        "the module %s sent unreadable shares: %s"
                                .formatted(module, table.substring(at).strip()));
            }
            List<Integer> owners =
                    Arrays.stream(share.group(4).split(",")).map(Integer::valueOf).toList();
            shares.add(
                    new FarmShares.Share(
                            module,
                            share.group(1),
                            share.group(2),
                            share.group(3),
                            owners,
                            Integer.parseInt(share.group(5))));
        }
        return shares;
    }
}
