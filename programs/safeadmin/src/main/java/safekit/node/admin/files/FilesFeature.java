package safekit.node.admin.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.ChangeOperations;
import safekit.api.catalog.ServiceOperations;
import safekit.api.control.ChangePlan;
import safekit.core.base.ModuleState;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.config.module.replication.Rfs;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.replication.coverage.NodePaths;
import safekit.core.replication.coverage.SyncedFile.Standing;
import safekit.linux.concurrent.PeriodicTask;
import safekit.linux.mount.Mount;
import safekit.linux.mount.MountTable;
import safekit.node.admin.coverage.StandbyFiles;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;

/** {@code module copy-files}, and the synced files of this node's modules. */
public final class FilesFeature implements Feature {
    private final DaemonContext context;
    private final ProblemBoard board;
    private final FileTransfer transfer;
    private final Map<String, SyncedFiles> stores = new ConcurrentHashMap<>();

    public FilesFeature(DaemonContext context, ProblemBoard board) {
        this.context = context;
        this.board = board;
        transfer = new FileTransfer(context);
    }

    @Override
    public void register(Handlers handlers) {
        handlers.addAction(ServiceOperations.COPY_FILES, this::copy);
        handlers.addAction(ServiceOperations.RECEIVE_FILES, transfer::receive);
        handlers.addAction(ServiceOperations.CHOOSE_FILES, this::choose);
        handlers.addAction(ServiceOperations.SYNC_FILES, call -> sync(call.module()));
    }

    @Override
    public void start() {
        board.addSource("the synced files", this::syncAll);
        board.addSource("the node's own directories", this::replicatedNodePaths);
        var users = new LaterUsers(context, this);
        new PeriodicTask("protect new users", LaterUsers.INTERVAL, users::protectAll)
                .startAfter(LaterUsers.INTERVAL);
    }

    private List<Problem> replicatedNodePaths() throws IOException {
        var problems = new ArrayList<Problem>();
        for (String module : context.modules().configured()) {
            Optional.ofNullable(context.modules().readable(module)).stream()
                    .flatMap(config -> config.directories().stream())
                    .map(ReplicatedDirectory::directory)
                    .filter(NodePaths::forbidsReplication)
                    .forEach(each -> problems.add(NodePaths.replicated(module, each)));
        }
        return problems;
    }

    public SyncedFiles of(Path store) {
        return stores.computeIfAbsent(
                String.valueOf(store.getFileName()), name -> new SyncedFiles(context.home(), name));
    }

    private Optional<Path> storeOf(String module) {
        return Optional.ofNullable(context.modules().readable(module))
                .map(ModuleConfig::rfs)
                .flatMap(Rfs::fileStore)
                .map(Path::of);
    }

    /** The paths of a module's synced files. */
    public Set<String> pathsOf(String module) throws IOException {
        Path store = storeOf(module).orElse(null);
        return store == null
                ? Set.of()
                : new FileStore(store, new CopyScript(context.home())).versions().keySet();
    }

    /** The same, after the peer has updated its copies. */
    public Set<String> syncedWith(String module, String peer) throws IOException, CommandFailed {
        Set<String> paths = pathsOf(module);
        if (!paths.isEmpty()) {
            transfer.sync(peer, module);
        }
        return paths;
    }

    private List<Problem> syncAll() throws IOException {
        var problems = new ArrayList<Problem>();
        for (String module : context.modules().configured()) {
            problems.addAll(sync(module));
        }
        return problems;
    }

    private List<Problem> sync(String module) throws IOException {
        ModuleConfig config = context.runs(module) ? context.modules().readable(module) : null;
        Rfs rfs = config == null ? null : config.rfs();
        Path store = rfs == null ? null : rfs.fileStore().map(Path::of).orElse(null);
        if (rfs == null || store == null) {
            return List.of();
        }
        boolean isPrimary = isWritable(store);
        // In any other state, the store may be outdated or in the middle of a resync.
        if (!isPrimary && !context.states().isSecondary(module)) {
            if (context.states().of(module).state() == ModuleState.SECOND) {
                of(store).stepDown();
            }
            return List.of();
        }
        try {
            return of(store).sync(module, store, isPrimary, rfs.localPaths());
        } catch (IOException e) {
            if (isPrimary == isWritable(store)) {
                throw e;
            }
            return List.of(); // The roles have changed meanwhile.
        }
    }

    private static boolean isWritable(Path store) throws IOException {
        Mount top = MountTable.read().top(store);
        return top != null && top.type().equals(MountTable.REPLICATED) && !top.isSnapshot();
    }

