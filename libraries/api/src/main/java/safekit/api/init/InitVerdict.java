package safekit.api.init;

import java.util.List;
import java.util.Map;
import safekit.api.Printer;
import safekit.api.Result;

/**
 * The result of checking answers on all nodes.
 *
 * @param errors the reason for each answer that does not fit, by the key of its question
 * @param unanswered the keys of the questions that have no answer yet
 * @param plan what init will do besides creating the module, once all answers fit. Objections to
 *     that are the errors {@code template}, {@code import}, {@code services} and {@code ids}
 */
public record InitVerdict(Map<String, String> errors, List<String> unanswered, List<String> plan)
        implements Result {
    @Override
    public void print(Printer out) {
        plan.forEach(out::line);
        errors.forEach((key, why) -> out.line(key + ": " + why));
        unanswered.forEach(key -> out.line(key + ": not answered yet"));
        if (exitCode() == 0) {
            out.line("All answers fit.");
        }
    }

    @Override
    public int exitCode() {
        return errors.isEmpty() && unanswered.isEmpty() ? 0 : 1;
    }
}
