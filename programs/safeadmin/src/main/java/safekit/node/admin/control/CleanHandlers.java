package safekit.node.admin.control;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.CleanupOperations;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.admin.platform.supervision.BootStarts;
import safekit.node.admin.platform.supervision.Endings;
import safekit.node.admin.platform.supervision.StartMark;
import safekit.node.admin.platform.supervision.Supervisor;
import safekit.node.home.ModuleHome;
import safekit.node.script.Userlogs;
import safekit.node.store.Cleanup;
import safekit.node.store.ResourceStore;
import safekit.node.store.ResourceStore.Assignment;

/**
 * Implements {@code clean} and {@code dbclean.sh}. Only the databases and the script output are
 * touched: a module never reads them to decide anything.
 */
record CleanHandlers(DaemonContext context, BootStarts boots, Records records) {
    void register(Handlers handlers) {
        handlers.addAction(CleanupOperations.CLEAN, this::clean);
        handlers.addAction(CleanupOperations.DBCLEAN, this::deleteExpired);
    }

    private void clean(Call call) throws IOException, CommandFailed {
        String only = call.find(Common.OPTIONAL_MODULE);
        String target = call.get(CleanupOperations.TARGET);
        List<String> names =
                only == null
                        ? List.copyOf(context.modules().installed().keySet())
                        : List.of(context.modules().required(only).name());
        if (target.equals("process")) {
            if (only == null) {
                throw CommandFailed.invalid(
                                "clean process needs -m AM, because it kills that module")
                        .advise("%s stops all modules cleanly", "safekit shutdown");
            }
            kill(context.home().module(only), call);
            return;
        }
        if (!target.equals("log")) {
            requireStopped(names, call);
            for (String name : names) {
                context.supervisor()
                        .whileStopped(
                                name, () -> cleanResources(context.home().module(name), call));
            }
        }
        if (!target.equals("resource")) {
            for (String name : names) {
                cleanLog(context.home().module(name), call);
            }
        }
    }

    /** Checks all modules first, so that a refused command has deleted nothing. */
    private void requireStopped(List<String> names, Call call) throws IOException, CommandFailed {
        for (String name : names) {
            context.stops().awaitEnd(name, "clean", call);
            if (context.supervisor().running().contains(name)) {
                throw new CommandFailed(
                                Code.CONFLICT,
                                "the module %s is running and needs its resources".formatted(name))
                        .advise(
                                "stop it first with %s, or delete only its log with %s",
                                "safekit stop -m " + name, "safekit clean log -m " + name);
            }
        }
    }

    private void kill(ModuleHome module, Call call) throws IOException, CommandFailed {
        String name = module.name();
        context.stops().requested(name);
        StartMark.of(module).clear();
        boots.cancel(module);
        if (context.supervisor().isStopped(name)) {
            call.step("The module %s has no process".formatted(name));
            return;
        }
        context.supervisor().killWithoutRestart(name);
        context.stops().awaitEnd(name, "clean", call);
        call.step("The process of the module %s was killed".formatted(name));
    }

    private void cleanLog(ModuleHome module, Call call) throws IOException, CommandFailed {
        String name = module.name();
        // A module without a log has never run, which status must still report.
        if (Files.exists(module.log())) {
            new Endings(records).rememberShutdown(module);
            if (!Cleanup.MODULE_LOG.empty(module.log())) {
                if (context.runs(name)) {
                    throw Supervisor.refusal(name, "is running, and its log is corrupt");
                }
                context.supervisor()
                        .whileStopped(name, () -> Cleanup.MODULE_LOG.replace(module.log()));
            }
            records.print(name, true, "Action clean log called by " + call.author());
        }
        new Userlogs(module).clear();
        call.step("The log of the module %s was deleted".formatted(name));
    }

    private void cleanResources(ModuleHome module, Call call) throws IOException {
        Path file = module.resources();
        if (Files.exists(file)) {
            if (!Cleanup.RESOURCES.empty(file)) {
                Cleanup.RESOURCES.replace(file);
            }
            List<Assignment> kept = settings(file);
            try (var store = new ResourceStore(file)) {
                store.clear();
                kept.forEach(store::put);
            }
        }
        call.step("The resources of the module %s were reset".formatted(module.name()));
    }

    /** These resources show switches and the replication state, which stay as they are. */
    private static List<Assignment> settings(Path file) throws IOException {
        try {
            return ResourceStore.current(file).stream()
                    .filter(each -> each.name().matches("usersetting\\..*|rfs\\.uptodate"))
                    .toList();
        } catch (SQLException e) {
            throw new IOException(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    private void deleteExpired(Call call) throws IOException, CommandFailed {
        String name = call.find(Common.OPTIONAL_MODULE);
        if (name == null) {
            Cleanup.COMMAND_LOG.deleteExpired(context.home().nodeLog());
        } else {
            ModuleHome module = context.modules().required(name);
            Cleanup.MODULE_LOG.deleteExpired(module.log());
            Cleanup.RESOURCES.deleteExpired(module.resources());
        }
    }
}
