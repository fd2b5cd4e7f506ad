package safekit.api.init;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;

/**
 * The result of {@code init}, or of one step of its dialog.
 *
 * @param question what the dialog asks next; null when it has no more questions
 * @param notes lines for the administrator, such as the commands that start the module
 * @param declined the administrator has answered the confirmation with no
 * @param connection the command with which a client connects once the module runs, if the template
 *     knows it
 * @param errors what the health check has found against starting the new module
 */
public record InitOutcome(
        @Nullable Question question,
        List<String> notes,
        boolean declined,
        @Nullable String connection,
        List<String> errors)
        implements Result {
    /**
     * The exit code that stands for a question. The output is then one line each for its key, its
     * text and its default answer, followed by the notes.
     */
    public static final int ASKS = 4;

    public static InitOutcome finished(List<String> notes) {
        return new InitOutcome(null, notes, false, null, List.of());
    }

    public static InitOutcome asking(Question question, List<String> notes) {
        return new InitOutcome(question, notes, false, null, List.of());
    }

    public InitOutcome withConnection(String command) {
        return new InitOutcome(
                question, notes, declined, command.isEmpty() ? null : command, errors);
    }

    public InitOutcome withErrors(List<String> found) {
        return new InitOutcome(question, notes, declined, connection, found);
    }

    @Override
    public void print(Printer out) {
        if (question != null) {
            out.line(question.key() + "\n" + question.prompt() + "\n" + question.defaultAnswer());
        }
        notes.forEach(out::line);
        if (connection != null) {
            out.line("Clients connect with:");
            out.line("    " + connection);
        }
        if (declined) {
            out.errorLine("Nothing was changed.");
        }
    }

    @Override
    public int exitCode() {
        return question != null ? ASKS : declined ? 1 : 0;
    }
}
