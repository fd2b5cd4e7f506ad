package safekit.node.admin.command;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.address.VirtualIp;
import safekit.node.address.VirtualAddresses;
import safekit.node.admin.install.Modules;
import safekit.node.admin.supervision.Supervisor;
import safekit.node.home.ModuleHome;
import safekit.node.local.Answer;

/**
 * Sets and removes the virtual addresses of a stopped module. The wrapper scripts do that, with
 * which an administrator runs the application by hand. When addresses are left, the next process of
 * the module removes them.
 */
public final class AddressVerbs {
    private final Modules modules;
    private final Supervisor supervisor;

    public AddressVerbs(Modules modules, Supervisor supervisor) {
        this.modules = modules;
        this.supervisor = supervisor;
    }

    public void register(Commands commands) {
        commands.modify("vip set", this::set);
        commands.modify("vip remove", this::remove);
    }

    private void set(Invocation call, Answer answer) throws IOException, CommandFailed {
        ModuleHome module = modules.requiredActive(call.module());
        VirtualIp vip = of(modules.active(module.name()));
        if (vip != null) {
            supervisor.whileStopped(
                    module.name(),
                    () -> VirtualAddresses.byHand(module, vip, line -> answer.line(line.text())));
        }
    }

    private void remove(Invocation call, Answer answer) throws IOException, CommandFailed {
        ModuleHome module = modules.requiredActive(call.module());
        supervisor.whileStopped(
                module.name(),
                () -> VirtualAddresses.removeAll(module, modules.active(module.name())));
    }

    private static @Nullable VirtualIp of(@Nullable ModuleConfig config) {
        return config == null ? null : config.vip();
    }
}
