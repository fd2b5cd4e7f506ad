package safekit.node.admin.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Operation;
import safekit.api.Problem.Code;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.config.module.replication.Rfs;
import safekit.linux.file.PinnedPath;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.admin.platform.supervision.ModuleStates;
import safekit.node.home.ModuleHome;

/** What the backup commands need to know about a module and its nodes. */
public record Mirrors(DaemonContext context, Records records) {
    public ModuleHome home(String module) throws IOException, CommandFailed {
        return context.modules().requiredActive(module);
    }

    /** Symbolic links are resolved, because a backup program would store only the link. */
    public List<String> directories(String module) throws IOException, CommandFailed {
        var directories = new ArrayList<String>();
        for (ReplicatedDirectory each : replication(module).directories()) {
            directories.add(realPath(each).toString());
        }
        return directories;
    }

    static Path realPath(ReplicatedDirectory directory) throws IOException {
        try (PinnedPath pinned = PinnedPath.open(Path.of(directory.directory()))) {
            return pinned.realPath();
        }
    }

    public Rfs replication(String module) throws IOException, CommandFailed {
        ModuleConfig config = context.modules().active(home(module).name());
        if (config == null || config.directories().isEmpty()) {
            throw new CommandFailed(
                    Code.UNSUPPORTED, module + " has no replicated directories to back up");
        }
        return config.replication();
    }

    public DisplayState state(String module) throws IOException {
        return context.states().of(module);
    }

    public void requireSecondary(String module) throws IOException, CommandFailed {
        DisplayState state = state(module);
        if (!ModuleStates.isSecondary(state)) {
            var refusal =
                    new CommandFailed(
                            Code.CONFLICT,
                            "a backup runs on a secondary that is in sync, and %s is %s on %s"
                                    .formatted(module, state, ownNode()));
            throw state.state() == ModuleState.PRIM
                    ? refusal.advise("run the command on " + peer(module))
                    : refusal.advise("%s shows what is missing", "safekit status");
        }
    }

    public String ownNode() throws CommandFailed {
        return context.cluster().required().ownNode();
    }

    public String peer(String module) throws IOException, CommandFailed {
        return context.nodes()
                .peerOf(home(module))
                .orElseThrow(() ->
                        new CommandFailed(
                                Code.CONFLICT,
                                "the other node of %s is not known".formatted(module)));
    }

    /** Runs an operation for the call's module on the other node, and returns its output. */
    public String askPeer(Operation<?> operation, Call call) throws IOException, CommandFailed {
        String module = call.module();
        return context.client()
                .runAsCaller(peer(module), operation.forModule(module), call)
                .strip();
    }
}
