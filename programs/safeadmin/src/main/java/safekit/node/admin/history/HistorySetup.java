package safekit.node.admin.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.HistoryOperations;
import safekit.api.catalog.ModuleOperations;
import safekit.api.catalog.ReleaseOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.history.PointValue;
import safekit.core.config.module.ModuleConfig;
import safekit.core.replication.replica.HistoryPlan;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.linux.file.FileTree;
import safekit.linux.file.VolumeSpace;
import safekit.node.admin.encryption.EncryptionComparison;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.replica.store.StoreVolume;
import safekit.node.admin.restore.Mirrors;
import safekit.node.admin.restore.RestoreFiles;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.setup.ActiveConfig;
import safekit.node.store.GenerationFile;

/** Turns a history on and off. */
record HistorySetup(Histories histories, StoreKeeper stores, Mirrors mirrors) {
    private static final Duration PREPARE_TIMEOUT = Duration.ofMinutes(10);

    void register(Handlers handlers) {
        handlers.addAction(HistoryOperations.ENABLE, this::enable);
        handlers.add(
                HistoryOperations.DATA_SIZE,
                call -> new PointValue("" + new RestoreFiles(mirrors, call).size().allocated()));
        handlers.add(HistoryOperations.PREPARE, this::prepare);
        handlers.addAction(HistoryOperations.DISABLE, this::disable);
        handlers.addAction(HistoryOperations.DISCARD, this::discard);
        handlers.guard(ReleaseOperations.RELEASE, this::noteStore);
        handlers.guard(ModuleOperations.UNINSTALL, this::noteStore);
    }

    private void enable(Call call) throws IOException, CommandFailed {
        DaemonContext context = histories.context();
        ModuleHome module = context.configured(call);
        ModuleConfig config = ActiveConfig.read(module);
        CommandFailed.require(
                !config.directories().isEmpty() && Files.notExists(module.replicaSite()),
                "only a mirror with replicated directories can have a history");
        HistoryPlan before = histories.find(module.name());
        HistoryPlan wanted = planned(before, module, call);
        CommandFailed.require(
                FreedDirectories.of(config).stream()
                        .noneMatch(Path.of(wanted.directory())::startsWith),
                "--store must be outside the replicated directories");
        long data = 0;
        for (String node :
                context.nodes().of(module).stream().filter(histories.nodes()::isOnline).toList()) {
            var size = HistoryOperations.DATA_SIZE.forModule(module.name());
            data =
                    Math.max(
                            data,
                            Long.parseLong(
                                    histories.nodes().ask(node, size, PREPARE_TIMEOUT).value()));
        }
        HistoryPlan plan = wanted.in(prepareThere(wanted, data, true));
        EncryptionComparison.refuse(
                new EncryptionComparison(context, module.name(), config).sendingTo(plan.store()));
        String _ = prepareThere(plan, data, false);
        histories.set(module.name(), plan);
        histories.entries().distribute(call);
        if (before != null
                && !(before.node().equals(plan.node())
                        && before.directory().equals(plan.directory()))) {
            call.warnWithLabel(
                    "the earlier recovery points stay in %s on %s. Delete their file when you no longer need them"
                            .formatted(before.directory(), before.node()));
        }
        call.step(
                "%s keeps the history of %s in %s, which grows to at most %s. See it with: safekit point list -m %2$s"
                        .formatted(
                                plan.node(),
                                plan.module(),
                                plan.directory(),
                                plan.maxGibibytes() == 0
                                        ? "half of the free space"
                                        : plan.maxGibibytes() + " GiB"));
    }

    private HistoryPlan planned(@Nullable HistoryPlan before, ModuleHome module, Call call)
            throws IOException, CommandFailed {
        List<String> pair = histories.context().nodes().of(module);
        String node;
        if (call.has(HistoryOperations.NODE)) {
            node = call.get(HistoryOperations.NODE).strip();
            CommandFailed.require(
                    pair.contains(node),
                    "'%s' is not a node of %s. For a third node, see safekit help replica add"
                            .formatted(node, module.name()));
        } else if (before != null && pair.contains(before.node())) {
            node = before.node();
        } else {
            boolean isSecondary = histories.context().states().isSecondary(module.name());
            node = isSecondary ? histories.nodes().own() : mirrors.peer(module.name());
        }
        HistoryPlan old =
                before != null
                        ? before
                        : new HistoryPlan(
                                module.name(), node, "", ReplicaPlan.DEFAULT_KEEP_HOURS, 0);
        var plan =
                new HistoryPlan(
                        module.name(),
                        node,
                        Path.of(
                                        Objects.requireNonNullElse(
                                                        call.find(HistoryOperations.STORE),
                                                        old.directory())
                                                .strip())
                                .normalize()
                                .toString(),
                        Objects.requireNonNullElse(
                                call.find(ReplicaOperations.KEEP_HOURS), old.keepHours()),
                        Objects.requireNonNullElse(
                                call.find(HistoryOperations.SIZE), old.maxGibibytes()));
        CommandFailed.require(
                plan.directory().isEmpty() || plan.directory().startsWith("/"),
                "--store needs an absolute path");
        CommandFailed.require(plan.maxGibibytes() >= 0, "--size must not be negative");
        CommandFailed.require(
                plan.keepHours() >= 1 && plan.keepHours() <= ReplicaPlan.MAX_KEEP_HOURS,
                "--keep-hours must be between 1 and " + ReplicaPlan.MAX_KEEP_HOURS);
        return plan;
    }

