package safekit.api.init;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;

/**
 * The questions that init asks for a template.
 *
 * @param betterTemplate the template of the catalog that is made for the given service
 * @param imports whether init copies a source, for which {@code init verify} returns a plan
 */
public record InitQuestions(
        List<Question> questions, @Nullable String betterTemplate, boolean imports)
        implements Result {
    @Override
    public void print(Printer out) {
        for (Question each : questions) {
            String option = Question.option(each.key());
            String usual = each.defaultAnswer().isEmpty() ? "" : " [" + each.defaultAnswer() + "]";
            out.line("%-12s %s%s".formatted(option, each.prompt(), usual));
            each.reasons().forEach(reason -> out.line(" ".repeat(15) + reason));
        }
    }
}
