package safekit.node.admin.change;

import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import safekit.core.config.module.ModuleConfig;

/**
 * The change that a command makes to userconfig.xml.
 *
 * @param summary the text for the plan
 * @param edit gets and returns the text of the file
 * @param isDone whether a configuration has the intended result
 * @param restarts whether the application is restarted even if the module could apply the change
 *     while it runs
 * @param files the new texts of other files, by their paths; an empty text deletes the file
 */
record Change(
        String summary,
        UnaryOperator<String> edit,
        Predicate<ModuleConfig> isDone,
        boolean restarts,
        Map<String, String> files) {
    Change(
            String summary,
            UnaryOperator<String> edit,
            Predicate<ModuleConfig> isDone,
            boolean restarts) {
        this(summary, edit, isDone, restarts, Map.of());
    }
}
