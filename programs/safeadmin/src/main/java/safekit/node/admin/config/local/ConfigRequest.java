package safekit.node.admin.config.local;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What is needed to apply the edited configuration of a module.
 *
 * @param author for the configuration history
 * @param environment the values of the {@code %NAME%} variables
 * @param peer the other node of a mirror; null to keep the present one
 * @param isDelivery whether the other nodes are getting the same configuration
 * @param senderId the module's id on the node that delivers it; null if that is not known
 * @param isStrict whether a risky change is refused
 */
public record ConfigRequest(
        String module,
        String author,
        Map<String, String> environment,
        @Nullable String peer,
        boolean isDelivery,
        @Nullable Integer senderId,
        boolean isStrict) {

    /** A request for this node only. */
    public static ConfigRequest local(
            String module,
            String author,
            Map<String, String> environment,
            @Nullable String peer,
            boolean isStrict) {
        return new ConfigRequest(module, author, environment, peer, false, null, isStrict);
    }

    /** A step of a delivery to several nodes. */
    public static ConfigRequest delivered(
            String module,
            String author,
            Map<String, String> environment,
            @Nullable Integer senderId) {
        return new ConfigRequest(module, author, environment, null, true, senderId, false);
    }
}
