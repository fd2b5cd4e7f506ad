package safekit.node.admin.imports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.ImportOperations;
import safekit.api.catalog.ModuleOperations;
import safekit.api.catalog.ReplicationOperations;
import safekit.api.control.ControlPlan;
import safekit.api.init.MacAdmission;
import safekit.api.job.JobSummary;
import safekit.core.base.ModuleState;
import safekit.core.config.Finding;
import safekit.core.config.IpAddress;
import safekit.core.config.init.TemplateDeclaration.ImportKind;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.address.AddressConfig;
import safekit.core.config.module.application.ApplicationKind.Hook;
import safekit.core.config.module.network.Arbiter;
import safekit.core.config.module.replication.Image;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.status.PendingImport;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.imports.Import;
import safekit.linux.concurrent.PeriodicTask;
import safekit.node.admin.config.archive.Template;
import safekit.node.admin.config.local.ChangeTrial;
import safekit.node.admin.config.local.ProtectionCheck;
import safekit.node.admin.control.NodeControl;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.link.JobLauncher;
import safekit.node.admin.platform.module.SetupScript;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.supervision.BootStarts;
import safekit.node.admin.platform.supervision.ExclusiveWork;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;
import safekit.node.store.GenerationFile;

/**
 * Begins the tasks of an import: {@link #copy} for {@code init}, the cutover for the first {@code
 * prim}, the commit for {@code start_prim}, and the rest of an interrupted cutover. Thread-safe.
 */
public final class ImportFeature implements Feature {
    private static final System.Logger LOG = System.getLogger(ImportFeature.class.getName());
    private static final JobLauncher.Retry RESUME =
            new JobLauncher.Retry(Duration.ofSeconds(5), ImportRun.LEASE, false);

    private final DaemonContext context;
    private final ProblemBoard board;
    private final BootStarts boots;
    private final ImportPlanner planner;
    private final JobLauncher launcher;
    private final PeriodicTask resumer;
    private final Map<String, BuiltInImport.Turns> turns = new ConcurrentHashMap<>();

    /** The modules whose source is being copied. */
    private final Set<String> copying = ConcurrentHashMap.newKeySet();

    public ImportFeature(DaemonContext context, ProblemBoard board, BootStarts boots) {
        this.context = context;
        this.board = board;
        this.boots = boots;
        planner = new ImportPlanner(context.home());
        launcher = new JobLauncher(context.client());
        resumer = new PeriodicTask("resume imports", RESUME.first(), this::resumeInterrupted);
    }

    public ImportPlanner planner() {
        return planner;
    }

    @Override
    public void register(Handlers handlers) {
        handlers.addAction(ImportOperations.CUTOVER, this::beforePrimary);
        handlers.addAction(ImportOperations.COMMIT, call -> builtIn(call).commit(call));
        handlers.addAction(ImportOperations.RESUME, this::resume);
        handlers.add(
                ImportOperations.PROBE_MAC,
                call -> new MacAdmission(MacProbe.reaches(call.get(ImportOperations.TARGETS))));
        handlers.guard(ModuleOperations.UNINSTALL, this::explainSecondAddress);
        board.addSource("the imports", this::problems);
    }

    /** No module may mount an image that a killed safeadmin's rsync still writes to. */
    @Override
    public void recover() throws IOException {
        for (String name : context.modules().configured()) {
            ModuleHome module = context.home().module(name);
            try {
                if (isPending(module) && Template.importKindIn(module.active()) != null) {
                    OpenImage.endOrphans(module);
                }
            } catch (IOException e) {
                LOG.log(System.Logger.Level.ERROR, "the import of {0} still runs: {1}", name, e);
            }
        }
    }

    @Override
    public void start() {
        resumer.start();
    }

    @Override
    public void close() {
        resumer.close();
    }

    /** Without an address of its own, a server would take that of its node. */
    @Override
    public void prepareStart(ModuleHome module, ModuleConfig config)
            throws IOException, CommandFailed {
        Optional<String> leaving = leavingAddress(config);
        if (leaving.isPresent()) {
            throw new CommandFailed(
                            Code.CONFLICT, "the module %s cannot start".formatted(module.name()))
                    .because("this node has %s until the cutover".formatted(leaving.get()))
                    .advise(
                            "complete the import with %s",
                            "safekit module start -m " + module.name());
        }
        if (config.virtualAddresses().isEmpty()
                && Template.importKindIn(module.active()) == ImportKind.SERVER) {
            throw new CommandFailed(
                            Code.CONFLICT, "the module %s cannot start".formatted(module.name()))
                    .because("its server needs a virtual IP address")
                    .advise("add <vip> to " + module.userconfig());
        }
    }

