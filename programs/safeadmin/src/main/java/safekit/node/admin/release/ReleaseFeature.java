package safekit.node.admin.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Operation;
import safekit.api.Problem.Code;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.DeliveryOperations;
import safekit.api.catalog.ModuleOperations;
import safekit.api.catalog.ReleaseOperations;
import safekit.api.catalog.ReplicationOperations;
import safekit.api.release.ReleaseFacts;
import safekit.api.release.ReleaseOutput;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.status.Condition;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.GenerationSlots;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.ha.release.ReleaseChoice;
import safekit.core.ha.release.ReleaseChoice.Accepted;
import safekit.core.replication.volume.WrongVolume;
import safekit.linux.clock.BootId;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.module.ChangeRecord;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.platform.supervision.StartObstacle;
import safekit.node.admin.platform.volume.Volumes;
import safekit.node.home.ModuleHome;
import safekit.node.store.GenerationFile;

/** Does this node's part in a release. Each task can be repeated. */
public record ReleaseFeature(DaemonContext context) implements Feature {
    enum Task {
        READ_RECORD,
        WRITE_RECORD,
        PLAN,
        STOP,
        /** Stores the choice. From then on the module cannot start. */
        COMMIT,
        APPLY,
        UNINSTALL
    }

    @Override
    public void register(Handlers handlers) {
        handlers.add(ReleaseOperations.RELEASE, call -> new ReleaseRun(context, call).run());
        handlers.add(ReleaseOperations.FACTS, this::facts);
        handlers.add(ReleaseOperations.STEP, call -> new ReleaseOutput(step(call)));
        handlers.add(ReleaseOperations.COPY, this::copy);
        // A configuration would take the application's services over again.
        for (Operation<?> each : List.of(ModuleOperations.CONFIG, DeliveryOperations.CHECK)) {
            handlers.guard(each, this::refuseDuringRelease);
        }
    }

    @Override
    public List<StartObstacle> startObstacles(ModuleHome module, ModuleCommand command) {
        String reason =
                "it is being released. If that was interrupted, finish it with safekit module release -m "
                        + module.name();
        return Files.exists(module.releasing())
                ? List.of(new StartObstacle(StartObstacle.Kind.LEAVES_THE_CLUSTER, reason))
                : List.of();
    }

    @Override
    public void prepareStart(ModuleHome module, ModuleConfig config)
            throws IOException, CommandFailed {
        new ReleaseScript(module, config).reclaim();
    }

