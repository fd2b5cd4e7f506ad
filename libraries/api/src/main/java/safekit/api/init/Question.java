package safekit.api.init;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.config.init.DataSummary;
import safekit.core.config.init.TemplateParameter;

/**
 * A question of {@code init}.
 *
 * @param key the parameter that answers it; {@code set.NAME} stands for {@code --set NAME=VALUE}
 * @param defaultAnswer empty if there is none
 * @param choices the allowed answers; empty if there is no such list
 * @param reasons sentences that explain the default answer
 * @param items what an answer that is a list can be chosen from
 */
public record Question(
        String key,
        String text,
        String defaultAnswer,
        List<String> choices,
        TemplateParameter.Use use,
        List<String> reasons,
        List<Item> items) {
    /**
     * A service or a directory.
     *
     * @param size only for a directory
     */
    public record Item(String value, String reason, @Nullable DataSummary size) {}

    public static Question of(
            String key,
            String text,
            String defaultAnswer,
            List<String> choices,
            TemplateParameter.Use use,
            List<String> reasons) {
        return new Question(key, text, defaultAnswer, choices, use, reasons, List.of());
    }

    public Question withItems(List<Item> offered) {
        return new Question(key, text, defaultAnswer, choices, use, reasons, offered);
    }

    public static Question required(String key, String text, String defaultAnswer) {
        return of(key, text, defaultAnswer, List.of(), TemplateParameter.Use.REQUIRED, List.of());
    }

    public static Question choice(
            String key, String text, String defaultAnswer, List<String> choices) {
        return of(key, text, defaultAnswer, choices, TemplateParameter.Use.REQUIRED, List.of());
    }

    /** How the answer to the question with this key is given on the command line. */
    public static String option(String key) {
        if (key.startsWith(TemplateParameter.PREFIX)) {
            return "--set " + key.substring(TemplateParameter.PREFIX.length()) + "=";
        }
        return key.equals("module") ? "-m" : "--" + key;
    }

    String prompt() {
        if (!choices.isEmpty()) {
            return text + " (" + String.join(", ", choices) + ")";
        }
        return use == TemplateParameter.Use.OPTIONAL ? text + " (or none)" : text;
    }
}
