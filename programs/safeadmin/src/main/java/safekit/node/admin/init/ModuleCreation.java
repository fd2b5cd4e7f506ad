package safekit.node.admin.init;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.InitOperations;
import safekit.api.catalog.ModuleOperations;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.init.InitOutcome;
import safekit.api.init.Question;
import safekit.api.monitoring.HealthReport;
import safekit.core.config.Parsed;
import safekit.core.config.init.TemplateParameter;
import safekit.core.config.init.TemplateValues;
import safekit.core.config.init.TypedAnswers;
import safekit.core.config.module.ConfigEdits;
import safekit.core.config.module.FilledTemplate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.application.User;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.imports.ServerNetwork;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.node.admin.arbiter.ArbiterChange;
import safekit.node.admin.cluster.ClusterFeature;
import safekit.node.admin.cluster.OwnAddressChange;
import safekit.node.admin.config.archive.Installation;
import safekit.node.admin.config.archive.Template;
import safekit.node.admin.config.delivery.ModuleDelivery;
import safekit.node.admin.coverage.UndecidedFile;
import safekit.node.admin.imports.ImportFeature;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.admin.platform.module.ChangeRecord;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.release.ReleaseNodes;
import safekit.node.cluster.Cluster;
import safekit.node.errd.Systemctl;

/**
 * Creates a module from a template and applies it on all its nodes, after creating a cluster if
 * there is none. No module is replaced.
 */
