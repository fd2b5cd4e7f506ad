package safekit.node.admin.link;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import safekit.api.CommandFailed;
import safekit.core.init.DataSummary;
import safekit.core.init.FirstStart;
import safekit.core.init.TypedAnswers;
import safekit.core.local.LocalMessage.Request;
import safekit.node.cluster.Cluster;
import safekit.node.local.Answer;

/**
 * The last step of {@code init} for a mirror: shows what each node has, finds out which one is the
 * source, and prints the commands that start the mirror from there.
 */
final class SourceQuestion {
    private static final String KEY = "source";

    private final InitAnswers answers;
    private final Answer answer;
    private final List<String> nodes;
    private final FirstStart start;

    /** Asks the nodes what they have. The module must be configured on them. */
    SourceQuestion(InitAnswers answers, Answer answer) throws CommandFailed {
        this.answers = answers;
        this.answer = answer;
        Cluster cluster = answers.clusters().required();
        nodes = answers.nodes(cluster);
        var sessions =
                new NodeSession.Opener(answers.home(), cluster, answers.here(), answers.user());
        var data = new LinkedHashMap<String, DataSummary>();
        for (String node : nodes) {
            data.put(node, summary(sessions, node));
        }
        start = new FirstStart(answers.text("module"), cluster.ownNode(), data);
    }

    private DataSummary summary(NodeSession.Opener sessions, String node) {
        var request = Request.of("root", "init data", "module=" + answers.text("module"));
        var said = new StringBuilder();
        try (NodeSession session = sessions.open(node)) {
            int _ = session.ask(request, output -> said.append(output.text()));
        } catch (IOException | CommandFailed failed) {
            said.append(failed.getMessage());
        }
        DataSummary summary = DataSummary.parse(said.toString().strip());
        if (summary == null) {
            String why = said.toString().strip().replaceFirst("^Error: ", "");
            answer.error("Warning: %s cannot count its files: %s".formatted(node, why));
        }
        return Objects.requireNonNullElse(summary, DataSummary.UNKNOWN);
    }

    /** Prints the table and the commands without asking. */
    void conclude() throws CommandFailed {
        start.table().forEach(answer::line);
        start.instructions(source()).forEach(answer::line);
    }

    /** Does one step of the dialog, and returns its exit code. */
    int ask() throws CommandFailed {
        boolean asked = answers.text("asked").equals(KEY);
        if (!asked && answers.given().containsKey(KEY)) {
            conclude();
            return 0;
        }
        if (asked) {
            try {
                start.instructions(source()).forEach(answer::line);
                return 0;
            } catch (CommandFailed wrong) {
                answer.error(wrong.sentence());
            }
        }
        answer.line(
                KEY
                        + "\nSource node, whose data is copied to the other one\n"
                        + start.defaultSource());
        if (!asked) {
            start.table().forEach(answer::line);
        }
        return FirstModule.ASKS;
    }

    /** The chosen node. "yes" accepts the default: a script may answer everything with it. */
    private String source() throws CommandFailed {
        String typed = answers.text(KEY);
        boolean byDefault =
                typed.isEmpty() || (TypedAnswers.isYes(typed) && !nodes.contains(typed));
        return byDefault ? start.defaultSource() : answers.source(nodes);
    }
}
