package safekit.node.admin.command;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import safekit.node.admin.install.CommandScript;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.local.Answer;

/**
 * Keeps the ports of modules open in the firewall. It begins to do so when an administrator has
 * called {@code firewallcfg add} for the node. An error is told, and the command goes on.
 */
final class Firewall {
    /** For so many seconds a firewall that does not answer may hold up a command. */
    private static final String PATIENCE = "20";

    private Firewall() {}

    /** Opens the ports of the module's active configuration, and closes its other ones. */
    static void open(ModuleHome module, Answer answer) {
        change("add", module, answer);
    }

    /** Closes the ports of a module that has no active configuration any more. */
    static void close(ModuleHome module, Answer answer) {
        change("del", module, answer);
    }

    private static void change(String deed, ModuleHome module, Answer answer) {
        Home home = module.home();
        if (!Files.exists(home.var().resolve("firewall/node"))) {
            return;
        }
        String command = home.bin().resolve("firewallcfg").toString();
        String problem;
        try {
            var arguments = List.of(PATIENCE, command, deed, module.name());
            int code = CommandScript.run(module, home.bin(), "boundcmd", null, arguments, answer);
            problem = code == 0 ? "" : "it ended with " + code;
        } catch (IOException e) {
            problem = e.toString();
        }
        if (!problem.isEmpty()) {
            answer.error(
                    "the firewall may not have the ports of %s as they are now (%s): run %s %s %s"
                            .formatted(module.name(), problem, command, deed, module.name()));
        }
    }
}