    private String prepareThere(HistoryPlan plan, long dataBytes, boolean isDryRun)
            throws IOException, CommandFailed {
        var request =
                HistoryOperations.PREPARE
                        .arguments()
                        .with(ReplicaOperations.VALUE, Json.write(plan))
                        .with(HistoryOperations.DATA_BYTES, dataBytes)
                        .with(Common.DRY_RUN, isDryRun);
        try {
            return histories.nodes().ask(plan.node(), request, PREPARE_TIMEOUT).value();
        } catch (CommandFailed failed) {
            throw new CommandFailed(
                            failed.problem().code(), plan.node() + " cannot keep the history")
                    .because(failed.sentence());
        }
    }

    private PointValue prepare(Call call) throws IOException, CommandFailed {
        HistoryPlan plan = Json.read(HistoryPlan.class, call.get(ReplicaOperations.VALUE));
        Home home = histories.context().home();
        if (call.has(Common.DRY_RUN)) {
            return new PointValue(
                    plan.directory().isEmpty() ? home.var() + "-history" : plan.directory());
        }
        var volume = StoreVolume.of(plan.store());
        long data = call.get(HistoryOperations.DATA_BYTES);
        long size = HistoryPlan.initialBytes(data);
        if (Files.notExists(volume.file())) {
            // A node that has never been paired may still have to receive the data.
            boolean hasData = GenerationFile.hasData(home.module(plan.module()).generationSlots());
            requireRoom(plan, size, hasData ? 0 : data);
        }
        volume.prepareFile(size);
        return new PointValue(plan.directory());
    }

    private static void requireRoom(HistoryPlan plan, long size, long expectedBytes)
            throws IOException, CommandFailed {
        Path existing = Path.of(plan.directory());
        while (Files.notExists(existing)) {
            existing = FileTree.parent(existing);
        }
        VolumeSpace space = VolumeSpace.of(existing);
        long allowed =
                plan.maxBytes(
                        0,
                        new HistoryPlan.Volume(
                                space.totalBytes(),
                                Math.max(0, space.freeBytes() - expectedBytes)));
        if (size > allowed) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "the store needs %d MiB, but may take only %d MiB in %s"
                                    .formatted(size >> 20, allowed >> 20, plan.directory()))
                    .advise("choose another volume with --store, or allow more with --size");
        }
    }

    private void disable(Call call) throws IOException, CommandFailed {
        String module = call.module();
        HistoryPlan plan = histories.find(module);
        if (plan == null) {
            call.step(histories.context().installed(call).name() + " has no history");
            return;
        }
        boolean deletes = call.has(ReplicaOperations.DELETE);
        if (deletes && !histories.nodes().isOnline(plan.node())) {
            throw new CommandFailed(Code.UNREACHABLE, plan.node() + " cannot be reached")
                    .advise("without --delete, the command leaves its recovery points there");
        }
        histories.set(module, null);
        histories.entries().distribute(call);
        if (deletes) {
            histories
                    .nodes()
                    .run(
                            plan.node(),
                            HistoryOperations.DISCARD
                                    .arguments()
                                    .with(ReplicaOperations.VALUE, Json.write(plan)));
        }
        call.step(
                (deletes
                                ? "%s no longer has a history. Its recovery points were deleted from %s on %s"
                                : "%s no longer has a history. Its recovery points stay in %s on %s, until you delete their file")
                        .formatted(module, plan.directory(), plan.node()));
    }

    private void discard(Call call) throws IOException, CommandFailed {
        HistoryPlan plan = Json.read(HistoryPlan.class, call.get(ReplicaOperations.VALUE));
        stores.withoutReceiver(
                plan.module(),
                () -> {
                    CommandFailed.require(
                            histories.find(plan.module()) == null, "the history is still in use");
                    var _ = stores.reconcile(plan.module());
                    StoreVolume.of(plan.store()).delete();
                });
    }

    private void noteStore(Call call) throws IOException {
        HistoryPlan plan = histories.find(call.module());
        if (plan != null) {
            call.hint(
                    "The history of %1$s stays on %2$s. To delete it, run: safekit point disable --delete -m %1$s"
                            .formatted(plan.module(), plan.node()));
        }
    }
}
