package safekit.node.admin.replica;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Operation;
import safekit.api.Problem.Code;
import safekit.api.Progress;
import safekit.api.catalog.BackupOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.config.ArchivePiece;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.xml.XmlBytes;
import safekit.core.replication.backup.FileSelection;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.linux.concurrent.PeriodicTask;
import safekit.linux.file.FileTree;
import safekit.linux.file.PinnedPath;
import safekit.node.admin.config.archive.ModuleArchive;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.admin.platform.module.Requirements;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.replica.store.PointStore;
import safekit.node.admin.restore.RestoreSource;
import safekit.node.admin.restore.SingleFiles;

/** A recovery point travels as a tar archive through the link between the daemons. */
public record PointArchive(Nodes nodes) {
    private static final List<String> TAR =
            List.of(
                    "tar",
                    "--numeric-owner",
                    "--xattrs",
                    "--xattrs-include=*",
                    "--xattrs-exclude=security.selinux",
                    "--warning=no-timestamp",
                    "--warning=no-file-ignored");

    /**
     * The recovery point of this time on a node.
     *
     * @param export the operation that {@link #export} answers there
     */
    public record Source(
            PointArchive archive,
            Operation<ArchivePiece> export,
            String node,
            String time,
            String id,
            Call call)
            implements RestoreSource {
        @Override
        public String kind() {
            return "recovery point";
        }

        @Override
        public void download(Path target, Path called) throws IOException, CommandFailed {
            var request =
                    export.forModule(call.module())
                            .with(ReplicaOperations.POINT, time)
                            .with(BackupOperations.ONLY, call.find(BackupOperations.ONLY))
                            .with(ReplicaOperations.FROM_IMAGES, true);
            try (var tar =
                    PipedProgram.start(target, tar(List.of("--ignore-zeros", "-xpf", "-")))) {
                try {
                    archive.receive(node, request, tar.process().getOutputStream()::write, call);
                } catch (CommandFailed failed) {
                    if (!tar.process().isAlive()) {
                        tar.awaitSuccess();
                    }
                    throw failed;
                }
                tar.process().getOutputStream().close();
                tar.awaitSuccess();
            }
        }
    }

    /** Takes the pieces of a download. */
    public interface Sink {
        void write(byte[] bytes) throws IOException;
    }

    /** Passes the pieces of a node's answer on, and reports the progress of a job. */
    public void receive(String node, Arguments<ArchivePiece> request, Sink into, Call call)
            throws CommandFailed {
        var errors = new StringBuilder();
        var received = new AtomicLong();
        try (NodeSession session = nodes.context().client().sessions(call).open(node);
                var watch =
                        new PeriodicTask(
                                "point download",
                                Duration.ofSeconds(1),
                                () -> {
                                    if (call.operation().kind() == Operation.Kind.ACTION) {
                                        call.progress(
                                                new Progress(
                                                        "Downloaded %d MiB"
                                                                .formatted(received.get() >> 20),
                                                        0,
                                                        0,
                                                        -1));
                                    }
                                    if (call.isCancelled()) {
                                        session.abort();
                                    }
                                })) {
            watch.start();
            int code =
                    session.ask(
                            call.request(request),
                            output -> {
                                if (output.stream() != 1) {
                                    errors.append(output.text());
                                } else if (errors.isEmpty()) {
                                    try {
                                        into.write(output.bytes());
                                        received.addAndGet(output.bytes().length);
                                    } catch (IOException e) {
                                        errors.append(e.getMessage());
                                        session.abort();
                                    }
                                }
                            });
            if (code != 0 || !errors.isEmpty()) {
                throw new IOException("it has ended with the code " + code);
            }
        } catch (IOException e) {
            String cause =
                    errors.isEmpty()
                            ? String.valueOf(e.getMessage())
                            : errors.toString().strip().replaceFirst("^Error: ", "");
            throw new CommandFailed(Code.FAILED, "the download from %s has failed".formatted(node))
                    .because(call.isCancelled() ? "it was cancelled" : cause);
        }
    }

    public void export(
            PointStore store, RecoveryPoint point, Call call, Consumer<ArchivePiece> pieces)
            throws IOException, CommandFailed {
        try (PointStore.Reading reading = store.read(point)) {
            for (List<String> command : archivers(reading.tree(), call)) {
                try (var tar = PipedProgram.start(store.root(), command)) {
                    tar.sendOutput(call, pieces);
                }
            }
        }
    }

    /** The commands that write the requested files as archives. */
    private List<List<String>> archivers(Path tree, Call call) throws IOException, CommandFailed {
        if (!call.has(BackupOperations.ONLY)) {
            return List.of(archiver(tree, OptionalFiles.list(tree, "*")));
        }
        FileSelection selection =
                SingleFiles.select(
                        call,
                        call.has(ReplicaOperations.FROM_IMAGES)
                                ? config(tree, call.module())
                                : null,
                        directory -> holdsImage(Path.of(tree.toString(), directory)));
        var members = new ArrayList<Path>();
        for (String name : selection.plain()) {
            Path path = Path.of(tree.toString(), name);
            if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)
                    || !FileTree.parent(path).toRealPath().startsWith(tree)) {
                throw SingleFiles.missing("recovery point", name);
            }
            members.add(path);
        }
        var commands = new ArrayList<List<String>>();
        for (String directory : selection.inImages().keySet()) {
            commands.add(
                    SingleFiles.command(
                            nodes.context().home(), "archive", tree, directory, selection));
        }
        if (!members.isEmpty()) {
            commands.add(archiver(tree, members));
        }
        return commands;
    }

    /** The configuration that the module had at this point. */
    public static @Nullable ModuleConfig config(Path tree, String module)
            throws IOException, CommandFailed {
        byte[] xml =
                ModuleArchive.file(
                        PointStore.archiveIn(tree, module), Path.of("conf/userconfig.xml"));
        String text = xml == null ? null : XmlBytes.decode("userconfig.xml", xml).value();
        return text == null ? null : ModuleReader.read("", text, Map.of()).value();
    }

    public static boolean holdsImage(Path directory) throws IOException {
        try (PinnedPath pinned = PinnedPath.open(directory)) {
            return Requirements.holdsImage(pinned);
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    private static List<String> archiver(Path tree, List<Path> members) {
        var arguments =
                new ArrayList<>(
                        List.of(
                                "-C",
                                tree.toString(),
                                "--format=posix",
                                "--sparse",
                                "--no-unquote",
                                "-cf",
                                "-",
                                "--"));
        members.forEach(each -> arguments.add(tree.relativize(each).toString()));
        return tar(arguments);
    }

    private static List<String> tar(List<String> arguments) {
        return Stream.concat(TAR.stream(), arguments.stream()).toList();
    }
}
