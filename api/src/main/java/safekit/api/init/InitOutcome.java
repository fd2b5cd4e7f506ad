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
 */
public record InitOutcome(@Nullable Question question, List<String> notes, boolean declined)
        implements Result {
    /**
     * The exit code that stands for a question. The output is then one line each for its key, its
     * text and its default answer, followed by the notes. The {@code safekit} command reads this
     * format from older daemons too.
     */
    public static final int ASKS = 4;

    public static InitOutcome finished(List<String> notes) {
        return new InitOutcome(null, notes, false);
    }

    public static InitOutcome asking(Question question, List<String> notes) {
        return new InitOutcome(question, notes, false);
    }

    @Override
    public void print(Printer out) {
        if (question != null) {
            out.line(question.key() + "\n" + question.text() + "\n" + question.defaultAnswer());
        }
        notes.forEach(out::line);
        if (declined) {
            out.errorLine("Nothing was changed.");
        }
    }

    @Override
    public int exitCode() {
        return question != null ? ASKS : declined ? 1 : 0;
    }
}
