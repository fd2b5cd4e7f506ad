package safekit.api.monitoring;

import java.util.List;
import safekit.api.Printer;
import safekit.api.Result;

/**
 * The safer defaults that an existing set-up lacks. The text is a wire format.
 *
 * @param automatic what {@code upgrade repair} does
 * @param manual what would interrupt or cut off clients, each with its command
 */
public record UpgradeRepairs(List<String> automatic, List<String> manual) implements Result {
    public static final UpgradeRepairs NONE = new UpgradeRepairs(List.of(), List.of());

    private static final String AUTOMATIC = "automatic=";
    private static final String MANUAL = "manual=";

    /** Combines the texts of several nodes, and skips other lines. */
    public static UpgradeRepairs parse(String text) {
        return new UpgradeRepairs(values(text, AUTOMATIC), values(text, MANUAL));
    }

    private static List<String> values(String text, String key) {
        return text.lines()
                .filter(line -> line.startsWith(key))
                .map(line -> line.substring(key.length()))
                .distinct()
                .toList();
    }

    @Override
    public void print(Printer out) {
        automatic.forEach(each -> out.line(AUTOMATIC + each.replace('\n', ' ')));
        manual.forEach(each -> out.line(MANUAL + each.replace('\n', ' ')));
    }
}
