package safekit.node.admin.web.gateway;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.web.WebConfig;
import safekit.node.admin.web.account.Account;
import safekit.node.admin.web.account.Accounts;

/**
 * Saves reading the account files for each request, for as long as they are unchanged. Thread-safe.
 */
final class AccountCache {
    /** Bounds the effect of an edit that changes neither the size nor the time of a file. */
    private static final Duration MAX_AGE = Duration.ofSeconds(1);

    private final Accounts accounts;
    private volatile @Nullable Snapshot latest;

    AccountCache(Accounts accounts) {
        this.accounts = accounts;
    }

    Snapshot current() throws CommandFailed {
        Object version = accounts.version();
        Snapshot snapshot = latest;
        if (snapshot == null
                || !snapshot.version.equals(version)
                || System.nanoTime() - snapshot.created > MAX_AGE.toNanos()) {
            snapshot = new Snapshot(version);
            latest = snapshot;
        }
        return snapshot;
    }

    /** One version of the accounts. Only valid credentials are kept, so strangers add nothing. */
    final class Snapshot {
        private final Object version;
        private final long created = System.nanoTime();
        private final WebConfig config;
        private final boolean isSetUp;
        private final Map<List<String>, Account> users = new ConcurrentHashMap<>();
        private final Map<String, Account> keys = new ConcurrentHashMap<>();

        private Snapshot(Object version) throws CommandFailed {
            this.version = version;
            config = accounts.config();
            isSetUp = accounts.isSetUp();
        }

        WebConfig config() {
            return config;
        }

        boolean isSetUp() {
            return isSetUp;
        }

        /** A user of user.conf; null if it was removed or has another password now. */
        @Nullable Account user(String name, String passwordStamp) throws CommandFailed {
            List<String> key = List.of(name, passwordStamp);
            Account account = users.get(key);
            if (account == null && passwordStamp.equals(accounts.passwordStamp(name))) {
                account = remember(users, key, accounts.byName(name));
            }
            return account;
        }

        @Nullable Account apiKey(String token) throws CommandFailed {
            String key = Digest.of(List.of(token));
            Account account = keys.get(key);
            return account != null ? account : remember(keys, key, accounts.byApiKey(token));
        }
    }

    private static <K> @Nullable Account remember(
            Map<K, Account> known, K key, @Nullable Account account) {
        if (account != null) {
            known.put(key, account);
        }
        return account;
    }
}
