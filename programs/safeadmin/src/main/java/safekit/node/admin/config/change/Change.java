package safekit.node.admin.config.change;

import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.ModuleConfig;
import safekit.node.admin.platform.operation.Handler;

/**
 * The change that a command makes to userconfig.xml.
 *
 * @param summary the text for the plan
 * @param edit gets and returns the text of the file
 * @param isDone whether a configuration has the intended result
 * @param restarts whether the application is restarted even if the module could apply the change
 *     while it runs
 * @param files the new texts of other files, by their paths; an empty text deletes the file
 * @param source the node whose files an added directory keeps; null if the command line chooses it
 * @param preparation runs when the plan is accepted, before anything is stopped
 * @param moves whether the added directories take the place of others
 */
public record Change(
        String summary,
        UnaryOperator<String> edit,
        Predicate<ModuleConfig> isDone,
        boolean restarts,
        Map<String, String> files,
        @Nullable String source,
        Handler.Action preparation,
        boolean moves) {
    public Change(
            String summary,
            UnaryOperator<String> edit,
            Predicate<ModuleConfig> isDone,
            boolean restarts,
            Map<String, String> files,
            @Nullable String source,
            Handler.Action preparation) {
        this(summary, edit, isDone, restarts, files, source, preparation, false);
    }

    public Change(
            String summary,
            UnaryOperator<String> edit,
            Predicate<ModuleConfig> isDone,
            boolean restarts,
            Map<String, String> files) {
        this(summary, edit, isDone, restarts, files, null, _ -> {});
    }

    public Change(
            String summary,
            UnaryOperator<String> edit,
            Predicate<ModuleConfig> isDone,
            boolean restarts) {
        this(summary, edit, isDone, restarts, Map.of());
    }
}
