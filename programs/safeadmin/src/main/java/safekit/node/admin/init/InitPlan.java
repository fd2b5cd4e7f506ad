package safekit.node.admin.init;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Problem.Code;
import safekit.api.catalog.InitOperations;
import safekit.api.init.InitVerdict;
import safekit.core.config.init.ObservedService;
import safekit.core.config.module.FilledTemplate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.health.EncryptionChecks;
import safekit.core.diagnostics.health.IdCorrections;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.Text;
import safekit.core.replication.coverage.UndecidedPaths;
import safekit.node.admin.coverage.NodeFiles;
import safekit.node.admin.coverage.StandbyFiles;
import safekit.node.admin.encryption.EncryptionComparison;
import safekit.node.admin.health.IdComparison;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.cluster.Cluster;
import safekit.node.errd.ModuleServices;
import safekit.node.local.CollectedReports;

/**
 * Checks everything that {@code init} can know before it changes anything, and says what it will do
 * besides creating the module.
 */
final class InitPlan {
    private static final String IDS = "ids";
    private static final int MAX_LEFT_BEHIND = 15;

    private final DaemonContext context;
    private final InitAnswers answers;
    private final Call call;
    private final List<String> lines = new ArrayList<>();
    private final Map<String, String> objections = new LinkedHashMap<>();

    /** The node on which ids are changed, with the arguments for {@code setids}. */
    private final Map<String, List<String>> idChanges = new LinkedHashMap<>();

    /** The services that may be restarted for that. */
    private List<String> restartable = List.of();

    private UndecidedPaths undecided = UndecidedPaths.NONE;

    private InitPlan(DaemonContext context, InitAnswers answers, Call call) {
        this.context = context;
        this.answers = answers;
        this.call = call;
    }

    /** Only the answers and what the template needs, without the slow examinations. */
    static InitPlan ofAnswers(DaemonContext context, InitAnswers answers, Call call)
            throws IOException, CommandFailed {
        var plan = new InitPlan(context, answers, call);
        plan.objections.putAll(answers.errors(_ -> true));
        try {
            if (InitAnswers.SELECT_NODES.stream().noneMatch(plan.objections::containsKey)) {
                answers.requireImageSupport();
            }
        } catch (InitAnswers.Wrong wrong) {
            plan.objections.putIfAbsent(wrong.key(), wrong.why());
        } catch (CommandFailed lacking) {
            plan.objections.putIfAbsent(InitAnswers.IMAGE, lacking.sentence());
        }
        plan.checkTemplate();
        plan.compareEncryption();
        return plan;
    }

    private void checkTemplate() throws IOException {
        try {
            if (objections.isEmpty()) {
                lines.addAll(TemplateCheck.run(answers));
            }
        } catch (InitAnswers.Wrong wrong) {
            objections.put(wrong.key(), wrong.why());
        } catch (CommandFailed unmet) {
            objections.put("template", unmet.sentence());
        }
    }

    /**
     * All questions must be answered.
     *
     * @param confirmed whether a person has seen and confirmed this plan
     */
    static InitPlan of(DaemonContext context, InitAnswers answers, Call call, boolean confirmed)
            throws IOException, CommandFailed {
        InitPlan plan = ofAnswers(context, answers, call);
        plan.examine(confirmed);
        return plan;
    }

    /** The same for answers that the dialog has checked one by one, and is about to confirm. */
    static InitPlan ofChecked(DaemonContext context, InitAnswers answers, Call call)
            throws IOException, CommandFailed {
        var plan = new InitPlan(context, answers, call);
        plan.checkTemplate();
        plan.compareEncryption();
        plan.examine(true);
        return plan;
    }

