package safekit.node.admin.handler.data;

import java.io.IOException;
import safekit.api.CommandFailed;
import safekit.api.catalog.FarmOperations;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.address.VirtualIp;
import safekit.node.address.VirtualAddresses;
import safekit.node.admin.context.DaemonContext;
import safekit.node.admin.operation.Call;
import safekit.node.admin.operation.Handlers;
import safekit.node.home.ModuleHome;

/**
 * Sets and removes the virtual IP addresses of a stopped module, for the wrapper scripts with which
 * an administrator runs the application by hand. The module's next process removes addresses that
 * are left over.
 */
public record AddressHandlers(DaemonContext context) {
    public void register(Handlers handlers) {
        handlers.addAction(FarmOperations.VIP_SET, this::set);
        handlers.addAction(FarmOperations.VIP_REMOVE, this::remove);
    }

    private void set(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        ModuleConfig config = context.modules().active(module.name());
        VirtualIp vip = config == null ? null : config.vip();
        if (vip != null) {
            context.supervisor()
                    .whileStopped(
                            module.name(),
                            () ->
                                    VirtualAddresses.byHand(
                                            module, vip, line -> call.step(line.text())));
        }
    }

    private void remove(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        context.supervisor()
                .whileStopped(
                        module.name(),
                        () ->
                                VirtualAddresses.removeAll(
                                        module, context.modules().active(module.name())));
    }
}
