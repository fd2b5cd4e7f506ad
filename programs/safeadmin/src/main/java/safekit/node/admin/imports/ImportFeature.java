package safekit.node.admin.imports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.ReplicationOperations;
import safekit.api.control.ControlPlan;
import safekit.api.job.JobSummary;
import safekit.core.base.ModuleState;
import safekit.core.config.Finding;
import safekit.core.config.IpAddress;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.ApplicationKind.Hook;
import safekit.core.config.module.network.Arbiter;
import safekit.core.config.module.replication.Image;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.status.PendingImport;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.linux.file.DurableFile;
import safekit.node.admin.config.local.ChangeTrial;
import safekit.node.admin.config.local.ProtectionCheck;
import safekit.node.admin.control.NodeControl;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.module.SetupScript;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.supervision.BootStarts;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;
import safekit.node.store.GenerationFile;

/** Copies a source for {@code init}, and hands it over in the first {@code prim}. Thread-safe. */
public final class ImportFeature implements Feature {
    private final DaemonContext context;
    private final ProblemBoard board;
    private final BootStarts boots;

    /** The modules whose script is running. */
    private final Set<String> copying = ConcurrentHashMap.newKeySet();

    public ImportFeature(DaemonContext context, ProblemBoard board, BootStarts boots) {
        this.context = context;
        this.board = board;
        this.boots = boots;
    }

    @Override
    public void register(Handlers handlers) {
        board.addSource("the imports", this::problems);
    }

    private List<Problem> problems() throws IOException {
        var problems = new ArrayList<Problem>();
        for (String name : context.modules().configured()) {
            if (copying.contains(name) || (isPending(name) && imports(name) && isIdle(name))) {
                problems.add(PendingImport.problem(name, copying.contains(name)));
            }
        }
        return problems;
    }

    private boolean imports(String name) {
        return context.modules().hasHook(name, Hook.IMPORT);
    }

    private boolean isPending(String name) {
        return Files.exists(context.home().module(name).pendingImport());
    }

    private boolean isIdle(String name) throws IOException {
        ModuleState state = context.states().of(name).state();
        return state == ModuleState.STOP || state == ModuleState.WAIT;
    }

    /** Records that the source has this virtual IP address until the handover. */
    public void adopt(String name, IpAddress address) throws IOException {
        DurableFile.write(adopted(context.home().module(name)), address.toString());
    }

    private static Path adopted(ModuleHome module) {
        return module.userVar().resolve("import.address");
    }

    /** Fills the image of a new module. After a failure, removes what has been copied. */
    public void copy(String name, Call call) throws IOException, CommandFailed {
        explainCancel(call);
        try {
            run(name, "copy", call, call::isCancelled);
        } catch (IOException | CommandFailed failed) {
            try {
                run(name, "discard", call, () -> false);
            } catch (IOException | CommandFailed left) {
                call.warnWithLabel("the partial copy may remain: " + left.getMessage());
            }
            throw failed;
        }
    }

    /**
     * Refuses a first primary without the imported data. In a {@code prim}, hands a pending import
     * over.
     */
    public void handOver(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        String name = module.name();
        // A promotion must not wait for the nodes of a lost site.
        if (!imports(name) || Files.exists(module.replicaSite()) || !isIdle(name)) {
            return;
        }
        if (copying.contains(name)) {
            throw new CommandFailed(Code.BUSY, "the source of %s is being copied".formatted(name))
                    .advise("wait for that job, which %s shows", "safekit job list");
        }
        var nodes = new NodeControl(context, call);
        String own = context.cluster().required().ownNode();
        if (!isPending(name)) {
            if (hasNeverRun(module)) {
                ControlPlan.requireNoImportElsewhere(own, nodes.situation());
                requireImage(name, own);
            }
            return;
        }
        if (call.operation().equals(ControlOperations.PRIMFORCE)
                || call.operation().equals(ControlOperations.KEEP_HERE)) {
            return; // It needs no other node. start_prim fails unless the handover has completed.
        }
        boots.prepare(name);
        ControlPlan.Situation known = nodes.situation();
        ControlPlan.requireHandover(own, known);
        requireStartable(module, known);
        // The stop also cancels a start at boot that is still waiting.
        var _ = context.handlers().invoke(ControlOperations.STOP, name, call);
        context.stops().awaitEnd(name, "prim", call);
        var _ = context.handlers().invoke(ReplicationOperations.RFS_OPEN, name, call);
        explainCancel(call);
        try {
            run(name, "handover", call, call::isCancelled);
        } catch (CommandFailed failed) {
            throw failed.advise(
                    "The module was not started. To try again: %s",
                    "safekit module start -m " + name);
        }
    }

    /** An empty primary would later replace the import. A restore leaves an image, and passes. */
    private void requireImage(String name, String own) throws IOException, CommandFailed {
        if (config(name).images().stream()
                .anyMatch(each -> Files.notExists(Path.of(each.directory(), Image.FILE)))) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "%s cannot be the first primary of %s".formatted(own, name))
                    .because("it has neither imported nor restored the module's data")
                    .advise(
                            "start the node that has the data, then run %s",
                            "safekit module start -m " + name);
        }
    }

    private static boolean hasNeverRun(ModuleHome module) throws IOException {
        return Files.notExists(module.generationSlots())
                || GenerationFile.read(module.generationSlots()).id() == 0;
    }

    /** After the handover, each of these obstacles would be an outage. */
    private void requireStartable(ModuleHome module, ControlPlan.Situation known)
            throws IOException, CommandFailed {
        String name = module.name();
        context.supervisor().requireStartable(name, ModuleCommand.AUTOMATIC);
        ModuleConfig config = config(name);
        var obstacles = new ArrayList<>(List.of(SetupScript.unmet(module, config)));
        Arbiter arbiter = ProtectionCheck.arbiter(config);
        if (arbiter != null && known.unreachable().contains(arbiter.name())) {
            obstacles.add("the arbiter %s is unreachable".formatted(arbiter.name()));
        }
        IpAddress adopted =
                Files.exists(adopted(module))
                        ? IpAddress.parse(Files.readString(adopted(module)))
                        : null;
        new ChangeTrial(context, name, config, false, Language.ENGLISH)
                        .usedAddresses(each ->
                                adopted == null || !adopted.equals(each.address().literal()))
                        .stream()
                        .map(Finding::what)
                        .forEach(obstacles::add);
        obstacles.removeIf(String::isEmpty);
        if (!obstacles.isEmpty()) {
            throw new CommandFailed(
                            Code.CONFLICT, "the source of %s cannot be handed over".formatted(name))
                    .because(String.join("; ", obstacles))
                    .advise("fix that, then run %s", "safekit module start -m " + name);
        }
    }

    /** Names the node, because the user may have started the command on the other one. */
    private void explainCancel(Call call) throws CommandFailed {
        JobSummary job = call.job();
        if (job != null) {
            call.step(
                    "Ctrl-C only detaches from the import. To cancel it: safekit -H %s job cancel %d"
                            .formatted(context.cluster().required().ownNode(), job.id()));
        }
    }

    private ModuleConfig config(String name) throws IOException {
        return Objects.requireNonNull(context.modules().active(name));
    }

    private void run(String name, String action, Call call, BooleanSupplier cancelled)
            throws IOException, CommandFailed {
        var script = new ImportScript(context.modules().requiredActive(name), config(name), call);
        context.supervisor()
                .whileStopped(
                        name,
                        () -> {
                            copying.add(name);
                            board.refreshSoon();
                            try {
                                script.run(action, cancelled);
                            } finally {
                                copying.remove(name);
                                board.refreshSoon();
                            }
                        });
    }
}
