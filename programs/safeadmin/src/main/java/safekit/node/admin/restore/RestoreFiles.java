package safekit.node.admin.restore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import safekit.api.CommandFailed;
import safekit.api.catalog.BackupOperations;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.replication.backup.DataSize;
import safekit.linux.file.FileTree;
import safekit.linux.file.PinnedPath;
import safekit.linux.mount.WriteProtection;
import safekit.node.admin.platform.operation.Call;

/** Works on the files of the call's module, with the script {@code backup-restore}. */
public record RestoreFiles(Mirrors mirrors, Call call) {
    /** Where a backup is downloaded without {@code --work}. */
    public Path defaultWorkParent() throws IOException, CommandFailed {
        return FileTree.parent(Path.of(directories().getFirst()));
    }

    /** The caller closes it. */
    public PinnedPath workParent() throws IOException, CommandFailed {
        Path path =
                call.has(BackupOperations.WORK)
                        ? call.path(BackupOperations.WORK)
                        : defaultWorkParent();
        List<String> directories = directories();
        if (path.toFile().isDirectory()) {
            PinnedPath parent = PinnedPath.open(path);
            if (directories.stream().noneMatch(parent.realPath()::startsWith)) {
                return parent;
            }
            parent.close();
        }
        throw CommandFailed.invalid(
                "--work needs an existing directory outside the replicated ones");
    }

    public DataSize size() throws IOException, CommandFailed {
        try (PinnedPath root = PinnedPath.open(Path.of("/"))) {
            String[] bytes = run("size", root, directories()).split(" ", -1);
            return new DataSize(Long.parseLong(bytes[0]), Long.parseLong(bytes[1]));
        }
    }

    /**
     * What the module's files would lose on the volume of this directory, such as {@code ACLs}; or
     * an empty text. restic drops these without an error. The files in an image keep everything.
     */
    String lostOn(PinnedPath directory) throws IOException, CommandFailed {
        List<String> plain =
                mirrors.replication(call.module()).directories().stream()
                        .filter(each -> !each.hasImage())
                        .map(ReplicatedDirectory::directory)
                        .toList();
        try (var probe = WorkDirectory.create(directory, ".safekit-probe-")) {
            try {
                String lost = run("probe", probe.pinned(), plain);
                return String.join(", ", lost.lines().distinct().toList());
            } finally {
                probe.delete();
            }
        }
    }

    /** Downloads into the new subdirectory {@link WorkDirectory#RESTORED}. */
    void download(RestoreSource source, WorkDirectory work) throws IOException, CommandFailed {
        // Restored files must not inherit an ACL.
        run("disinherit", work.pinned(), List.of());
        // restic would replace a target that is itself a link, as those in /proc are.
        Path target = work.pinned().path().resolve(WorkDirectory.RESTORED);
        source.download(Files.createDirectory(target), work.parent().realPath());
        // restic has allocated the unused space of images.
        run("punch", work.pinned(), List.of());
    }

    /** The replicated directories, which no other program can write to. */
    final class Protected implements AutoCloseable {
        private final List<PinnedPath> directories = new ArrayList<>();

        /** Raises the write protection, and pins the directories that it covers. */
        void protect() throws IOException, CommandFailed {
            for (String directory : directories()) {
                boolean _ = WriteProtection.raise(Path.of(directory));
                directories.add(PinnedPath.open(Path.of(directory)));
            }
        }

        void keep(WorkDirectory work) throws IOException, CommandFailed {
            run("keep", work.pinned(), arguments());
        }

        void replace(WorkDirectory work) throws IOException, CommandFailed {
            run("replace", work.pinned(), arguments());
        }

        private List<String> arguments() {
            return directories.stream()
                    .flatMap(each -> Stream.of(each.realPath(), each.path()))
                    .map(Path::toString)
                    .toList();
        }

        @Override
        public void close() {
            directories.forEach(PinnedPath::close);
        }
    }

    private List<String> directories() throws IOException, CommandFailed {
        return mirrors.directories(call.module());
    }

    private String run(String action, PinnedPath work, List<String> arguments)
            throws IOException, CommandFailed {
        Path script = mirrors.context().home().bin().resolve("backup-restore");
        var command = new ArrayList<>(List.of(script.toString(), action, work.toString()));
        command.addAll(arguments);
        return new Programs(work.path(), Map.of(), call)
                .run("backup-restore " + action, Programs.UNLIMITED, command)
                .text()
                .strip();
    }
}
