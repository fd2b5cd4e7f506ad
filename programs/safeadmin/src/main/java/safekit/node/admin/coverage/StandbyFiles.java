package safekit.node.admin.coverage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ServiceOperations;
import safekit.api.config.FileDigests;
import safekit.core.base.ModuleState;
import safekit.core.config.module.replication.Paths;
import safekit.core.replication.coverage.UsedFiles;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.linux.file.PinnedPath;
import safekit.linux.process.Program;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.module.EditableFiles;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.module.PathAccount;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.disk.PrivateFile;
import safekit.node.home.ModuleHome;
import safekit.node.setup.PairFile;

/** Compares unreplicated files with another node, and copies them there. */
public record StandbyFiles(DaemonContext context) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int FILES_PER_REQUEST = 200;
    private static final int CHUNK_BYTES = 256 << 10;
    private static final int HASHED_BYTES = 1 << 20;
    private static final String ABSENT = "-";
    private static final String PENDING = "files-to-copy";

    public void register(Handlers handlers) {
        handlers.addAction(ServiceOperations.COPY_FILES, this::copyFiles);
        handlers.addAction(ServiceOperations.RECEIVE_FILES, this::receive);
        handlers.add(
                ServiceOperations.DIGESTS,
                call -> new FileDigests(digests(call.get(ServiceOperations.FILES))));
    }

    /** SafeKit's own directories, and those that any module replicates. */
    public static List<String> covered(DaemonContext context) throws IOException {
        var paths = new ArrayList<>(List.of(context.home().safe(), context.home().var()));
        for (String module : context.modules().configured()) {
            paths.addAll(FreedDirectories.of(context.modules().readable(module)));
        }
        return paths.stream().map(each -> Findings.realPath(each.toString())).toList();
    }

    /**
     * Those of this node's files that the peer lacks or has in another version, and likewise the
     * packages that it lacks. A path that ends with a slash only has to be a directory.
     */
    public List<String> differing(String peer, List<String> items)
            throws IOException, CommandFailed {
        var found = new ArrayList<String>();
        for (List<String> part :
                items.stream().gather(Gatherers.windowFixed(FILES_PER_REQUEST)).toList()) {
            List<String> own = digests(part);
            List<String> theirs =
                    context.client()
                            .ask(
                                    peer,
                                    ServiceOperations.DIGESTS
                                            .arguments()
                                            .with(ServiceOperations.FILES, part),
                                    NodeClient::request,
                                    NodeClient.after(TIMEOUT))
                            .digests();
            IntStream.range(0, part.size())
                    .filter(
                            at ->
                                    !own.get(at).equals(ABSENT)
                                            && !own.get(at).equals(theirs.get(at)))
                    .mapToObj(part::get)
                    .forEach(found::add);
        }
        return found;
    }

    private static List<String> digests(List<String> items) throws IOException {
        List<String> installed =
                items.stream().allMatch(each -> each.startsWith("/"))
                        ? List.of()
                        : PackagedFiles.installed();
        var digests = new ArrayList<String>();
        for (String item : items) {
            if (!item.startsWith("/")) {
                digests.add(installed.contains(item) ? item : ABSENT);
            } else if (item.endsWith("/")) {
                digests.add(Files.isDirectory(Path.of(item)) ? "directory" : ABSENT);
            } else {
                digests.add(digest(Path.of(item)));
            }
        }
        return digests;
    }

    private static String digest(Path named) throws IOException {
        try {
            if (named.getNameCount() == 0) {
                return ABSENT;
            }
            PathAccount.Target parent = PathAccount.resolve(FileTree.parent(named));
            Path file = parent.path().resolve(named.getFileName());
            if (parent.isTrusted() && Files.isSymbolicLink(file)) {
                return "link to " + Files.readSymbolicLink(file);
            }
            if (!parent.isTrusted() || !Files.isRegularFile(file)) {
                return ABSENT;
            }
            return Files.size(file)
                    + " "
                    + EditableFiles.signature(PinnedPath.read(file, HASHED_BYTES));
        } catch (FileSystemException | PinnedPath.UntrustedLink replaced) {
            return ABSENT;
        }
    }

    public Optional<String> peerOf(ModuleHome module) throws IOException, CommandFailed {
        String self = context.cluster().required().ownNode();
        return PairFile.read(module).nodes().stream()
                .filter(node -> !node.equals(self))
                .findFirst();
    }

    private void copyFiles(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        String peer =
                peerOf(module)
                        .orElseThrow(
                                () ->
                                        new CommandFailed(
                                                Code.CONFLICT,
                                                module.name()
                                                        + " is not a mirror that has run on two nodes"));
        var files = new ArrayList<String>();
        for (String typed : call.get(ServiceOperations.FILES)) {
            files.add(copyable(Path.of(typed)));
        }
        List<String> differing = differing(peer, files);
        if (differing.isEmpty()) {
            call.step(peer + " has the same files already.");
        } else {
            send(peer, asEntries(differing), true).forEach(call::step);
        }
    }

    private String copyable(Path file) throws IOException, CommandFailed {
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
        if (UsedFiles.belongsToNode(real)
                || covered(context).stream().anyMatch(each -> Paths.contains(each, real))) {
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
     * Until the first start has chosen a source, the other node's versions may be the right ones.
     */
    public static void copyOncePrimary(ModuleHome module, List<String> files) throws IOException {
        if (!files.isEmpty()) {
            DurableFile.write(module.userVar().resolve(PENDING), String.join("\n", files) + "\n");
        }
    }

    /**
     * Carries out {@link #copyOncePrimary}, or drops it on a secondary. Returns what was copied.
     *
     * @param attempted gets the files before the copy, which is not repeated after a failure
     */
    public List<String> copyPending(ModuleHome module, Consumer<List<String>> attempted)
            throws IOException, CommandFailed {
        Path list = module.userVar().resolve(PENDING);
        synchronized (StandbyFiles.class) {
            ModuleState state =
                    Files.exists(list)
                            ? context.states().of(module.name()).state()
                            : ModuleState.STOP;
            if (state != ModuleState.PRIM && state != ModuleState.SECOND) {
                return List.of();
            }
            List<String> files = state == ModuleState.PRIM ? Files.readAllLines(list) : List.of();
            Files.delete(list);
            attempted.accept(files);
            String peer =
                    peerOf(module).orElseThrow(() -> new IOException("the other node is unknown"));
            return send(peer, asEntries(differing(peer, files)), true);
        }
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
        // Other accounts choose names, and each line is an order for the script.
        if (entries.stream().anyMatch(each -> each.contains("\n"))) {
            throw CommandFailed.invalid("the files cannot be copied")
                    .because("one of their paths contains a line break");
        }
        Path archive = Files.createTempFile(context.home().var(), "copy", ".tar.gz");
        try (InputStream in = Files.newInputStream(archive)) {
            String _ = run(script("pack", archive).input(String.join("\n", entries) + "\n"));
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
                                .askText(
                                        peer,
                                        NodeClient.request(
                                                request.with(ServiceOperations.CHUNK, chunk)),
                                        TIMEOUT);
            }
            return context.client()
                    .askText(peer, NodeClient.request(request), TIMEOUT)
                    .lines()
                    .toList();
        } finally {
            Files.delete(archive);
        }
    }

    /** A request without a chunk ends the transfer. */
    private void receive(Call call) throws IOException, CommandFailed {
        long id = call.get(ServiceOperations.TRANSFER);
        Path archive = context.home().var().resolve("copy-" + id + ".tar.gz");
        PrivateFile.ensure(archive);
        if (call.has(ServiceOperations.CHUNK)) {
            Files.write(archive, call.get(ServiceOperations.CHUNK), StandardOpenOption.APPEND);
            return;
        }
        Path backup = context.home().var().resolve("replaced-files/" + Instant.ofEpochMilli(id));
        try {
            run(script("unpack", archive)
                            .arguments(
                                    List.of(
                                            call.has(ServiceOperations.REPLACES)
                                                    ? backup.toString()
                                                    : "")))
                    .lines()
                    .forEach(call::step);
        } finally {
            Files.delete(archive);
        }
    }

    private Program script(String action, Path archive) {
        return Program.of(
                context.home().bin().resolve("copy-files").toString(), action, archive.toString());
    }

    private static String run(Program script) throws IOException, CommandFailed {
        Program.Result result = script.run(TIMEOUT);
        if (!result.succeeded()) {
            throw new CommandFailed(Code.FAILED, "the files cannot be copied")
                    .because(result.killed() ? "it takes too long" : result.errors().strip());
        }
        return result.output();
    }
}
