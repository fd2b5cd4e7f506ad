package safekit.node.admin.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ServiceOperations;
import safekit.core.config.module.replication.Paths;
import safekit.core.replication.coverage.SyncedFile;
import safekit.core.replication.coverage.UsedFiles;
import safekit.linux.file.FileTree;
import safekit.node.admin.coverage.StandbyFiles;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.PathAccount;
import safekit.node.admin.platform.operation.Call;
import safekit.node.disk.PrivateFile;

/** Sends files and accounts to another node. */
public record FileTransfer(DaemonContext context) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int CHUNK_BYTES = 256 << 10;

    private CopyScript script() {
        return new CopyScript(context.home());
    }

    /** The real path of a file that an administrator has named. */
    String copyable(Path file) throws IOException, CommandFailed {
        if (file.toString().startsWith(SyncedFile.LOGIN)) {
            CommandFailed.require(
                    !file.endsWith("root")
                            && !new FileVersions().of(file.toString()).equals(SyncedFile.ABSENT),
                    "%s is root, or no local user of this node".formatted(file.getFileName()));
            return file.toString();
        }
        if (!file.isAbsolute() || !(Files.isSymbolicLink(file) || Files.isRegularFile(file))) {
            throw new CommandFailed(
                            Code.NOT_FOUND,
                            "'%s' is not the absolute path of a file on this node".formatted(file))
                    .advise("for a directory, use %s", "safekit module add-directory");
        }
        PathAccount.Target parent = PathAccount.resolve(FileTree.parent(file));
        String real = parent.path().resolve(file.getFileName()).toString();
        if (!parent.isTrusted()) {
            throw CommandFailed.invalid(file + " cannot be copied")
                    .because("it is behind a link that another account than root can change")
                    .advise("if you mean %s, name that path", real);
        }
        if (UsedFiles.belongsToNode(real) || Paths.isInAny(real, StandbyFiles.covered(context))) {
            throw CommandFailed.invalid(real + " cannot be copied")
                    .because(
                            UsedFiles.belongsToNode(real)
                                    ? "each node needs its own"
                                    : "it is replicated, or belongs to SafeKit");
        }
        return real;
    }

    public static List<String> asEntries(List<String> files) {
        return files.stream().map("file "::concat).toList();
    }

    /**
     * Returns what the peer has changed.
     *
     * @param entries the input of SAFEBIN/copy-files
     */
    public List<String> send(String peer, List<String> entries, boolean replaces)
            throws IOException, CommandFailed {
        if (entries.isEmpty()) {
            return List.of();
        }
        Path archive = Files.createTempFile(context.home().var(), "copy", ".tar.gz");
        try (InputStream in = Files.newInputStream(archive)) {
            script().pack(archive, entries);
            var request =
                    ServiceOperations.RECEIVE_FILES
                            .arguments()
                            .with(ServiceOperations.TRANSFER, System.currentTimeMillis())
                            .with(ServiceOperations.REPLACES, replaces);
            for (byte[] chunk = in.readNBytes(CHUNK_BYTES);
                    chunk.length > 0;
                    chunk = in.readNBytes(CHUNK_BYTES)) {
                String _ =
                        context.client()
                                .run(peer, request.with(ServiceOperations.CHUNK, chunk), TIMEOUT);
            }
            return context.client().run(peer, request, TIMEOUT).lines().toList();
        } finally {
            Files.delete(archive);
        }
    }

    /** A request without a chunk ends the transfer. */
    void receive(Call call) throws IOException, CommandFailed {
        long id = call.get(ServiceOperations.TRANSFER);
        Path archive = context.home().var().resolve("copy-" + id + ".tar.gz");
        PrivateFile.ensure(archive);
        if (call.has(ServiceOperations.CHUNK)) {
            Files.write(archive, call.get(ServiceOperations.CHUNK), StandardOpenOption.APPEND);
            return;
        }
        try {
            Path backup =
                    call.has(ServiceOperations.REPLACES)
                            ? script().backup(Instant.ofEpochMilli(id).toString())
                            : null;
            script().unpack(archive, backup).forEach(call::step);
        } finally {
            Files.delete(archive);
        }
    }

    /**
     * Lets that node's versions of the files become those of the module, or be replaced by them.
     */
    public void choose(String node, String module, List<String> files, boolean claims)
            throws IOException, CommandFailed {
        var request =
                ServiceOperations.CHOOSE_FILES
                        .forModule(module)
                        .with(ServiceOperations.CHOSEN, files)
                        .with(ServiceOperations.CLAIMS, claims);
        String _ = context.client().run(node, request, TIMEOUT);
    }

    /** Lets that node update its copies now. */
    void sync(String node, String module) throws IOException, CommandFailed {
        String _ =
                context.client().run(node, ServiceOperations.SYNC_FILES.forModule(module), TIMEOUT);
    }
}
