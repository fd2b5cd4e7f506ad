package safekit.node.admin.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ReplicationOperations;
import safekit.api.replication.ResyncPolicy;
import safekit.core.ha.generation.ClientUse;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.PolicyTransitions;
import safekit.core.ha.generation.SyncPolicy;
import safekit.linux.file.DurableFile;
import safekit.linux.file.LowerTree;
import safekit.linux.mount.WriteProtection;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.admin.platform.supervision.ExclusiveWork;
import safekit.node.admin.platform.supervision.Supervisor;
import safekit.node.home.ModuleHome;
import safekit.node.store.GenerationFile;

/**
 * Controls the write protection of replicated data, and how the next resync copies
 * (docs/design/resync-policies.md, section 11). For a stopped module these handlers change the
 * {@link GenerationFile generation record}; a running module changes its own.
 */
public record ResyncHandlers(DaemonContext context, Records records) {
    public void register(Handlers handlers) {
        handlers.addAction(ReplicationOperations.RFS_OPEN, this::open);
        handlers.addAction(ReplicationOperations.RFS_CLOSE, this::close);
        handlers.add(ReplicationOperations.RFSSYNC, this::show);
        handlers.addAction(ReplicationOperations.RFSSYNC_FULL, this::full);
        handlers.addAction(ReplicationOperations.RFSSYNC_EXTERNAL, call -> external(call, true));
        handlers.addAction(ReplicationOperations.RFSSYNC_UNCHECKED, call -> external(call, false));
    }

    // ---- write protection

    /**
     * The generation record is written first, because from then on the extent logs miss changes.
     */
    private void open(Call call) throws IOException, CommandFailed {
        ModuleHome module = replicating(call);
        whileStopped(
                module,
                () -> {
                    if (Files.exists(module.rollbackPatch())) {
                        throw new CommandFailed(
                                        Code.CONFLICT,
                                        "a rollback of %s is not complete".formatted(module.name()))
                                .advise(
                                        "finish it with %s",
                                        "safekit module start -m " + module.name());
                    }
                    change(module, PolicyTransitions::opened);
                    DurableFile.write(module.opened(), "");
                    FreedDirectories.lift(directories(module));
                });
    }

    /** Like {@code rfs open}, for a caller that writes beneath the write protection. */
    public void invalidateLogs(ModuleHome module) throws IOException, CommandFailed {
        whileStopped(module, () -> change(module, PolicyTransitions::opened));
    }

    /**
     * Marks the data as incomplete, so that only {@code primforce} or a resync makes it usable
     * again.
     *
     * @param isUnrelated whether its ids are dropped, so that the peer never overwrites it unasked
     */
    public void beginOverwrite(ModuleHome module, boolean isUnrelated)
            throws IOException, CommandFailed {
        whileStopped(
                module,
                () ->
                        change(
                                module,
                                known ->
                                        (isUnrelated ? known.forgotten() : known)
                                                .logInvalid()
                                                .receiving()));
        Files.deleteIfExists(module.rollbackPatch());
        DurableFile.syncDirectory(module.userVar());
    }

    /**
     * Records that an administrator has chosen the peer's data, so this node never starts alone.
     */
    public void outdate(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        if (Files.exists(module.generationSlots())) {
            whileStopped(module, () -> change(module, known -> known.stale().with(ClientUse.NONE)));
        }
    }

    private void close(Call call) throws IOException, CommandFailed {
        ModuleHome module = replicating(call);
        whileStopped(module, () -> Files.deleteIfExists(module.opened()));
        if (!known(module).guarded()) {
            call.step("The data was never paired: it stays writable");
        }
    }

    // ---- policies

    private ResyncPolicy show(Call call) throws IOException, CommandFailed {
        ModuleHome module = replicating(call);
        if (!context.runs(module.name())) {
            SyncPolicy policy = known(module).policy();
            return new ResyncPolicy(policy.mode(), policy.role(), policy.uidShown());
        }
        return new ResyncPolicy(
                resource(module, ResyncPolicy.MODE_RESOURCE, call),
                resource(module, ResyncPolicy.ROLE_RESOURCE, call),
                resource(module, ResyncPolicy.BACKUP_RESOURCE, call));
    }

    private String resource(ModuleHome module, String name, Call call)
            throws IOException, CommandFailed {
        return context.askModule(call, module.name(), "get", name).strip();
    }

    private void full(Call call) throws IOException, CommandFailed {
        ModuleHome module = replicating(call);
        if (context.runs(module.name())) {
            sendPolicy(module, SyncPolicy.Kind.FULL, "", true, call);
        } else {
            whileStopped(module, () -> policy(module, PolicyTransitions::full, call.author()));
        }
    }

    private void sendPolicy(
            ModuleHome module, SyncPolicy.Kind kind, String uid, boolean checked, Call call)
            throws IOException, CommandFailed {
        context.askModule(call, module.name(), "policy", kind.name(), uid, checked ? "1" : "0");
    }

