package safekit.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;

/** The {@code .safe} files below {@code SAFE/Application_Modules}, with backups last. */
public record TemplateList(List<Template> templates) implements Result {
    /**
     * One file.
     *
     * @param name what {@code module install} takes, such as {@code generic/mirror.safe}
     * @param mode {@code mirror}, {@code farm} or {@code light}; null if there is an error
     * @param backup whether it is the backup of an uninstalled module
     * @param error why its configuration cannot be read; null if it can
     * @param category generic, demo, published, other or backup
     * @param description from its template.xml, or the comment before {@code <safe>} in its
     *     userconfig.xml
     * @param title null unless it has a template.xml
     * @param imports whether init copies a running server or engine into the module
     */
    public record Template(
            String name,
            @Nullable String mode,
            boolean backup,
            @Nullable String error,
            String category,
            @Nullable String description,
            @Nullable String title,
            boolean imports) {}

    @Override
    public void print(Printer out) {
        for (Template each : templates) {
            String detail = each.mode() == null ? "unreadable: " + each.error() : each.mode();
            out.line("%-32s %s".formatted(each.name(), detail));
        }
    }
}
