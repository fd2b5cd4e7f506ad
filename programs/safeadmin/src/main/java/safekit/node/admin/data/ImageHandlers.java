package safekit.node.admin.data;

import java.io.IOException;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ImageOperations;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.Image;
import safekit.core.config.module.replication.Paths;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.script.ImageScript;

/** Grows an image, and deletes or recovers the files that it hides. */
record ImageHandlers(DaemonContext context) {
    void register(Handlers handlers) {
        handlers.addAction(ImageOperations.GROW, this::grow);
        handlers.addAction(ImageOperations.PURGE, call -> run(call, "purge", 0));
        handlers.addAction(ImageOperations.RECOVER, call -> run(call, "recover", 0));
    }

    private void grow(Call call) throws IOException, CommandFailed {
        String size = call.get(ImageOperations.SIZE);
        long bytes = Image.bytes(size);
        if (bytes == 0) {
            throw CommandFailed.invalid("'%s' is not %s".formatted(size, Image.SIZES));
        }
        run(call, "grow", bytes);
    }

    private void run(Call call, String action, long bytes) throws IOException, CommandFailed {
        var script = new ImageScript(context.configured(call).home(), directory(call));
        try {
            call.step(script.run(action, bytes));
        } catch (IOException e) {
            throw new CommandFailed(Code.FAILED, String.valueOf(e.getMessage()));
        }
    }

    private String directory(Call call) throws IOException, CommandFailed {
        ModuleConfig config = context.modules().active(call.module());
        List<String> all =
                config == null
                        ? List.of()
                        : config.images().stream().map(ReplicatedDirectory::directory).toList();
        if (all.isEmpty()) {
            throw new CommandFailed(
                    Code.UNSUPPORTED, "the module %s has no image".formatted(call.module()));
        }
        String named = Paths.normal(call.text(ImageOperations.DIRECTORY));
        if (named.isEmpty() && all.size() == 1) {
            return all.getFirst();
        }
        if (!all.contains(named)) {
            throw CommandFailed.invalid("--directory must be " + String.join(" or ", all));
        }
        return named;
    }
}