    /** Creates the store of a module that is about to get one. */
    private void choose(Call call) throws IOException, CommandFailed {
        String module = Modules.valid(call.module());
        Path store = storeOf(module).orElse(null);
        if (store == null) {
            store = Path.of(ReplicatedDirectory.fileStoreOf(module));
            for (String each : context.modules().configured()) {
                CommandFailed.require(
                        !FreedDirectories.of(context.modules().active(each)).contains(store),
                        "the module %s replicates %s already".formatted(each, store));
            }
            of(store).reset(store);
        }
        of(store)
                .choose(
                        store,
                        Objects.requireNonNullElse(call.find(ServiceOperations.CHOSEN), List.of()),
                        call.has(ServiceOperations.CLAIMS) ? Standing.CLAIMED : Standing.YIELDED);
        var _ = sync(module);
    }

    private void copy(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        var files = new ArrayList<String>();
        for (String typed : call.get(ServiceOperations.FILES)) {
            files.add(transfer.copyable(Path.of(typed)));
        }
        boolean hasPeer = Files.notExists(module.replicaSite());
        if (hasPeer && storeOf(module.name()).isEmpty()) {
            addStore(module, call);
        }
        Path store = storeOf(module.name()).orElse(null);
        if (store != null) {
            claim(module, store, files, hasPeer, call);
        } else if (hasPeer) {
            String _ = copyToPeer(module, files, false, call);
        }
        if (store != null) {
            call.step("Later changes on the primary are copied automatically.");
        } else {
            call.hint(
                    "Repeat this after each change, or see \"Synced files\" in the manual's page on unreplicated data.");
        }
        board.refresh();
    }

    /** If that is not possible now without an interruption, the files are copied only once. */
    private void addStore(ModuleHome module, Call call) throws IOException, CommandFailed {
        String name = module.name();
        String peer = context.nodes().peerOf(module).orElse(null);
        if (peer == null || context.modules().requiredConfig(name).directories().isEmpty()) {
            return;
        }
        var add =
                ChangeOperations.ADD_DIRECTORY
                        .forModule(name)
                        .with(ChangeOperations.DIRECTORY, ReplicatedDirectory.fileStoreOf(name));
        try {
            for (String node : List.of(context.cluster().required().ownNode(), peer)) {
                transfer.choose(node, name, List.of(), false);
            }
            ChangePlan plan =
                    context.handlers().invoke(add.with(Common.DRY_RUN_OPTION, true), call);
            CommandFailed.require(
                    plan.active().isEmpty() && plan.restarts().isEmpty(),
                    "adding its store would interrupt the application");
        } catch (CommandFailed notNow) {
            call.warnWithLabel("%s cannot sync files yet: %s".formatted(name, notNow.sentence()));
            return;
        }
        call.step("Adding the store of the synced files. The application keeps running.");
        ChangePlan _ = context.handlers().invoke(add.with(ChangeOperations.YES, true), call);
    }

    /** Makes this node's versions those of the module. */
    private void claim(
            ModuleHome module, Path store, List<String> files, boolean hasPeer, Call call)
            throws IOException, CommandFailed {
        String name = module.name();
        for (String file : files) {
            CommandFailed.require(
                    !SyncedFiles.isLocal(
                            file,
                            context.modules().requiredConfig(name).replication().localPaths()),
                    "%s is declared local: first remove that <local> element from the module's userconfig.xml"
                            .formatted(file));
        }
        boolean serves = isWritable(store);
        // The primary comes first, or the secondary would get the earlier version back.
        if (hasPeer && !serves) {
            transfer.choose(copyToPeer(module, files, true, call), name, files, true);
        }
        transfer.choose(context.cluster().required().ownNode(), name, files, true);
        if (hasPeer && serves) {
            try {
                transfer.choose(copyToPeer(module, files, false, call), name, files, true);
            } catch (CommandFailed failed) {
                if (failed.problem().code() != Code.UNREACHABLE) {
                    throw failed;
                }
                call.warnWithLabel(
                        "the other node gets the files when it has resynced: " + failed.sentence());
            }
        }
    }

    /**
     * Returns the peer.
     *
     * @param all also those that seem equal, because the comparison ignores ACLs and reads little
     */
    private String copyToPeer(ModuleHome module, List<String> files, boolean all, Call call)
            throws IOException, CommandFailed {
        var standby = new StandbyFiles(context);
        String peer = context.nodes().peerOf(module).orElse(null);
        if (peer == null) {
            throw new CommandFailed(
                    Code.CONFLICT, module.name() + " is not a mirror that has run on two nodes");
        }
        List<String> differing = all ? files : standby.differing(peer, files);
        if (differing.isEmpty()) {
            call.step(peer + " has the same files already.");
        }
        transfer.send(peer, FileTransfer.asEntries(differing), true).forEach(call::step);
        return peer;
    }
}
