package safekit.node.admin.replica;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.Progress;
import safekit.api.catalog.BackupOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.config.ArchivePiece;
import safekit.api.replica.ReplicaStore;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.xml.XmlBytes;
import safekit.core.replication.backup.FileSelection;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.PeriodicTask;
import safekit.linux.concurrent.Threads;
import safekit.linux.file.FileTree;
import safekit.linux.file.PinnedPath;
import safekit.linux.process.OomProtection;
import safekit.node.admin.config.archive.ModuleArchive;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.admin.platform.module.Requirements;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.replica.store.PointStore;
import safekit.node.admin.replica.store.StoreVolume;
import safekit.node.admin.restore.Programs;
import safekit.node.admin.restore.Restore;
import safekit.node.admin.restore.RestoreSource;
import safekit.node.admin.restore.SingleFiles;

/**
 * {@code replica restore}: a recovery point travels as a tar archive through the link between the
 * daemons.
 */
record PointTransfer(Nodes nodes, Replicas replicas, Restore restores) {
    private static final int PIECE_BYTES = 64 << 10;
    private static final List<String> TAR =
            List.of(
                    "tar",
                    "--numeric-owner",
                    "--xattrs",
                    "--xattrs-include=*",
                    "--xattrs-exclude=security.selinux",
                    "--warning=no-timestamp",
                    "--warning=no-file-ignored");

    private record Point(PointTransfer transfer, String node, String time, Call call)
            implements RestoreSource {
        @Override
        public String kind() {
            return "recovery point";
        }

        @Override
        public String id() {
            return time;
        }

        @Override
        public void download(Path target, Path called) throws IOException, CommandFailed {
            transfer.download(this, target);
        }
    }

    void restore(Call call) throws IOException, CommandFailed {
        ReplicaPlan plan = replicas.required(call.module());
        if (!call.has(BackupOperations.TARGET)) {
            CommandFailed.require(!call.has(BackupOperations.ONLY), "--only needs --to");
            replicas.requireNotPromoted(plan.module());
            CommandFailed.require(
                    !plan.node().equals(nodes.own()),
                    "run this on the primary of %s, or restore into a directory with --to"
                            .formatted(plan.module()));
        }
        ReplicaStore store =
                nodes.ask(
                        plan.node(),
                        ReplicaOperations.POINTS.forModule(plan.module()),
                        Nodes.QUERY_TIMEOUT);
        restores.restore(
                new Point(this, plan.node(), PointChoice.time(store.points(), call), call), call);
        if (!call.has(BackupOperations.TARGET) && !call.has(Common.DRY_RUN)) {
            replicas.mark(plan.module(), "restore");
        }
    }

    private void download(Point point, Path target) throws IOException, CommandFailed {
        Call call = point.call;
        var request =
                ReplicaOperations.EXPORT
                        .forModule(call.module())
                        .with(ReplicaOperations.POINT, point.time)
                        .with(BackupOperations.ONLY, call.find(BackupOperations.ONLY))
                        .with(ReplicaOperations.FROM_IMAGES, true);
        var errors = new StringBuilder();
        var received = new AtomicLong();
        try (var tar = Tar.start(target, tar(List.of("--ignore-zeros", "-xpf", "-")));
                NodeSession session = nodes.context().client().sessions(call).open(point.node)) {
            OutputStream input = tar.process.getOutputStream();
            try (var watch =
                    new PeriodicTask(
                            "replica download",
                            Duration.ofSeconds(1),
                            () -> {
                                call.progress(
                                        new Progress(
                                                "Downloaded %d MiB".formatted(received.get() >> 20),
                                                0,
                                                0,
                                                -1));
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
                                        return;
                                    }
                                    try {
                                        input.write(output.bytes());
                                        received.addAndGet(output.bytes().length);
                                    } catch (IOException tarHasEnded) {
                                        session.abort();
                                    }
                                });
                if (code != 0) {
                    throw new IOException(errors.toString().strip().replaceFirst("^Error: ", ""));
                }
            } catch (IOException e) {
                if (!tar.process.isAlive()) {
                    tar.awaitSuccess();
                }
                throw new CommandFailed(
                                Code.FAILED,
                                "the download from %s has failed".formatted(point.node))
                        .because(
                                call.isCancelled()
                                        ? "it was cancelled"
                                        : String.valueOf(e.getMessage()));
            }
            input.close();
            tar.awaitSuccess();
        }
    }

    void export(Call call, Consumer<ArchivePiece> pieces) throws IOException, CommandFailed {
        PointStore store = StoreVolume.of(replicas.required(call.module())).open();
        try (PointStore.Pin pin = store.pin(PointChoice.in(store, call))) {
            for (List<String> command : archivers(pin.tree(), call)) {
                try (var tar = Tar.start(pin.tree(), command)) {
                    InputStream output = tar.process.getInputStream();
                    for (byte[] piece = output.readNBytes(PIECE_BYTES);
                            piece.length > 0;
                            piece = output.readNBytes(PIECE_BYTES)) {
                        if (call.isAbandoned()) {
                            throw new CommandFailed(Code.CANCELLED, "the download was cancelled");
                        }
                        pieces.accept(new ArchivePiece(0, piece));
                    }
                    tar.awaitSuccess();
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
    static @Nullable ModuleConfig config(Path tree, String module)
            throws IOException, CommandFailed {
        byte[] xml =
                ModuleArchive.file(
                        PointStore.archiveIn(tree, module), Path.of("conf/userconfig.xml"));
        String text = xml == null ? null : XmlBytes.decode("userconfig.xml", xml).value();
        return text == null ? null : ModuleReader.read("", text, Map.of()).value();
    }

    private static boolean holdsImage(Path directory) throws IOException {
        try (PinnedPath pinned = PinnedPath.open(directory)) {
            return Requirements.holdsImage(pinned);
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    private static List<String> archiver(Path tree, List<Path> members) {
        var arguments =
                new ArrayList<>(
                        List.of("--format=posix", "--sparse", "--no-unquote", "-cf", "-", "--"));
        members.forEach(each -> arguments.add(tree.relativize(each).toString()));
        return tar(arguments);
    }

    private static List<String> tar(List<String> arguments) {
        return Stream.concat(TAR.stream(), arguments.stream()).toList();
    }

    /**
     * @param errors the beginning of its error output
     */
    private record Tar(Process process, Future<String> errors) implements AutoCloseable {
        static Tar start(Path directory, List<String> command) throws IOException {
            Process process =
                    new ProcessBuilder(OomProtection.unprotected(command))
                            .directory(directory.toFile())
                            .start();
            return new Tar(
                    process,
                    Threads.call(
                            "tar",
                            () -> {
                                byte[] first = process.getErrorStream().readNBytes(1000);
                                process.getErrorStream()
                                        .transferTo(OutputStream.nullOutputStream());
                                return new String(first, StandardCharsets.UTF_8);
                            }));
        }

        void awaitSuccess() throws IOException {
            if (process.onExit().join().exitValue() != 0) {
                try {
                    throw new IOException(
                            Programs.oneLine(Deadline.after(Nodes.QUERY_TIMEOUT).await(errors)));
                } catch (ExecutionException | TimeoutException e) {
                    throw new IOException("tar has failed", e);
                }
            }
        }

        @Override
        public void close() {
            process.destroyForcibly().onExit().join();
        }
    }
}