    /** A virtual IP address that is still this node's own. */
    private Optional<String> leavingAddress(ModuleConfig config) throws IOException {
        for (AddressConfig each : config.virtualAddresses()) {
            if (new NodeAddress(context.home()).has(each.address().host())) {
                return Optional.of(each.address().host());
            }
        }
        return Optional.empty();
    }

    private void explainSecondAddress(Call call) throws IOException, CommandFailed {
        ModuleConfig config = context.modules().readable(call.module());
        if (config != null
                && leavingAddress(config).isPresent()
                && isPending(context.home().module(call.module()))) {
            call.warnWithLabel(
                    "this node keeps the address in NODE_IP beside its own, and the cluster uses it. To remove it, see \"Going back\" in whole-server.md of the manual");
        }
    }

    private List<Problem> problems() throws IOException {
        var problems = new ArrayList<Problem>();
        for (String name : context.modules().configured()) {
            ModuleHome module = context.home().module(name);
            if (copying.contains(name) || (isPending(module) && imports(module) && isIdle(name))) {
                problems.add(PendingImport.problem(name, copying.contains(name)));
            }
        }
        return problems;
    }

    private boolean imports(ModuleHome module) throws IOException {
        ModuleConfig config =
                Template.importsIn(module.active())
                        ? context.modules().readable(module.name())
                        : null;
        return config != null && config.kind().calls(Hook.IMPORT);
    }

    private static boolean isPending(ModuleHome module) {
        return new ImportFile(module).exists();
    }

    private boolean isIdle(String name) throws IOException {
        ModuleState state = context.states().of(name).state();
        return state == ModuleState.STOP || state == ModuleState.WAIT;
    }

    private ModuleImport importOf(ModuleHome module) throws IOException, CommandFailed {
        ModuleConfig config = context.modules().requiredConfig(module.name());
        ImportKind kind = Template.importKindIn(module.active());
        if (kind == null) {
            return new ImportScript(module, config);
        }
        var own = turns.computeIfAbsent(module.name(), _ -> new BuiltInImport.Turns());
        return new BuiltInImport(module, config, kind, own, context);
    }

    private BuiltInImport builtIn(Call call) throws IOException, CommandFailed {
        if (importOf(context.configured(call)) instanceof BuiltInImport found) {
            return found;
        }
        throw new CommandFailed(
                Code.UNSUPPORTED,
                "the module %s was not created by server.safe or docker.safe"
                        .formatted(call.module()));
    }

    /**
     * Fills the image of a new module. After a failure, removes what has been copied.
     *
     * @param adopted the virtual IP address, if the source has it until the cutover
     */
    public void copy(String name, @Nullable IpAddress adopted, Call call)
            throws IOException, CommandFailed {
        ModuleImport source = importOf(context.modules().requiredActive(name));
        explainCancel(call);
        whileCopying(name, () -> source.copy(adopted == null ? null : adopted.toString(), call));
    }

    /** Refuses a first primary without the imported data, and cuts a pending import over. */
    private void beforePrimary(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        String name = module.name();
        // A promotion must not wait for the nodes of a lost site.
        if (!imports(module) || Files.exists(module.replicaSite()) || !isIdle(name)) {
            return;
        }
        if (copying.contains(name)) {
            throw new CommandFailed(Code.BUSY, "the source of %s is being copied".formatted(name))
                    .advise("wait for that job, which %s shows", "safekit job list");
        }
        if (!isPending(module)) {
            requireData(module, call);
        } else if (!call.has(ImportOperations.FORCED)) {
            cutOver(module, call);
        } else if (!importOf(module).allowsForcedStart()) {
            throw new CommandFailed(
                            Code.CONFLICT, "the import of %s is not complete".formatted(name))
                    .advise("complete it with %s", "safekit module start -m " + name);
        }
    }