    private void refuseDuringRelease(Call call) throws CommandFailed {
        if (Files.exists(home(call).releasing())) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "the module %s is being released".formatted(call.module()))
                    .advise("finish that with %s", "safekit module release -m " + call.module());
        }
    }

    private ModuleHome home(Call call) throws CommandFailed {
        return context.home().module(Modules.valid(call.module()));
    }

    private ReleaseOutput copy(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        boolean replicates =
                !context.modules().requiredConfig(module.name()).directories().isEmpty();
        return new ReleaseOutput(
                (replicates ? Condition.copy(generation(module), false) : Condition.Copy.NONE)
                        .name());
    }

    private static GenerationRecord generation(ModuleHome module) throws IOException {
        return Files.exists(module.generationSlots())
                ? GenerationFile.read(module.generationSlots())
                : GenerationRecord.empty(0);
    }

    private static @Nullable Accepted begun(ModuleHome module) throws IOException {
        return Files.exists(module.releasing())
                ? Json.read(Accepted.class, Files.readString(module.releasing()))
                : null;
    }

    private ReleaseFacts facts(Call call) throws IOException, CommandFailed {
        ModuleHome module = home(call);
        ModuleConfig config = context.modules().active(module.name());
        Accepted begun = begun(module);
        if (config == null) {
            return new ReleaseFacts(
                    begun == null ? null : ModuleState.STOP,
                    false,
                    false,
                    List.of(),
                    null,
                    false,
                    null,
                    begun);
        }
        DisplayState state = context.states().of(module.name());
        GenerationRecord data = generation(module);
        return new ReleaseFacts(
                state.state(),
                state.isReady(),
                config.mode() == Mode.MIRROR,
                context.nodes().of(module),
                config.directories().isEmpty()
                        ? null
                        : Base64.getEncoder().encodeToString(GenerationSlots.encode(2, data)),
                data.boot().holds(BootId.read(), 0),
                defect(module, config),
                begun);
    }

    private @Nullable String defect(ModuleHome module, ModuleConfig config) throws IOException {
        if (Files.exists(module.restoring())) {
            return "the restore of a backup has not finished";
        }
        if (Files.exists(module.rollbackPatch())) {
            return "a rollback is not complete, and the module's next start finishes it";
        }
        return context.runs(module.name())
                ? null
                : Volumes.inspect(module, config).wrong().stream()
                        .map(WrongVolume::explanation)
                        .findFirst()
                        .orElse(null);
    }

    private String step(Call call) throws IOException, CommandFailed {
        ModuleHome module = home(call);
        String value = call.text(ReleaseOperations.VALUE);
        var record = new ChangeRecord(module);
        switch (Task.valueOf(call.get(ReleaseOperations.TASK))) {
            case READ_RECORD -> {
                return record.pack();
            }
            case WRITE_RECORD -> record.unpack(value);
            case PLAN -> {
                context.handlers().runGuards(ModuleOperations.UNINSTALL, call);
                return script("plan", Json.read(Accepted.class, value), call);
            }
            case STOP -> {
                if (begun(module) == null) {
                    context.handlers().invoke(ControlOperations.STOP, module.name(), call);
                    context.handlers().invoke(ControlOperations.WAITSTOP, module.name(), call);
                }
            }
            case COMMIT ->
                    context.supervisor()
                            .whileStopped(module.name(), () -> commit(module, value, call));
            case APPLY -> {
                return apply(module, Json.read(Accepted.class, value), call);
            }
            case UNINSTALL -> {
                return uninstall(module, call);
            }
        }
        return "";
    }

    /** Makes --keep-settings apply when the release is continued without it. */
    private static Path keepMark(ModuleHome module) {
        return module.userVar().resolve("release.keep-settings");
    }

    private static void commit(ModuleHome module, String choice, Call call)
            throws IOException, CommandFailed {
        Accepted begun = begun(module);
        if (begun != null
                && !Objects.equals(begun.target(), Json.read(Accepted.class, choice).target())) {
            throw new CommandFailed(Code.CONFLICT, "another release has chosen a different node");
        }
        if (call.has(ReleaseOperations.KEEP_SETTINGS)) {
            DurableFile.write(keepMark(module), "");
        }
        DurableFile.write(module.releasing(), choice);
    }

    private String apply(ModuleHome module, Accepted choice, Call call)
            throws IOException, CommandFailed {
        ModuleConfig config = context.modules().active(module.name());
        boolean retires =
                choice.part(context.cluster().required().ownNode()) == ReleaseChoice.Part.RETIRE;
        if (config != null && !config.directories().isEmpty() && !retires) {
            // A volume can be missing after the reboot that has interrupted a release.
            String defect = defect(module, config);
            if (defect != null) {
                throw new CommandFailed(Code.CONFLICT, defect);
            }
            context.handlers().invoke(ReplicationOperations.RFS_OPEN, module.name(), call);
        }
        var steps = new StringBuilder();
        context.supervisor()
                .whileStopped(module.name(), () -> steps.append(script("apply", choice, call)));
        return steps.toString();
    }

    /** A module without a configuration was interrupted in the last step, its uninstallation. */
    private String script(String action, Accepted choice, Call call)
            throws IOException, CommandFailed {
        ModuleConfig config = context.modules().active(call.module());
        return config == null
                ? ""
                : new ReleaseScript(home(call), config)
                        .run(
                                action,
                                choice,
                                context.cluster().required(),
                                call.has(ReleaseOperations.KEEP_SETTINGS)
                                        || Files.exists(keepMark(home(call))),
                                call);
    }

    private String uninstall(ModuleHome module, Call call) throws IOException, CommandFailed {
        new ChangeRecord(module).delete();
        if (Files.exists(module.current())) {
            context.handlers().invoke(ModuleOperations.UNINSTALL, module.name(), call);
        } else {
            FileTree.deleteAround(module.quarantine());
        }
        return Files.exists(module.quarantine())
                ? "Note: the files that resyncs have replaced stay in " + module.quarantine()
                : "";
    }
}