    private void external(Call call, boolean checked) throws IOException, CommandFailed {
        ModuleHome module = replicating(call);
        String uid = call.get(ReplicationOperations.BACKUP_ID);
        if (!SyncPolicy.isUid(uid)) {
            throw CommandFailed.invalid("'%s' names no backup".formatted(uid))
                    .because(
                            "expected 1 to %d letters, digits or signs without blank"
                                    .formatted(SyncPolicy.UID_MAX));
        }
        boolean prim = call.get(ReplicationOperations.BACKUP_ROLE).equals("prim");
        if (prim && context.runs(module.name())) {
            sendPolicy(module, SyncPolicy.Kind.PRIM, uid, checked, call);
        } else if (prim) {
            whileStopped(module, () -> backedUp(module, uid, checked, call.author()));
        } else {
            whileStopped(module, () -> restored(module, uid, checked, call.author()));
        }
    }

    private void backedUp(ModuleHome module, String uid, boolean checked, String author)
            throws IOException, CommandFailed {
        if (!known(module).consistent()) {
            throw new CommandFailed(
                    Code.CONFLICT,
                    "the data is inconsistent (stopped during reintegration): no backup can be made");
        }
        for (Path directory : directories(module)) {
            sync(directory);
        }
        policy(module, t -> PolicyTransitions.backedUp(t, uid, checked), author);
        if (checked) {
            Files.deleteIfExists(module.opened());
        }
    }

    /** Syncs a directory, so that after a power failure it has at least what its backup has. */
    private static void sync(Path directory) throws IOException {
        try (LowerTree tree = LowerTree.open(directory)) {
            int result = tree.sync();
            if (result < 0) {
                throw new IOException(directory + " cannot be synced: errno " + -result);
            }
        }
    }

    /**
     * Notes that a backup was restored into the directories. Refuses when they have been protected
     * since the pairing, because nobody can have written into them.
     */
    private void restored(ModuleHome module, String uid, boolean checked, String author)
            throws IOException, CommandFailed {
        boolean again = known(module).policy().kind() == SyncPolicy.Kind.SECOND;
        for (Path directory : directories(module)) {
            if (!again && WriteProtection.raised(directory)) {
                throw new CommandFailed(
                                Code.CONFLICT,
                                directory
                                        + " is protected since it was paired, so no backup can have been restored into it")
                        .advise(
                                "first run %s, then restore the backup",
                                "safekit rfs open -m " + module.name());
            }
        }
        policy(module, t -> PolicyTransitions.restored(t, uid, checked), author);
        if (checked) {
            Files.deleteIfExists(module.opened());
        }
    }

    // ---- a stopped module

    private ModuleHome replicating(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        if (directories(module).isEmpty()) {
            throw new CommandFailed(
                    Code.UNSUPPORTED, "the module " + module.name() + " replicates no directory");
        }
        return module;
    }

    private List<Path> directories(ModuleHome module) throws IOException {
        return FreedDirectories.of(context.modules().active(module.name()));
    }

    /**
     * Does work on the generation record of a stopped module. Nobody else has the generation record
     * open meanwhile. Afterwards the directories are protected as the new generation record says.
     */
    private void whileStopped(ModuleHome module, ExclusiveWork work)
            throws IOException, CommandFailed {
        Supervisor supervisor = context.supervisor();
        supervisor.whileStopped(
                module.name(),
                () -> {
                    supervisor.configurationChanged(module.name(), false);
                    try {
                        work.run();
                    } finally {
                        supervisor.configurationChanged(module.name(), true);
                    }
                });
    }

    private void policy(ModuleHome module, UnaryOperator<GenerationRecord> moment, String author)
            throws IOException, CommandFailed {
        SyncPolicy policy = change(module, moment).policy();

        records.setResource(module.name(), ResyncPolicy.MODE_RESOURCE, policy.mode(), author);
        records.setResource(module.name(), ResyncPolicy.ROLE_RESOURCE, policy.role(), author);
        records.setResource(module.name(), ResyncPolicy.BACKUP_RESOURCE, policy.uidShown(), author);
    }

    private static GenerationRecord change(
            ModuleHome module, UnaryOperator<GenerationRecord> moment)
            throws IOException, CommandFailed {
        try (GenerationFile file = generation(module)) {
            file.write(moment.apply(file.generation()));
            return file.generation();
        }
    }

    private static GenerationRecord known(ModuleHome module) throws IOException, CommandFailed {
        try (GenerationFile file = generation(module)) {
            return file.generation();
        }
    }

    /**
     * Opens the generation record. It exists from the time when the module was configured in a
     * cluster.
     */
    private static GenerationFile generation(ModuleHome module) throws IOException, CommandFailed {
        if (Files.notExists(module.generationSlots())) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "the module %s has no replication state".formatted(module.name()))
                    .advise("configure the cluster and the module");
        }
        return GenerationFile.open(module.generationSlots(), GenerationRecord.empty(0));
    }
}