    private void requireData(ModuleHome module, Call call) throws IOException, CommandFailed {
        String name = module.name();
        String own = context.cluster().required().ownNode();
        boolean hasRun = hasRun(module);
        if (!hasRun) {
            ControlPlan.requireNoImportElsewhere(own, new NodeControl(context, call).situation());
        }
        boolean hasImage =
                context.modules().requiredConfig(name).images().stream()
                        .noneMatch(each -> Files.notExists(Path.of(each.directory(), Image.FILE)));
        if (!Import.admitsPrimary(hasRun, hasImage, Set.of())) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "%s cannot be the first primary of %s".formatted(own, name))
                    .because("it has neither imported nor restored the module's data")
                    .advise(
                            "start the node that has the data, then run %s",
                            "safekit module start -m " + name);
        }
    }

    private static boolean hasRun(ModuleHome module) throws IOException {
        return GenerationFile.hasData(module.generationSlots());
    }

    private void cutOver(ModuleHome module, Call call) throws IOException, CommandFailed {
        String name = module.name();
        boots.prepare(name);
        ModuleImport source = importOf(module);
        if (!source.isRetired()) {
            ControlPlan.Situation known = new NodeControl(context, call).situation();
            ControlPlan.requireCutover(context.cluster().required().ownNode(), known);
            requireStartable(module, known, source.adoptedAddress());
        }
        // The stop also cancels a start at boot that is still waiting.
        var _ = context.handlers().invoke(ControlOperations.STOP, name, call);
        context.stops().awaitEnd(name, "prim", call);
        var _ = context.handlers().invoke(ReplicationOperations.RFS_OPEN, name, call);
        explainCancel(call);
        try {
            whileCopying(name, () -> source.cutOver(call));
        } catch (CommandFailed failed) {
            throw new CommandFailed(failed.problem().code(), failed.sentence())
                    .advise(
                            "The module was not started. To try again: %s",
                            "safekit module start -m " + name);
        }
    }

    /** After the cutover, each of these obstacles would be an outage. */
    private void requireStartable(
            ModuleHome module, ControlPlan.Situation known, @Nullable String adoptedAddress)
            throws IOException, CommandFailed {
        String name = module.name();
        ModuleConfig config = context.modules().requiredConfig(name);
        var obstacles = new ArrayList<>(List.of(SetupScript.unmet(module, config)));
        if (adoptedAddress == null || !new NodeAddress(context.home()).has(adoptedAddress)) {
            context.supervisor().requireStartable(name, ModuleCommand.AUTOMATIC);
        } else if (leavingAddress(config).isPresent()) {
            obstacles.add(context.supervisor().startObstacle(name, ModuleCommand.AUTOMATIC));
        } else {
            obstacles.add(
                    "the server must keep the address %s, as init has planned"
                            .formatted(adoptedAddress));
        }
        Arbiter arbiter = ProtectionCheck.arbiter(config);
        if (arbiter != null && known.unreachable().contains(arbiter.name())) {
            obstacles.add("the arbiter %s is unreachable".formatted(arbiter.name()));
        }
        IpAddress adopted = adoptedAddress == null ? null : IpAddress.parse(adoptedAddress);
        new ChangeTrial(context, name, config, false, Language.ENGLISH)
                        .usedAddresses(each ->
                                adopted == null || !adopted.equals(each.address().literal()))
                        .stream()
                        .map(Finding::what)
                        .forEach(obstacles::add);
        obstacles.removeIf(String::isEmpty);
        if (!obstacles.isEmpty()) {
            throw new CommandFailed(Code.CONFLICT, "the cutover of %s cannot begin".formatted(name))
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

    private void whileCopying(String name, ExclusiveWork work) throws IOException, CommandFailed {
        context.supervisor()
                .whileStopped(
                        name,
                        () -> {
                            copying.add(name);
                            board.refreshSoon();
                            try {
                                work.run();
                            } finally {
                                copying.remove(name);
                                board.refreshSoon();
                            }
                        });
    }

    private void resumeInterrupted() {
        try {
            for (String name : context.modules().configured()) {
                if (needsResuming(context.home().module(name))) {
                    launcher.launch(
                            ImportOperations.RESUME.forModule(name),
                            Instant.EPOCH,
                            RESUME,
                            reason -> {
                                LOG.log(
                                        System.Logger.Level.WARNING,
                                        "the import of {0} cannot be resumed: {1}",
                                        name,
                                        reason);
                                return reason;
                            });
                }
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.ERROR, "cannot look for interrupted imports: {0}", e);
        }
    }

    /** A record that cannot be read is resumed too, so that the job reports the error. */
    private boolean needsResuming(ModuleHome module) {
        try {
            return isPending(module)
                    && !copying.contains(module.name())
                    && importOf(module) instanceof BuiltInImport builtIn
                    && builtIn.needsResuming();
        } catch (IOException | CommandFailed _) {
            return true;
        }
    }

    /** Only the first start needs {@code prim}. Later, the nodes must compare their data. */
    private void resume(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        String name = module.name();
        if (!builtIn(call).resume(call)) {
            return;
        }
        if (!hasRun(module) && isIdle(name)) {
            var _ = context.handlers().invoke(ControlOperations.PRIM, name, call);
        } else if (!context.runs(name)) {
            var _ = context.handlers().invoke(ControlOperations.START, name, call);
        }
    }
}
