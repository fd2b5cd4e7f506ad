package safekit.node.admin.arbiter;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.catalog.WitnessOperations;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.network.Heart;
import safekit.node.admin.config.change.TemplateOrigins;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Repair;
import safekit.node.home.ModuleHome;

/**
 * Gives the unprotected mirrors of earlier releases the witness that {@code init} gives new ones.
 */
record WitnessRepairs(DaemonContext context) {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    List<Repair> find() throws IOException, CommandFailed {
        var repairs = new ArrayList<Repair>();
        for (String name : context.modules().configured()) {
            ModuleHome module = context.modules().home(name);
            ModuleConfig config = context.modules().readable(name);
            Heart heart = config == null ? null : config.heart();
            if (heart != null
                    && !heart.isProtected()
                    && !heart.refusesProtection()
                    && Files.notExists(module.replicaSite())) {
                repairs.add(repair(module, heart));
            }
        }
        return repairs;
    }

    /**
     * A witness shortens the timeout, which an administrator may have chosen for nodes that pause.
     */
    private Repair repair(ModuleHome module, Heart heart) throws IOException, CommandFailed {
        String name = module.name();
        if (!heart.longestTimeout().equals(DEFAULT_TIMEOUT)
                || new TemplateOrigins(context.modules()).of(module).isEmpty()) {
            return Repair.manual(
                    name + " is not protected against split brain",
                    "run: safekit witness add -m " + name);
        }
        return new Repair(
                name + ": the gateway becomes its witness against split brain",
                call -> context.handlers().invoke(WitnessOperations.ADD, name, call));
    }
}
