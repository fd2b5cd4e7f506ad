package safekit.api.control;

import java.util.List;
import safekit.api.Printer;
import safekit.api.Result;

/**
 * What other directories or services would interrupt on a primary.
 *
 * @param parts the services and containers that can be stopped alone
 * @param others the processes that need a restart of the whole application
 * @param bystanders the processes that use a directory, but do not belong to the application
 */
public record Interruption(List<String> parts, List<String> others, List<String> bystanders)
        implements Result {
    public static final Interruption NONE = new Interruption(List.of(), List.of(), List.of());

    @Override
    public void print(Printer out) {
        parts.forEach(out::line);
        others.forEach(out::line);
    }
}
