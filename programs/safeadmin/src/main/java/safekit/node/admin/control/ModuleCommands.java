package safekit.node.admin.control;

import java.io.IOException;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.service.Mode;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.supervision.ModuleReply;
import safekit.node.order.ModuleCommandCodec;

/** Sends commands such as stop and swap to the process of a module. */
record ModuleCommands(DaemonContext context) {
    /** The command of a call, with its author for the module's log. */
    static ModuleCommand order(Command command, boolean fullsync, Call call) {
        return new ModuleCommand(
                command, fullsync, "called by " + call.author(), call.isAutomatic(), "");
    }

    /** Returns when the module has accepted the command; fails with its reason if it refuses. */
    void send(ModuleCommand order, Call call) throws IOException, CommandFailed {
        String module = context.configured(call).name();
        ModuleReply reply = context.calls().call(module, ModuleCommandCodec.request(order));
        reply.accepted(call).lines().forEach(call::step);
    }

    /** A running module would refuse such a command itself, but this one may be stopped. */
    void requireMirror(String module, String command) throws IOException, CommandFailed {
        ModuleConfig config = context.modules().active(module);
        if (config != null && config.mode() != Mode.MIRROR) {
            throw new CommandFailed(Code.UNSUPPORTED, command + " is for mirror modules only");
        }
    }
}