    private void examine(boolean confirmed) throws IOException, CommandFailed {
        if (objections.isEmpty()) {
            lines.addAll(new ProtectionQuestions(answers).plan());
            lines.addAll(new HistoryOffer(context, answers, call).plan());
        }
        if (answers.template().imports()) {
            if (objections.isEmpty()) {
                planImport();
            }
            return;
        }
        // These answers say what is compared, and with which node.
        boolean comparable =
                Stream.of("node", "code", "peer", "module", "directory", "source")
                        .noneMatch(objections::containsKey);
        if (!comparable || answers.needsCluster() || !answers.replicates()) {
            return;
        }
        Cluster cluster = context.cluster().required();
        for (String node : answers.nodes(cluster)) {
            if (!node.equals(cluster.ownNode())) {
                compareWith(node, confirmed);
            }
        }
    }

    private void planImport() {
        try {
            lines.addAll(answers.template().plan());
        } catch (CommandFailed refused) {
            objections.put("import", refused.sentence());
        }
    }

    /** With the answers that name the directories and services; null if it has errors. */
    private @Nullable ModuleConfig config() {
        String xml =
                FilledTemplate.has(answers.xml(), "DIRECTORY")
                        ? FilledTemplate.withDirectories(answers.xml(), answers.directories())
                        : answers.xml();
        xml =
                answers.template()
                        .values()
                        .fill(FilledTemplate.with(xml, "SERVICES", answers.services()));
        return ModuleReader.read("", xml, Map.of()).value();
    }

    private void compareEncryption() throws IOException, CommandFailed {
        ModuleConfig config =
                objections.isEmpty() && !answers.needsCluster() && answers.replicates()
                        ? config()
                        : null;
        if (config == null) {
            return;
        }
        var checks =
                new EncryptionChecks(
                        answers.text("module"),
                        config.directories().stream().map(ReplicatedDirectory::directory).toList(),
                        answers.unencrypted());
        List<Problem> weaker =
                new EncryptionComparison(context, checks)
                        .compare(answers.nodes(context.cluster().required()));
        if (!weaker.isEmpty()) {
            var nodes = new TreeSet<>(answers.unencrypted());
            weaker.forEach(each -> nodes.add(each.node()));
            objections.put(
                    InitOperations.UNENCRYPTED.key(),
                    "%s To accept unencrypted copies instead, run init with --unencrypted %s"
                            .formatted(
                                    weaker.stream()
                                            .map(Problem::cause)
                                            .collect(Collectors.joining(" ")),
                                    String.join(",", nodes)));
        }
    }

    private void compareWith(String peer, boolean confirmed) throws IOException, CommandFailed {
        ModuleConfig config = config();
        if (config == null || config.directories().isEmpty()) {
            return; // Its delivery names the errors.
        }
        // The other node may be in production, unless its data is about to be replaced.
        if (confirmed || starts() || call.has(InitOperations.SOURCE)) {
            restartable = ModuleServices.started(config.user());
        }
        List<String> directories =
                config.directories().stream().map(ReplicatedDirectory::directory).toList();
        var source = new SourceQuestion(answers, directories, new CollectedReports());
        // A template may still create the data, so its nodes are compared again afterwards.
        if (source.hasAllAnswers()
                && source.isDoubtful()
                && startsUnasked()
                && !answers.template().isDeclared()) {
            objections.put("source", source.doubt().sentence());
        }
        if (!source.source().equals(peer)) {
            planIds(
                    peer,
                    config.directories(),
                    answers.prepares() && source.hasAllAnswers() && !source.isDoubtful());
        }
        if (!answers.preparation().services().isEmpty()) {
            var behind = leftBehind(context, answers, peer, directories);
            undecided = behind.undecided();
            lines.addAll(describe(behind, answers, peer));
        }
    }

    /** What differs on the peer, apart from these directories. */
    static NodeFiles.LeftBehind leftBehind(
            DaemonContext context, InitAnswers answers, String peer, List<String> directories)
            throws IOException {
        var excluded = new ArrayList<>(StandbyFiles.covered(context));
        excluded.addAll(directories);
        excluded.addAll(answers.preparation().files());
        return new NodeFiles().leftBehind(new StandbyFiles(context), peer, excluded);
    }

