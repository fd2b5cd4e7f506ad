package safekit.node.admin.platform;

import org.jspecify.annotations.Nullable;
import safekit.node.admin.platform.operation.Handler;

/**
 * A safer default that an existing set-up still lacks. Nodes that find the same one give it the
 * same text, so that the plan of an upgrade lists it once.
 *
 * @param action null if it would interrupt or cut off a client, and is left to the administrator
 */
public record Repair(String text, Handler.@Nullable Action action) {
    /**
     * @param remedy ends with the command
     */
    public static Repair manual(String finding, String remedy) {
        return new Repair(finding + "; " + remedy, null);
    }
}
