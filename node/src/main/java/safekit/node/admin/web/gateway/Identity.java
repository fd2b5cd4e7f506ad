package safekit.node.admin.web.gateway;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.api.Caller;
import safekit.api.Role;
import safekit.api.web.SessionInfo;

/**
 * An authenticated network client.
 *
 * @param user for an API key, {@code key:NAME}
 * @param remaining until the session ends if it stays idle; null without a session
 */
record Identity(String user, Role role, @Nullable Duration remaining) {
    private static final Pattern SEPARATOR = Pattern.compile("[\\p{C}\\p{Z}|]");

    /** Logs and state files expect a name without blanks. The suffix keeps it from being root. */
    Caller caller(String address) {
        String name = SEPARATOR.matcher(user).replaceAll("_");
        return new Caller(name + Caller.AT_WEB + address, role, Caller.Origin.WEB);
    }

    SessionInfo info(@Nullable String token) {
        String expires =
                remaining == null
                        ? null
                        : Instant.now().plus(remaining).truncatedTo(ChronoUnit.SECONDS).toString();
        return new SessionInfo(user, role, expires, token);
    }
}
