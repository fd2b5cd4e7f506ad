package safekit.node.admin.init;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.catalog.ChangeOperations;
import safekit.api.catalog.InitOperations;
import safekit.api.control.ChangePlan;
import safekit.api.init.InitOutcome;
import safekit.api.init.InitQuestions;
import safekit.api.init.InitVerdict;
import safekit.api.init.NodeData;
import safekit.api.init.Question;
import safekit.core.diagnostics.problem.Language;
import safekit.core.replication.coverage.UndecidedPaths;
import safekit.linux.concurrent.PeriodicTask;
import safekit.node.admin.arbiter.ArbiterChange;
import safekit.node.admin.cluster.ClusterFeature;
import safekit.node.admin.config.change.Change;
import safekit.node.admin.config.change.ChangeHandlers;
import safekit.node.admin.control.BootOwnership;
import safekit.node.admin.coverage.UndecidedFile;
import safekit.node.admin.coverage.UndecidedMonitor;
import safekit.node.admin.imports.ImportFeature;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.disk.FileCounter;
import safekit.node.home.ModuleHome;
import safekit.node.local.CollectedReports;

/** Creates a module from a template, and checks on this node the answers given on any node. */
public record InitFeature(
        DaemonContext context,
        ModuleCreation creation,
        ChangeHandlers changes,
        UndecidedMonitor undecided)
        implements Feature {
    private static final System.Logger LOG = System.getLogger(InitFeature.class.getName());
    private static final Duration OWNERSHIP_POLL = Duration.ofSeconds(5);
    private static final Duration COUNT_TIMEOUT = Duration.ofSeconds(10);

    public InitFeature(
            DaemonContext context,
            ClusterFeature topology,
            ArbiterChange arbiters,
            ChangeHandlers changes,
            ImportFeature imports,
            UndecidedMonitor undecided) {
        this(context, new ModuleCreation(context, topology, arbiters, imports), changes, undecided);
    }

    @Override
    public void register(Handlers handlers) {
        handlers.add(InitOperations.INIT, this::init);
        handlers.add(InitOperations.QUESTIONS, this::questions);
        handlers.add(InitOperations.VERIFY, this::verify);
        handlers.addAction(InitOperations.CHECK_HERE, this::check);
        handlers.addAction(
                InitOperations.CHECK_TEMPLATE, call -> TemplateCheck.here(context.home(), call));
        handlers.add(InitOperations.COUNT_DATA, this::countData);
        handlers.addAction(InitOperations.CREATE_DIRECTORY, InitFeature::createDirectory);
        handlers.addAction(InitOperations.CHECK_IDS, new EqualIds(context.home())::check);
        handlers.addAction(InitOperations.SET_IDS, new EqualIds(context.home())::apply);
        handlers.addAction(InitOperations.DEFER_OWNERSHIP, this::deferOwnership);
        new DeclarationHandlers(context, changes, undecided).register(handlers);
        handlers.add(ChangeOperations.ADD_SERVICE, this::addService);
        handlers.add(
                ChangeOperations.REMOVE_SERVICE,
                call -> changes.run(new ServiceChanges(context, call).remove(), call));
    }

    @Override
    public boolean skipsStartAtBoot(ModuleHome module) throws IOException {
        return new BootOwnership(module).isPending();
    }

    @Override
    public void start() {
        new PeriodicTask("take over units", OWNERSHIP_POLL, this::takeOverUnits).start();
    }

    /** For a module that got its role after its start command had ended, or before a crash. */
    private void takeOverUnits() {
        try {
            for (String name : context.modules().configured()) {
                var ownership = new BootOwnership(context.home().module(name));
                if (!ownership.isComplete()) {
                    ownership.completeIfDue(
                            context.modules(),
                            context.states().of(name).state(),
                            new CollectedReports());
                }
            }
        } catch (IOException | CommandFailed e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "cannot disable the services of a new module: {0}",
                    e);
        }
    }

    private void deferOwnership(Call call) throws IOException, CommandFailed {
        String name = Modules.valid(call.get(InitOperations.MODULE));
        var ownership = new BootOwnership(context.home().module(name));
        var file = new UndecidedFile(context.home().module(name));
        if (call.has(InitOperations.UNDO)) {
            file.delete();
            ownership.cancel();
        } else {
            ownership.defer();
            // Only the node that runs init has files that the application may miss.
            file.write(UndecidedPaths.NONE);
        }
    }

    private ChangePlan addService(Call call) throws IOException, CommandFailed {
        Optional<Change> change = new ServiceChanges(context, call).add();
        return change.isPresent()
                ? changes.run(change.get(), call)
                : ChangePlan.unchanged(call.module());
    }

    private InitOutcome init(Call call) throws IOException, CommandFailed {
        if (call.has(Common.DRY_RUN)) {
            boolean directoryIsOption =
                    call.has(InitOperations.DIRECTORIES)
                            && !call.text(InitOperations.TYPED).contains("directory");
            boolean interactive = call.has(InitOperations.TERMINAL) && !directoryIsOption;
            return new InitDialog(
                            context, creation.answers(call, interactive, Language.ENGLISH), call)
                    .step();
        }
        return call.has(InitOperations.CREATED)
                ? new StartOffer(creation.answers(call), call).finish(context)
                : creation.create(call);
    }

    private InitVerdict verify(Call call) throws IOException, CommandFailed {
        InitAnswers answers = creation.answers(call);
        new UnusedOptions(answers).warn(call);
        return answers.unanswered().isEmpty()
                ? InitPlan.of(context, answers, call, false).verdict()
                : answers.verify();
    }

    private InitQuestions questions(Call call) throws IOException, CommandFailed {
        Language language = call.language();
        InitAnswers answers = creation.answers(call, true, language);
        new UnusedOptions(answers).warn(call);
        var questions = new ArrayList<Question>();
        for (Question each : answers.questions()) {
            questions.add(answers.template().withItems(each, context.modules()));
        }
        return new InitQuestions(
                questions, answers.template().learned().template(), answers.template().imports());
    }

    private void check(Call call) throws IOException, CommandFailed {
        var checks = new LocalChecks(context.modules());
        if (call.has(InitOperations.MODULE)) {
            checks.checkName(Modules.valid(call.get(InitOperations.MODULE)));
        }
        if (call.has(InitOperations.IP)) {
            checks.checkAddress(call.get(InitOperations.IP), call.has(InitOperations.ADOPTED));
        }
        if (call.has(InitOperations.DIRECTORY)) {
            checks.checkDirectory(
                    call.get(InitOperations.DIRECTORY), call.has(InitOperations.MAY_BE_MISSING));
        }
        if (call.has(InitOperations.IMAGE)) {
            LocalChecks.checkImages();
        }
        for (String service : call.text(InitOperations.SERVICES).split(",", -1)) {
            if (!service.isBlank()) {
                checks.checkService(service.strip());
            }
        }
    }

    private NodeData countData(Call call) throws IOException, CommandFailed {
        List<Path> directories =
                call.has(InitOperations.DIRECTORIES)
                        ? call.get(InitOperations.DIRECTORIES).stream().map(Path::of).toList()
                        : FreedDirectories.of(
                                context.modules().active(context.configured(call).name()));
        return new NodeData(FileCounter.count(directories, COUNT_TIMEOUT));
    }

    private static void createDirectory(Call call) throws IOException {
        Path directory = Path.of(call.get(InitOperations.DIRECTORY));
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
            call.step("made the directory " + directory);
        }
    }
}
