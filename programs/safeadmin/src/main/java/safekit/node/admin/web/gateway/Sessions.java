package safekit.node.admin.web.gateway;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import safekit.core.web.WebConfig;
import safekit.node.admin.web.account.Account;
import safekit.node.admin.web.account.Tokens;

/**
 * The sessions of this node, under the hashes of their tokens. When there are too many, the one
 * that has been idle longest ends. Thread-safe.
 */
final class Sessions {
    static final int MAX_PER_USER = 64;
    private static final int MAX_SESSIONS = 2048;

    /**
     * @param stamp the facts at the login whose change ends the session
     * @param opened in nanoseconds of the monotonic clock, like {@code lastUsed}
     */
    record Session(Account account, List<String> stamp, long opened, long lastUsed) {}

    private final LongSupplier clock;

    /** The session that has been idle longest comes first. */
    private final LinkedHashMap<String, Session> sessions = new LinkedHashMap<>();

    Sessions(LongSupplier clock) {
        this.clock = clock;
    }

    /** Returns the token of a new session. */
    synchronized String open(Account account, List<String> stamp) {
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
        String token = Tokens.random();
        long now = clock.getAsLong();
        sessions.put(Tokens.hash(token), new Session(account, stamp, now, now));
        return token;
    }

    /**
     * Null if the session does not exist or has expired.
     *
     * @param isActivity restarts the idle time
     */
    synchronized @Nullable Session find(String token, WebConfig config, boolean isActivity) {
        String key = Tokens.hash(token);
        Session session = sessions.get(key);
        if (session == null || !timeout(session, config).remaining().isPositive()) {
            sessions.remove(key);
            return null;
        }
        if (isActivity) {
            session =
                    new Session(
                            session.account(),
                            session.stamp(),
                            session.opened(),
                            clock.getAsLong());
            sessions.putLast(key, session);
        }
        return session;
    }

    Identity.Timeout timeout(Session session, WebConfig config) {
        long now = clock.getAsLong();
        Duration lifetime = config.sessionMaxLifetime();
        return new Identity.Timeout(
                config.sessionMaxAge().minusNanos(now - session.lastUsed()),
                lifetime == null ? null : lifetime.minusNanos(now - session.opened()));
    }

    /** Returns the session that has ended; null if there was none. */
    synchronized @Nullable Session close(String token) {
        return sessions.remove(Tokens.hash(token));
    }
}