public record ModuleCreation(
        DaemonContext context,
        ClusterFeature topology,
        ArbiterChange arbiters,
        ImportFeature imports) {
    private static final List<String> USUAL_AT_FIRST =
            Stream.of(
                            ProblemCode.NO_PRIMARY,
                            ProblemCode.IMPORT_PENDING,
                            ProblemCode.SINGLE_NETWORK,
                            ProblemCode.NOTIFICATIONS_OFF,
                            ProblemCode.DRILL_MISSING)
                    .map(ProblemCode::name)
                    .toList();

    /** Reads the template and the answers of a call. */
    public InitAnswers answers(Call call) throws IOException, CommandFailed {
        return answers(call, false, Language.ENGLISH);
    }

    /** The same for a call whose questions may be shown to a person. */
    public InitAnswers answers(Call call, boolean interactive, Language language)
            throws IOException, CommandFailed {
        var given = new LinkedHashMap<String, String>();
        for (String word : call.arguments().words()) {
            String[] pair = word.split("=", 2);
            if (pair.length == 2) {
                given.put(pair[0], pair[1]);
            }
        }
        List<String> settings = settings(call);
        Template template = new Installation(context.modules()).template(template(call));
        Map<String, String> all =
                TemplateValues.withSettings(
                        TemplateValues.withOptions(given, template.declaration()), settings);
        // A script that names its directories gets no checker or socket that it did not ask for.
        boolean learns =
                interactive
                        || !all.containsKey("directory")
                        || all.containsKey(MonitoringQuestions.PORTS)
                        || all.containsKey(InitAnswers.PREPARE);
        var questions =
                TemplateQuestions.discover(
                        context,
                        imports.planner(),
                        template,
                        all,
                        learns,
                        continuesDialog(call),
                        language);
        var answers =
                new InitAnswers(
                        context.client(),
                        call.caller().user(),
                        all,
                        questions,
                        interactive,
                        context.members().unreachable().keySet());
        new UnusedOptions(answers).refuseServices();
        return answers;
    }

    /** The console's first request names no module. */
    private static boolean continuesDialog(Call call) {
        if (!call.operation().equals(InitOperations.INIT)) {
            return call.has(InitOperations.MODULE);
        }
        return !call.text(InitOperations.ASKED).isEmpty()
                || call.has(InitOperations.DIALOG)
                || call.has(InitOperations.CREATED);
    }

    private static List<String> settings(Call call) throws CommandFailed {
        List<String> settings =
                Objects.requireNonNullElse(call.find(InitOperations.SETTINGS), List.of());
        for (String each : settings) {
            if (!each.contains("=")) {
                throw CommandFailed.invalid("--set needs NAME=VALUE, not '%s'".formatted(each));
            }
            if (each.strip().startsWith(TemplateParameter.PASSWORD + "=")) {
                throw CommandFailed.invalid(
                        "the values of --set are logged: choose another password, and give it with --password");
            }
        }
        return settings;
    }

    private static String template(Call call) throws CommandFailed {
        if (call.has(InitOperations.FILE)) {
            return call.get(InitOperations.FILE);
        }
        String name = call.get(InitOperations.TEMPLATE);
        if (name.startsWith("/")) {
            throw CommandFailed.invalid("'%s' is not the name of a template".formatted(name));
        }
        return name;
    }

    /** Creates the module. All questions must be answered. */
    public InitOutcome create(Call call) throws IOException, CommandFailed {
        InitAnswers answers = answers(call);
        explainProposals(answers, call);
        requireComplete(answers, call);
        new UnusedOptions(answers).warn(call);
        boolean inDialog = call.has(InitOperations.DIALOG);
        // The dialog has shown the plan. Without a cluster, only that of an import is complete.
        boolean shown = inDialog && (answers.template().imports() || !answers.needsCluster());
        if (answers.needsCluster()) {
            var _ = InitPlan.ofAnswers(context, answers, call).accepted();
            topology.join(answers.address("node").toString(), answers.text("code"), "", call);
        }
        Cluster cluster = context.cluster().required();
        InitPlan plan =
                shown && answers.template().imports()
                        ? InitPlan.ofAnswers(context, answers, call).accepted()
                        : InitPlan.of(context, answers, call, shown).accepted();
        requireLocalSource(answers, cluster, call);
        if (!shown) {
            plan.lines().forEach(call::step);
        }
        new MonitoringQuestions(answers).urlWarnings().forEach(call::warnWithLabel);
        plan.makeIdsEqual();
        List<String> errors;
        String module = answers.text("module");
        var move = new NodeMove(new OwnAddressChange(context, topology, call));
        try (NodeSession own = context.client().local(call.caller().user())) {
            Optional<ServerNetwork> network = answers.template().localNetwork();
            if (network.isPresent()) {
                move.begin(network.get());
            }
            errors = install(own, answers, context.cluster().required(), call);
        } catch (IOException | CommandFailed failed) {
            if (!context.modules().isInstalled(module)) {
                move.undo();
            }
            throw failed;
        }
        new UndecidedFile(context.home().module(module)).write(plan.undecided());
        new HistoryOffer(context, answers, call).enable();
        advise(module, answers.template().imports(), call);
        var monitoring = new MonitoringQuestions(answers);
        if (monitoring.wantsDrill() && !inDialog) {
            monitoring.drillWarnings().forEach(call::step);
        }
        return inDialog
                ? InitOutcome.finished(List.of())
                : new StartOffer(answers, call).finish(context).withErrors(errors);
    }

    /** Shows the reasons for the proposals that are accepted without a question. */
    private static void explainProposals(InitAnswers answers, Call call) throws CommandFailed {
        LearnedServices learned = answers.template().learned();
        if (learned.needsTemplate()
                && !answers.given().containsKey("directory")
                && !call.has(InitOperations.FILE)) {
            throw CommandFailed.invalid(
                            "one of the services runs containers, or has its own template that knows what a failover needs")
                    .advise(
                            "run %s, or add --directory to use the generic template anyway",
                            commandFor(String.valueOf(learned.template()), answers));
        }
        answers.unansweredWithOptional().stream()
                .filter(each -> !each.key().equals(MonitoringQuestions.DRILL))
                .forEach(each -> each.reasons().forEach(call::step));
    }

    private static String commandFor(String template, InitAnswers answers) {
        var command = new StringBuilder("safekit init " + template);
        for (String key : List.of("module", "peer", "ip")) {
            if (answers.given().containsKey(key)) {
                command.append(" " + Question.option(key) + " ")
                        .append(CommandText.shellWord(answers.text(key)));
            }
        }
        return command + " --start";
    }

    /** The first resync from another node would replace what the template creates here. */
    private static void requireLocalSource(InitAnswers answers, Cluster cluster, Call call)
            throws CommandFailed {
        if (answers.mirror()
                && call.has(InitOperations.SOURCE)
                && call.has(InitOperations.PASSWORD)) {
            String source = answers.source(answers.nodes(cluster));
            if (!source.equals(cluster.ownNode())) {
                throw CommandFailed.invalid(
                        "the application's user is created where init runs: run it on the source node, "
                                + source);
            }
        }
    }

    private void requireComplete(InitAnswers answers, Call call) throws IOException, CommandFailed {
        List<Question> unanswered = answers.unanswered();
        if (!unanswered.isEmpty()) {
            // A source that cannot be surveyed has proposed nothing.
            if (answers.template().imports() && answers.given().containsKey("set.FROM")) {
                answers.template().check("FROM");
            }
            Question missing = unanswered.getFirst();
            String option = Question.option(missing.key());
            if (missing.key().equals("directory") && !answers.preparation().templates().isEmpty()) {
                option += ", and with it --prepare yes";
            }
            Cluster cluster = context.cluster().current();
            if (missing.key().equals("directory")
                    && cluster != null
                    && !answers.preparation().services().isEmpty()) {
                for (String node : answers.nodes(cluster)) {
                    if (!node.equals(cluster.ownNode())) {
                        var behind = InitPlan.leftBehind(context, answers, node, List.of());
                        InitPlan.describe(behind, answers, node).forEach(call::step);
                    }
                }
            }
            CommandFailed failed =
                    CommandFailed.invalid("init needs " + option).because(missing.text());
            throw missing.key().equals("directory") && answers.template().isGeneric()
                    ? failed.advise(
                            "if you do not know them all, protect the whole server with %s",
                            commandFor("server.safe", answers))
                    : failed;
        }
        if (!call.has(InitOperations.YES)) {
            throw CommandFailed.invalid("init needs --yes")
                    .because("nobody has confirmed the answers");
        }
    }

    /**
     * Installs and configures the module, and removes it again if that fails or if it cannot be
     * started as requested. If other nodes have already changed their services, or an import has
     * finished, the module is kept instead. Returns the errors of the health check.
     */
    private List<String> install(NodeSession own, InitAnswers answers, Cluster cluster, Call call)
            throws IOException, CommandFailed {
        String module = answers.text("module");
        List<String> nodes = answers.nodes(cluster);
        var install = ModuleOperations.INSTALL.forModule(module);
        String _ = own.call(call.request(install.with(ModuleOperations.ARCHIVE, template(call))));
        boolean delivered = false;
        boolean defers = answers.replicates() && !answers.template().imports();
        List<String> errors;
        try {
            String xml = withHelpers(filled(answers, cluster, nodes, call), answers, call);
            var protection = new ProtectionQuestions(answers);
            xml = protection.fill(xml);
            String arbiter = protection.arbiter();
            if (arbiter != null) {
                // Restricting the arbiter replaces the key that `cluster` has.
                arbiters.prepare(arbiter, module, nodes, call);
            }
            Preparation preparation = answers.preparation();
            supply(answers, nodes, call);
            createDirectories(nodes, directories(answers, xml), call);
            if (!preparation.services().isEmpty() && answers.replicates()) {
                preparation.offerFiles(context, nodes, module);
                xml = ConfigEdits.withReplicated(xml, ReplicatedDirectory.fileStoreOf(module));
            }
            DurableFile.write(context.home().module(module).userconfig(), xml);
            if (defers) {
                deferOwnership(nodes, module, false, call);
            }
            new ModuleDelivery(context)
                    .deliverToAll(
                            nodes,
                            module,
                            call,
                            () -> {
                                answers.template().create(call);
                                preparation.applyInInit(context.home().module(module), call);
                            });
            delivered = true;
            if (answers.template().imports()) {
                imports.copy(
                        module, answers.adoptsAddress() ? answers.virtualAddress() : null, call);
            }
            errors = checkHealth(module, call);
            if (defers) {
                requireStartable(answers, errors, call);
            }
        } catch (IOException | CommandFailed failed) {
            try {
                remove(own, answers, nodes, delivered, call);
                if (defers) {
                    deferOwnership(nodes, module, true, call);
                }
            } catch (CommandFailed notRemoved) {
                call.warn("Error: " + failed.getMessage());
                throw notRemoved;
            }
            throw failed;
        }
        try {
            if (answers.template().isDeclared()) {
                new ReleaseNodes(context, module, call).shareRecord(nodes);
            }
        } catch (CommandFailed failed) {
            call.warnWithLabel(
                    "only this node has the record of what init has changed: " + failed.sentence());
        }
        if (!defers) {
            requireStartableOrKeep(answers, errors, call);
        }
        return errors;
    }

    private void remove(
            NodeSession own, InitAnswers answers, List<String> nodes, boolean delivered, Call call)
            throws IOException, CommandFailed {
        String module = answers.text("module");
        new ChangeRecord(context.home().module(module))
                .rollBack(answers.template().values().environment(), call);
        call.warn("The module %s is removed again, because:".formatted(module));
        Request uninstall =
                call.request(
                        ModuleOperations.UNINSTALL
                                .forModule(module)
                                .with(ModuleOperations.DISCARD, true));
        if (delivered) {
            removeFromOthers(nodes, module, uninstall, call);
        }
        String _ = own.call(uninstall);
    }

    /** The dialog asks for the source afterwards. */
    private static void requireStartable(InitAnswers answers, List<String> errors, Call call)
            throws CommandFailed {
        if (!call.has(InitOperations.START)) {
            return;
        }
        if (!errors.isEmpty()) {
            throw new CommandFailed(Code.FAILED, "the health check has found the errors above");
        }
        if (answers.mirror() && !call.has(InitOperations.DIALOG)) {
            var source = new SourceQuestion(answers, call);
            if (source.isDoubtful()) {
                throw source.doubt();
            }
        }
    }

    private static void requireStartableOrKeep(InitAnswers answers, List<String> errors, Call call)
            throws CommandFailed {
        try {
            requireStartable(answers, errors, call);
        } catch (CommandFailed unfit) {
            String module = answers.text("module");
            throw new CommandFailed(
                            unfit.problem().code(),
                            "the module %s was created but not started".formatted(module))
                    .because(unfit.problem().message())
                    .advise(
                            "once that is settled, run %s",
                            "safekit module start -m "
                                    + module
                                    + (answers.replicates() && !answers.template().imports()
                                            ? " --source NODE"
                                            : ""));
        }
    }

    /** An undo passes over a node that fails: the failure that led to it matters more. */
    private void deferOwnership(List<String> nodes, String module, boolean undo, Call call)
            throws IOException, CommandFailed {
        var defer =
                InitOperations.DEFER_OWNERSHIP
                        .arguments()
                        .with(InitOperations.MODULE, module)
                        .with(InitOperations.UNDO, undo);
        var sessions = context.client().sessions(call);
        for (String node : nodes) {
            try {
                String _ = sessions.call(node, call.request(defer));
            } catch (IOException | CommandFailed failed) {
                if (!undo) {
                    throw failed;
                }
            }
        }
    }

    private void removeFromOthers(List<String> nodes, String module, Request uninstall, Call call)
            throws CommandFailed {
        var sessions = context.client().sessions(call);
        for (String node : nodes) {
            try {
                if (!sessions.isHere(node)) {
                    String _ = sessions.call(node, uninstall);
                }
            } catch (IOException | CommandFailed failed) {
                call.warnWithLabel(
                        "%s still has the module (%s). Run there: safekit module uninstall -m %s"
                                .formatted(node, failed.getMessage(), module));
            }
        }
    }

    /** Provides what the nodes need before they can accept the configuration. */
    private void supply(InitAnswers answers, List<String> nodes, Call call)
            throws IOException, CommandFailed {
        for (var script : answers.preparation().scripts().entrySet()) {
            Path file =
                    context.home()
                            .module(answers.text("module"))
                            .current()
                            .resolve(script.getKey());
            DurableFile.write(file, script.getValue());
            FileTree.makeExecutable(file);
        }
        for (String node : nodes) {
            if (!node.equals(context.cluster().required().ownNode())) {
                answers.preparation().supply(context, node, answers.directories(), call);
            }
        }
    }

    private static String withHelpers(String xml, InitAnswers answers, Call call)
            throws IOException {
        List<String> services = TypedAnswers.services(answers.services());
        if (!FilledTemplate.has(xml, User.HELPERS)
                || services.size() < 2
                || !Systemctl.SYSTEM.isBooted()) {
            return xml;
        }
        String helpers = String.join(", ", LearnedServices.helpers(services, false));
        if (helpers.isEmpty()) {
            return xml;
        }
        call.step(
                "These services accept no connections, so their failure causes only their own restart, and no failover: %s. The macro HELPERS lists them."
                        .formatted(helpers));
        return FilledTemplate.with(xml, User.HELPERS, helpers);
    }

    private static List<String> directories(InitAnswers answers, String xml) {
        Parsed<ModuleConfig> parsed = ModuleReader.read("", xml, Map.of());
        return answers.template().isDeclared() && parsed.isUsable()
                ? parsed.usable().directories().stream()
                        .map(ReplicatedDirectory::directory)
                        .toList()
                : answers.directories();
    }

    private void createDirectories(List<String> nodes, List<String> directories, Call call)
            throws IOException, CommandFailed {
        var sessions = context.client().sessions(call);
        for (String node : nodes) {
            try (NodeSession session = sessions.open(node)) {
                for (String directory : directories) {
                    var create =
                            InitOperations.CREATE_DIRECTORY
                                    .arguments()
                                    .with(InitOperations.DIRECTORY, directory);
                    InitAnswers.callOn(node, session, call.request(create));
                }
            }
        }
    }

    /** The template with the answers, and for a mirror with the networks that join its nodes. */
    private static String filled(
            InitAnswers answers, Cluster cluster, List<String> nodes, Call call)
            throws CommandFailed {
        String text =
                answers.unencrypted().stream()
                        .reduce(answers.filled(), ConfigEdits::withUnencrypted);
        return answers.mirror() ? HeartbeatLans.fill(text, cluster, nodes, call) : text;
    }

    /**
     * Shows what is wrong with these nodes, but not the advice that applies to every new module.
     * Returns the errors among it.
     */
    private List<String> checkHealth(String module, Call call) {
        var errors = new ArrayList<String>();
        try {
            HealthReport health =
                    context.handlers().invoke(MonitoringOperations.HEALTHCHECK, module, call);
            for (var each : health.results()) {
                if (each.code() != null && !USUAL_AT_FIRST.contains(each.code())) {
                    call.step(health.describe(each));
                    if (each.level().equals("error")) {
                        errors.add(health.describe(each));
                    }
                }
            }
        } catch (IOException | CommandFailed failed) {
            // The module exists now, so this does not fail the command.
            call.warn("Warning: the health check failed: " + failed.getMessage());
        }
        return errors;
    }

    private void advise(String module, boolean imported, Call call) throws IOException {
        call.step("Before production use, follow the advice of: safekit healthcheck -m " + module);
        var directories = new ArrayList<>(FreedDirectories.of(context.modules().active(module)));
        directories.remove(Path.of(ReplicatedDirectory.fileStoreOf(module)));
        if (!directories.isEmpty() && !imported) {
            call.step(
                    "Check your backup jobs: tar --one-file-system and rsync -x will skip these new mount points: "
                            + directories.stream()
                                    .map(each -> CommandText.shellWord(each.toString()))
                                    .collect(Collectors.joining(" ")));
        }
    }
}
