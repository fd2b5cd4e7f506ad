package safekit.node.admin.web.gateway;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.Role;
import safekit.api.web.Envelope;
import safekit.core.web.WebConfig;
import safekit.core.web.WebConfig.Authentication;
import safekit.node.admin.web.account.Account;
import safekit.node.admin.web.account.Accounts;

/** Finds out who has sent a request. Thread-safe. */
record Authenticator(Accounts accounts, Sessions sessions, GatewayLog log) {
    private static final String KEY_PREFIX = "key:";

    /** Fails unless the web service is set up and its configuration allows clients. */
    WebConfig config() throws IOException, CommandFailed {
        WebConfig config = accounts.config();
        if (!accounts.isSetUp()) {
            throw new CommandFailed(Code.UNAUTHENTICATED, "the web service is not set up")
                    .advise("run %s on the server", "safekit webservercfg");
        }
        if (config.authentication() == Authentication.NONE && !config.isPlainHttp()) {
            throw new CommandFailed(Code.UNAUTHENTICATED, "HTTPS needs an authentication method")
                    .advise("add \"Define usefile\" to SAFE/web/conf/httpd.conf");
        }
        return config;
    }

    /**
     * @param isActivity keeps the session alive
     */
    Identity identify(Exchange exchange, boolean isActivity) throws IOException, CommandFailed {
        WebConfig config = config();
        String key = exchange.envelope(Envelope.API_KEY);
        if (key != null) {
            return byApiKey(key, exchange.address());
        }
        if (config.authentication() == Authentication.NONE) {
            Role role =
                    config.has("httpadmin")
                            ? Role.ADMIN
                            : config.has("httpcontrol") ? Role.CONTROL : Role.MONITOR;
            return new Identity("anonymous", role, null);
        }
        String token = exchange.envelope(Envelope.SESSION);
        if (token == null) {
            throw new CommandFailed(
                            Code.UNAUTHENTICATED, "the request has no session and no API key")
                    .advise("log in, or send an API key as a Bearer token");
        }
        Sessions.Session session = sessions.find(token, config.sessionMaxAge(), isActivity);
        Account account = session == null ? null : current(session, config);
        if (session == null || account == null) {
            Sessions.Session _ = sessions.close(token);
            throw new CommandFailed(Code.UNAUTHENTICATED, "the session has ended")
                    .advise("log in again");
        }
        return new Identity(
                account.user(),
                account.role(),
                config.sessionMaxAge().minus(sessions.idle(session)));
    }

    private Identity byApiKey(String key, String address) throws IOException, CommandFailed {
        Account account = accounts.byApiKey(key);
        if (account == null) {
            log.failure("invalid API key from " + address);
            throw new CommandFailed(
                    Code.UNAUTHENTICATED, "the API key is unknown, revoked or expired");
        }
        return new Identity(KEY_PREFIX + account.user(), account.role(), null);
    }

    /** The session's account as it is now; null if the session is no longer valid. */
    private @Nullable Account current(Sessions.Session session, WebConfig config)
            throws IOException, CommandFailed {
        if (session.method() != config.authentication()) {
            return null;
        }
        if (session.method() != Authentication.FILE) {
            return session.account();
        }
        String user = session.account().user();
        return session.passwordStamp().equals(accounts.passwordStamp(user))
                ? accounts.byName(user)
                : null;
    }
}
