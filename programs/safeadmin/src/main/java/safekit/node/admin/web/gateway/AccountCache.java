package safekit.node.admin.web.gateway;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.web.WebConfig;
import safekit.linux.concurrent.Deadline;
import safekit.node.admin.web.account.Account;
import safekit.node.admin.web.account.Accounts;
import safekit.node.admin.web.account.Tokens;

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
        if (snapshot == null || !snapshot.version.equals(version) || snapshot.expiry.hasPassed()) {
            snapshot = new Snapshot(version);
            latest = snapshot;
        }
        return snapshot;
    }

    private record Login(Account account, List<String> stamp) {}

    /** One version of the accounts. Only valid credentials are kept, so strangers add nothing. */
    final class Snapshot {
        private final Object version;
        private final Deadline expiry = Deadline.after(MAX_AGE);
        private final WebConfig config;
        private final boolean isSetUp;
        private final Map<Login, Account> users = new ConcurrentHashMap<>();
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

        /** The session's account as it is now; null if the session is no longer valid. */
        @Nullable Account current(Sessions.Session session) throws CommandFailed {
            Login login = new Login(session.account(), session.stamp());
            Account account = users.get(login);
            String name = session.account().user();
            if (account == null && session.stamp().equals(accounts.sessionStamp(name, config))) {
                boolean isLocal = config.authentication() == WebConfig.Authentication.FILE;
                account =
                        remember(users, login, isLocal ? accounts.byName(name) : session.account());
            }
            return account;
        }

        @Nullable Account apiKey(String token) throws CommandFailed {
            String key = Tokens.hash(token);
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