    static List<String> describe(NodeFiles.LeftBehind behind, InitAnswers answers, String peer) {
        var texts = new ArrayList<Text>();
        if (!behind.places().isEmpty()) {
            texts.add(phrase("init.behind", peer));
        }
        behind.places().stream()
                .limit(MAX_LEFT_BEHIND)
                .forEach(each -> texts.add(phrase("init.behind.place", each.describe())));
        if (behind.places().size() > MAX_LEFT_BEHIND) {
            texts.add(phrase("init.behind.more", behind.places().size() - MAX_LEFT_BEHIND));
        }
        if (behind.unexamined() > 0) {
            texts.add(phrase("init.behind.unexamined", behind.unexamined()));
        }
        return answers.template().render(texts);
    }

    /** {@code init verify} has no such option. */
    private boolean starts() {
        return call.arguments().operation().equals(InitOperations.INIT)
                && call.has(InitOperations.START);
    }

    private boolean startsUnasked() {
        return starts() && !call.has(InitOperations.DIALOG) && !call.has(Common.DRY_RUN);
    }

    private void planIds(String peer, List<ReplicatedDirectory> directories, boolean mayChange)
            throws IOException, CommandFailed {
        List<String> users =
                answers.preparation().services().stream()
                        .filter(each -> !each.dynamicUser())
                        .map(ObservedService::user)
                        .toList();
        IdCorrections corrections = new IdComparison(context).with(peer, directories, users);
        if (corrections.arguments().isEmpty()) {
            return;
        }
        String accounts = "the " + corrections.accounts().english();
        String obstacle = "";
        if (mayChange) {
            try {
                String _ = onPeer(peer, InitOperations.CHECK_IDS, corrections.arguments());
                idChanges.put(peer, corrections.arguments());
                lines.add(
                        "The ids are made equal on %s%s: %s."
                                .formatted(
                                        peer,
                                        restartable.isEmpty()
                                                ? ""
                                                : ", which restarts the application's services there if they run",
                                        accounts));
                return;
            } catch (CommandFailed refused) {
                obstacle = " init does not change that, because " + refused.sentence() + ".";
            }
        }
        String problem =
                "%s, so the application could not use its files there.%s Run on %s: %s"
                        .formatted(accounts, obstacle, peer, corrections.command());
        if (corrections.fatal() && starts()) {
            objections.put(IDS, problem);
        } else if (corrections.fatal() && mayChange) {
            lines.add("Warning: " + problem);
        }
    }

    private String onPeer(String peer, Operation<Done> operation, List<String> ids)
            throws IOException, CommandFailed {
        var arguments =
                operation
                        .arguments()
                        .with(InitOperations.IDS, ids)
                        .with(InitOperations.SERVICES, String.join(",", restartable));
        return context.client().runAsCaller(peer, arguments, call);
    }

    List<String> lines() {
        return List.copyOf(lines);
    }

    UndecidedPaths undecided() {
        return undecided;
    }

    InitVerdict verdict() {
        return new InitVerdict(objections, List.of(), objections.isEmpty() ? lines() : List.of());
    }

    /** Fails with all objections. */
    InitPlan accepted() throws CommandFailed {
        List<String> all = objections.values().stream().distinct().toList();
        if (all.size() == 1) {
            throw CommandFailed.invalid(all.getFirst());
        }
        if (!all.isEmpty()) {
            throw CommandFailed.invalid(
                    "nothing was changed, because:\n  - " + String.join("\n  - ", all));
        }
        return this;
    }

    void makeIdsEqual() throws IOException, CommandFailed {
        for (var each : idChanges.entrySet()) {
            String peer = each.getKey();
            try {
                onPeer(peer, InitOperations.SET_IDS, each.getValue())
                        .lines()
                        .forEach(line -> call.step(peer + ": " + line));
            } catch (CommandFailed failed) {
                throw new CommandFailed(Code.FAILED, "the ids cannot be made equal on " + peer)
                        .because(failed.sentence());
            }
        }
    }
}
