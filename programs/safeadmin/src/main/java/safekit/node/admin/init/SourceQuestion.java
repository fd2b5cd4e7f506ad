package safekit.node.admin.init;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.InitOperations;
import safekit.api.init.InitOutcome;
import safekit.api.init.Question;
import safekit.core.config.init.DataSummary;
import safekit.core.config.init.FirstStart;
import safekit.core.config.init.TypedAnswers;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.cluster.Cluster;
import safekit.node.local.Reporter;

/** Shows what each node of a new mirror has, and finds out which one is the source. */
final class SourceQuestion {
    private static final String KEY = "source";

    private final InitAnswers answers;
    private final Reporter reporter;
    private final List<String> nodes;
    private final FirstStart start;

    /** Asks the nodes what they have. The module must be configured on them. */
    SourceQuestion(InitAnswers answers, Reporter reporter) throws CommandFailed {
        this(answers, List.of(), reporter);
    }

    /** The same for the directories of a module that does not exist yet. */
    SourceQuestion(InitAnswers answers, List<String> directories, Reporter reporter)
            throws CommandFailed {
        this.answers = answers;
        this.reporter = reporter;
        Cluster cluster = answers.clusters().required();
        nodes = answers.nodes(cluster);
        var sessions = answers.client().sessions(cluster, answers.user());
        var data = new LinkedHashMap<String, DataSummary>();
        for (String node : nodes) {
            data.put(node, summary(sessions, node, directories));
        }
        start = new FirstStart(cluster.ownNode(), data);
    }

    private DataSummary summary(
            NodeSession.Opener sessions, String node, List<String> directories) {
        var count = InitOperations.COUNT_DATA.forModule(answers.text("module"));
        if (!directories.isEmpty()) {
            count = count.with(InitOperations.DIRECTORIES, directories);
        }
        try {
            String line = sessions.call(node, answers.request(count)).strip();
            DataSummary summary = DataSummary.parse(line);
            if (summary == null) {
                throw new IOException("unexpected answer: " + line);
            }
            return summary;
        } catch (IOException | CommandFailed failed) {
            reporter.warn(
                    "Warning: %s cannot count its files: %s".formatted(node, failed.getMessage()));
            return DataSummary.UNKNOWN;
        }
    }

    /** The table and what the first start will replace, without a question. */
    List<String> conclusion() throws CommandFailed {
        var lines = new ArrayList<>(imports() ? List.<String>of() : start.table());
        lines.addAll(start.consequences(source()));
        return lines;
    }

    /**
     * Does one step of the dialog.
     *
     * @param asked the key of the question that was answered last
     */
    InitOutcome step(String asked) throws CommandFailed {
        var question =
                Question.required(
                        KEY,
                        "Source node, whose data is copied to the other one",
                        start.defaultSource());
        if (!asked.equals(KEY)) {
            return answers.given().containsKey(KEY) || imports()
                    ? InitOutcome.finished(conclusion())
                    : InitOutcome.asking(question, start.table());
        }
        try {
            return InitOutcome.finished(start.consequences(source()));
        } catch (CommandFailed wrong) {
            reporter.warn(wrong.sentence());
            return InitOutcome.asking(question, List.of());
        }
    }

    /** Whether nobody has chosen the source, and the default may be the wrong node. */
    boolean isDoubtful() {
        return !imports() && answers.text(KEY).isEmpty() && start.isDefaultDoubtful();
    }

    boolean hasAllAnswers() {
        return !start.data().containsValue(DataSummary.UNKNOWN);
    }

    CommandFailed doubt() {
        return new CommandFailed(Code.CONFLICT, "the other node may have more data")
                .advise(
                        "choose the node whose data to keep with --source %s"
                                .formatted(String.join(" or --source ", nodes)));
    }

    /** The chosen node. "yes" accepts the default: a script may answer everything with it. */
    String source() throws CommandFailed {
        if (imports()) {
            return start.self();
        }
        String typed = answers.text(KEY);
        boolean byDefault =
                typed.isEmpty() || (TypedAnswers.isYes(typed) && !nodes.contains(typed));
        return byDefault ? start.defaultSource() : answers.source(nodes);
    }

    private boolean imports() {
        return answers.template().imports();
    }
}
