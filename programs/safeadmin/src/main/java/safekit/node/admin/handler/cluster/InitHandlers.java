package safekit.node.admin.handler.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.catalog.InitOperations;
import safekit.api.init.InitQuestions;
import safekit.api.init.NodeData;
import safekit.node.admin.context.DaemonContext;
import safekit.node.admin.init.FirstModule;
import safekit.node.admin.init.InitDialog;
import safekit.node.admin.init.LocalChecks;
import safekit.node.admin.install.FreedDirectories;
import safekit.node.admin.install.Modules;
import safekit.node.admin.operation.Call;
import safekit.node.admin.operation.Handlers;
import safekit.node.disk.FileCounter;

/** Creates a module from a template, and checks on this node the answers given on any node. */
public record InitHandlers(DaemonContext context, FirstModule creation) {
    private static final Duration COUNT_TIMEOUT = Duration.ofSeconds(10);

    public void register(Handlers handlers) {
        handlers.add(
                InitOperations.INIT,
                call ->
                        call.has(Common.DRY_RUN)
                                ? new InitDialog(creation.answers(call), call).step()
                                : creation.create(call));
        handlers.add(
                InitOperations.QUESTIONS,
                call -> new InitQuestions(creation.answers(call).questions()));
        handlers.add(InitOperations.VERIFY, call -> creation.answers(call).verify());
        handlers.addAction(InitOperations.CHECK_HERE, this::check);
        handlers.add(InitOperations.COUNT_DATA, this::countData);
        handlers.addAction(InitOperations.CREATE_DIRECTORY, InitHandlers::createDirectory);
    }

    private void check(Call call) throws IOException, CommandFailed {
        var checks = new LocalChecks(context.modules());
        if (call.has(InitOperations.MODULE)) {
            checks.checkName(Modules.valid(call.get(InitOperations.MODULE)));
        }
        if (call.has(InitOperations.IP)) {
            checks.checkAddress(call.get(InitOperations.IP));
        }
        if (call.has(InitOperations.DIRECTORY)) {
            checks.checkDirectory(
                    call.get(InitOperations.DIRECTORY), call.has(InitOperations.MAY_BE_MISSING));
        }
        for (String service : call.text(InitOperations.SERVICES).split(",", -1)) {
            if (!service.isBlank()) {
                checks.checkService(service.strip());
            }
        }
    }

    private NodeData countData(Call call) throws IOException, CommandFailed {
        String module = context.configured(call).name();
        List<Path> directories = FreedDirectories.of(context.modules().active(module));
        return new NodeData(FileCounter.count(directories, COUNT_TIMEOUT));
    }

    private static void createDirectory(Call call) throws IOException {
        Path directory = Path.of(call.get(InitOperations.DIRECTORY));
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
            call.step("made the directory " + directory);
        }
    }
}
