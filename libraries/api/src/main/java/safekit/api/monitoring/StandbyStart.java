package safekit.api.monitoring;

import java.time.Instant;
import java.time.ZoneId;

/**
 * The last isolated drill that a module has passed.
 *
 * @param node the secondary at that time
 * @param time when the drill began, in ISO 8601
 */
public record StandbyStart(String module, String node, String time, boolean failedSince) {
    /**
     * @param isPrimary whether {@link #node} has become primary since
     */
    String sentence(boolean isPrimary) {
        if (isPrimary) {
            return "%s: the present standby is untested, because the last isolated drill passed on %s, which is now primary. Run: safekit drill --isolated -m %1$s"
                    .formatted(module, node);
        }
        return "%s: the standby %s last started the application on %tF at %<tR (isolated drill)%s."
                .formatted(
                        module,
                        node,
                        Instant.parse(time).atZone(ZoneId.systemDefault()),
                        failedSince ? "; a later drill has failed" : "");
    }
}
