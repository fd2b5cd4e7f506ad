package safekit.node.admin.web.directory;

import static safekit.node.admin.web.account.Tokens.random;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The OpenID logins whose browsers are at the provider. Anonymous clients create them. */
final class PendingLogins {
    static final int CAPACITY = 4096;
    static final Duration LIFETIME = Duration.ofMinutes(10);

    /**
     * @param binding known only to the browser that began the login; it is in no URL
     * @param verifier the PKCE code verifier
     */
    record Attempt(
            String binding,
            String state,
            String nonce,
            String verifier,
            String redirect,
            long startNanos) {
        @Override
        public String toString() {
            return "Attempt";
        }
    }

    private final LinkedHashMap<String, Attempt> byBinding = new LinkedHashMap<>();
    private final LongSupplier nanoTime;

    PendingLogins(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** At capacity, this drops the oldest attempt. */
    synchronized Attempt add(String redirect) {
        if (byBinding.size() >= CAPACITY) {
            byBinding.pollFirstEntry();
        }
        Attempt attempt =
                new Attempt(random(), random(), random(), random(), redirect, nanoTime.getAsLong());
        byBinding.put(attempt.binding(), attempt);
        return attempt;
    }

    /**
     * Removes the attempt, so that it is used once. A wrong state leaves it in place: another site
     * can send the browser here, and must not be able to cancel the login that way.
     */
    synchronized @Nullable Attempt take(String binding, @Nullable String state) {
        Attempt attempt = byBinding.get(binding);
        if (attempt == null || !attempt.state().equals(state)) {
            return null;
        }
        byBinding.remove(binding);
        return nanoTime.getAsLong() - attempt.startNanos() < LIFETIME.toNanos() ? attempt : null;
    }
}
