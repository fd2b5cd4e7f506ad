package safekit.node.admin.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.HistoryOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.config.ArchivePiece;
import safekit.api.history.PointValue;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.node.admin.platform.OwnJava;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.replica.PipedProgram;
import safekit.node.admin.replica.PointArchive;
import safekit.node.admin.restore.Programs;

/** The store's part of a rollback: what differs between two of its recovery points. */
record PatchSource(Histories histories) {
    void register(Handlers handlers) {
        handlers.add(HistoryOperations.MEASURE, this::measure);
        handlers.addStream(HistoryOperations.PATCH, this::send);
    }

    private PointValue measure(Call call) throws IOException, CommandFailed {
        NamedStore store = histories.storeHere(call.module());
        try (var wanted = store.points().read(store.at(call.get(ReplicaOperations.POINT), call));
                var current = store.points().read(store.points().points().getFirst())) {
            String[] size =
                    new Programs(store.points().root(), Map.of(), call)
                            .run(
                                    "the comparison",
                                    Programs.UNLIMITED,
                                    command(PatchMain.MEASURE, current.tree(), wanted.tree(), call))
                            .text()
                            .strip()
                            .split(" ", -1);
            return new PointValue(
                    "Files that differ: %s. At most %d MiB are copied."
                            .formatted(size[0], Math.ceilDiv(Long.parseLong(size[1]), 1 << 20)));
        }
    }

    private void send(Call call, Consumer<ArchivePiece> pieces) throws IOException, CommandFailed {
        NamedStore store = histories.storeHere(call.module());
        try (var wanted = store.points().read(store.at(call.get(ReplicaOperations.POINT), call));
                var current =
                        store.points().read(store.at(call.get(HistoryOperations.CURRENT), call));
                var program =
                        PipedProgram.start(
                                store.points().root(),
                                command(PatchMain.WRITE, current.tree(), wanted.tree(), call))) {
            program.sendOutput(call, pieces);
        }
    }

    private List<String> command(String action, Path current, Path wanted, Call call)
            throws IOException, CommandFailed {
        var arguments = new ArrayList<>(List.of(action, current.toString(), wanted.toString()));
        for (ReplicatedDirectory each :
                histories.context().modules().requiredConfig(call.module()).directories()) {
            Path then = Path.of(wanted.toString(), each.directory());
            if (!Files.isDirectory(then, LinkOption.NOFOLLOW_LINKS)
                    || PointArchive.holdsImage(then) != each.hasImage()) {
                throw new CommandFailed(
                                Code.CONFLICT,
                                "that recovery point does not contain %s as %s"
                                        .formatted(
                                                each.directory(),
                                                each.hasImage() ? "an image" : "plain files"))
                        .advise("copy the files that you need with safekit point restore --to");
            }
            arguments.add(each.directory());
        }
        return OwnJava.command(PatchMain.class, arguments);
    }
}
