package safekit.node.admin.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import safekit.api.CommandFailed;
import safekit.api.catalog.BackupOperations;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.replication.backup.DataSize;
import safekit.linux.file.FileTree;
import safekit.linux.mount.WriteProtection;
import safekit.node.admin.platform.operation.Call;

/** Works on the files of the call's module, with the script {@code backup-restore}. */
public record RestoreFiles(Mirrors mirrors, Call call) {
    /** Where a backup is downloaded without {@code --work}. */
    public Path defaultWorkParent() throws IOException, CommandFailed {
        return FileTree.parent(Path.of(directories().getFirst()));
    }

    public Path workParent() throws IOException, CommandFailed {
        Path parent =
                call.has(BackupOperations.WORK)
                        ? call.path(BackupOperations.WORK)
                        : defaultWorkParent();
        if (!parent.toFile().isDirectory()
                || directories().stream().anyMatch(parent.toRealPath()::startsWith)) {
            throw CommandFailed.invalid(
                    "--work needs an existing directory outside the replicated ones");
        }
        return parent.toRealPath();
    }

    public DataSize size() throws IOException, CommandFailed {
        String[] bytes = run("size", Path.of("/"), directories()).split(" ", -1);
        return new DataSize(Long.parseLong(bytes[0]), Long.parseLong(bytes[1]));
    }

    /**
     * What the module's files would lose on the volume of this directory, such as {@code ACLs}; or
     * an empty text. restic drops these without an error. The files in an image keep everything.
     */
    String lostOn(Path directory) throws IOException, CommandFailed {
        List<String> plain =
                mirrors.replication(call.module()).directories().stream()
                        .filter(each -> !each.hasImage())
                        .map(ReplicatedDirectory::directory)
                        .toList();
        return String.join(", ", run("probe", directory, plain).lines().distinct().toList());
    }

    /** Deletes what interrupted restores have downloaded, but none of the data that they kept. */
    void deleteDownloads(Path parent, String prefix) throws IOException, CommandFailed {
        run("clean", parent, List.of(prefix));
    }

    /** Keeps restored files from inheriting an ACL from this new directory. */
    void removeDefaultAcl(Path directory) throws IOException, CommandFailed {
        run("disinherit", directory, List.of());
    }

    /** Frees the unused space of the restored images, which restic has allocated. */
    void punchHoles(Path target) throws IOException, CommandFailed {
        run("punch", target, List.of());
    }

    /** Keeps other programs from writing between {@link #keep} and {@link #replace}. */
    void protect() throws IOException, CommandFailed {
        for (String directory : directories()) {
            boolean _ = WriteProtection.raise(Path.of(directory));
        }
    }

    void keep(Path work) throws IOException, CommandFailed {
        run("keep", work, directories());
    }

    void replace(Path work) throws IOException, CommandFailed {
        run("replace", work, directories());
    }

    private List<String> directories() throws IOException, CommandFailed {
        return mirrors.directories(call.module());
    }

    private String run(String action, Path work, List<String> arguments)
            throws IOException, CommandFailed {
        Path script = mirrors.context().home().bin().resolve("backup-restore");
        var command = new ArrayList<>(List.of(script.toString(), action, work.toString()));
        command.addAll(arguments);
        return new Programs(work, Map.of(), call)
                .run("backup-restore " + action, Programs.UNLIMITED, command)
                .text()
                .strip();
    }
}
