package safekit.node.admin.web.gateway;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import safekit.core.web.WebConfig.Authentication;
import safekit.node.admin.web.account.Account;

/**
 * The sessions of this node, under the hashes of their tokens. When there are too many, the one
 * that has been idle longest ends. Thread-safe.
 */
final class Sessions {
    static final int MAX_PER_USER = 64;
    private static final int MAX_SESSIONS = 2048;
    private static final int TOKEN_BYTES = 32;

    /**
     * @param passwordStamp of a user of user.conf at the login; otherwise empty
     * @param lastUsed in nanoseconds of the monotonic clock
     */
    record Session(Account account, Authentication method, String passwordStamp, long lastUsed) {}

    private final LongSupplier clock;

    /** The session that has been idle longest comes first. */
    private final LinkedHashMap<String, Session> sessions = new LinkedHashMap<>();

    Sessions(LongSupplier clock) {
        this.clock = clock;
    }

    /** Returns the token of a new session. */
    synchronized String open(Account account, Authentication method, String passwordStamp) {
        List<String> own =
                sessions.entrySet().stream()
                        .filter(each -> each.getValue().account().user().equals(account.user()))
                        .map(each -> each.getKey())
                        .toList();
        if (own.size() >= MAX_PER_USER) {
            sessions.remove(own.getFirst());
        } else if (sessions.size() >= MAX_SESSIONS) {
            sessions.pollFirstEntry();
        }
        byte[] random = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(random);
        String token = Base64.getUrlEncoder().withoutPadding().encodeToString(random);
        sessions.put(key(token), new Session(account, method, passwordStamp, clock.getAsLong()));
        return token;
    }

    /**
     * Null if the session does not exist or has expired.
     *
     * @param isActivity restarts the idle time
     */
    synchronized @Nullable Session find(String token, Duration maxIdle, boolean isActivity) {
        String key = key(token);
        Session session = sessions.get(key);
        if (session == null || idle(session).compareTo(maxIdle) >= 0) {
            sessions.remove(key);
            return null;
        }
        if (isActivity) {
            session =
                    new Session(
                            session.account(),
                            session.method(),
                            session.passwordStamp(),
                            clock.getAsLong());
            sessions.putLast(key, session);
        }
        return session;
    }

    Duration idle(Session session) {
        return Duration.ofNanos(clock.getAsLong() - session.lastUsed());
    }

    /** Returns the session that has ended; null if there was none. */
    synchronized @Nullable Session close(String token) {
        return sessions.remove(key(token));
    }

    private static String key(String token) {
        return Digest.of(List.of(token));
    }
}
