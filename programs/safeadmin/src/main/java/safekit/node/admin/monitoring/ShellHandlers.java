package safekit.node.admin.monitoring;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ServiceOperations;
import safekit.api.control.ShellCommand;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.ApplicationKind.Hook;
import safekit.core.diagnostics.status.Member;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.home.ModuleHome;
import safekit.node.script.Scripts;

/**
 * safeadmin's part of {@code safekit shell}. The module's script runs on the caller's terminal, in
 * the script {@code shell-run}.
 */
record ShellHandlers(DaemonContext context, StatusHandlers status) {
    void register(Handlers handlers) {
        handlers.add(ServiceOperations.SHELL_COMMAND, this::command);
    }

    private ShellCommand command(Call call) throws IOException, CommandFailed {
        if (!call.caller().isRoot()) {
            throw new CommandFailed(
                            Code.FORBIDDEN, "only root can open a shell in a module's server")
                    .advise("run the command with sudo");
        }
        ModuleHome module = context.configured(call);
        String name = module.name();
        ModuleConfig config = context.modules().requiredConfig(name);
        Path script = Scripts.find(module.userBin(), config.kind(), Hook.SHELL);
        if (script == null) {
            throw new CommandFailed(Code.NOT_FOUND, "the module %s has no shell".formatted(name))
                    .because(
                            "that needs a self-contained module with the script bin/shell, such as one of server.safe");
        }
        if (!context.states().of(name).state().serves()) {
            throw notHere(name);
        }
        return new ShellCommand(
                module.userBin().toString(),
                Scripts.environment(module, config.user()),
                script.toString());
    }

    /** Also while its application fails, when a shell is needed most. */
    private static boolean isActive(Member member, String module) {
        return member.modules().stream()
                .filter(each -> each.module().equals(module))
                .flatMap(each -> Stream.ofNullable(each.condition()))
                .anyMatch(condition -> condition.state().state().serves());
    }

    private CommandFailed notHere(String module) throws IOException, CommandFailed {
        Optional<String> node =
                status.lastKnown().members().stream()
                        .filter(member -> isActive(member, module))
                        .map(Member::node)
                        .findFirst();
        if (node.isEmpty()) {
            return new CommandFailed(
                            Code.CONFLICT,
                            "the server of %s is not running on any reachable node"
                                    .formatted(module))
                    .advise("%s shows why", "safekit status -m " + module);
        }
        return new CommandFailed(
                        Code.CONFLICT, "the server of %s runs on %s".formatted(module, node.get()))
                .advise("log in to that node, and run %s there", "safekit shell -m " + module);
    }
}
