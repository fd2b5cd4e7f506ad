package safekit.node.admin.config.local;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import safekit.node.admin.platform.module.CommandScript;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;

/**
 * Keeps the ports of modules open in the firewall, once an administrator has run {@code firewallcfg
 * add} for the node. A failure is a warning and does not stop the command.
 */
final class Firewall {
    private static final String TIMEOUT_SECONDS = "20";

    private Firewall() {}

    /** Opens the ports of the module's active configuration, and closes its other ones. */
    static void open(ModuleHome module, Reporter reporter) {
        change("add", module, reporter);
    }

    /** Closes the ports of a module that no longer has an active configuration. */
    static void close(ModuleHome module, Reporter reporter) {
        change("del", module, reporter);
    }

    private static void change(String action, ModuleHome module, Reporter reporter) {
        Home home = module.home();
        if (!Files.exists(home.var().resolve("firewall/node"))) {
            return;
        }
        String command = home.bin().resolve("firewallcfg").toString();
        String problem;
        try {
            var arguments = List.of(TIMEOUT_SECONDS, command, action, module.name());
            int code = CommandScript.run(module, home.bin(), "boundcmd", null, arguments, reporter);
            if (code == 0) {
                return;
            }
            problem = "it ended with " + code;
        } catch (IOException e) {
            problem = e.toString();
        }
        reporter.warn(
                "the firewall may not match the current ports of %s (%s): run %s %s %s"
                        .formatted(module.name(), problem, command, action, module.name()));
    }
}
