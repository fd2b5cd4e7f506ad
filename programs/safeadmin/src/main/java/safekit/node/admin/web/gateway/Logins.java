package safekit.node.admin.web.gateway;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Done;
import safekit.api.Problem.Code;
import safekit.api.web.Envelope;
import safekit.api.web.GatewayOperations;
import safekit.api.web.OpenIdRedirect;
import safekit.api.web.SessionInfo;
import safekit.core.web.LoginThrottle;
import safekit.core.web.WebConfig;
import safekit.core.web.WebConfig.Authentication;
import safekit.node.admin.web.account.Account;
import safekit.node.admin.web.account.Accounts;
import safekit.node.admin.web.directory.LdapLogin;
import safekit.node.admin.web.directory.OpenIdLogin;

/** Begins and ends sessions. Thread-safe. */
final class Logins {
    private static final int MAX_NAME_LENGTH = 256;
    private static final int MAX_PASSWORD_LENGTH = 1024;

    /** A password hash takes a whole CPU. */
    private static final Admission.Limit HASHES = new Admission.Limit("login", 1, 10);

    private static final Admission.Limit DIRECTORY = new Admission.Limit("directory login", 4, 5);

    private final Authenticator authenticator;
    private final Accounts accounts;
    private final Path authorities;
    private final OpenIdLogin openId;
    private final Admission admission;
    private final GatewayLog log;
    private final LoginThrottle throttle = new LoginThrottle();

    /**
     * @param authorities the CAs that are trusted for LDAP and OpenID, besides the system's
     */
    Logins(Authenticator authenticator, Accounts accounts, Path authorities, Admission admission) {
        this.authenticator = authenticator;
        this.accounts = accounts;
        this.authorities = authorities;
        this.openId = new OpenIdLogin(accounts, authorities);
        this.admission = admission;
        this.log = authenticator.log();
    }

    /** A login on which the throttle decides. */
    private record Attempt(String user, String network, String description) {
        static Attempt of(String kind, String user, Exchange exchange) {
            return new Attempt(user, exchange.network(), describe(kind, user, exchange));
        }
    }

    private static String describe(String event, String user, Exchange exchange) {
        return "%s of '%s' from %s"
                .formatted(event, WebArguments.printable(user), exchange.address());
    }

    SessionInfo login(Exchange exchange, Arguments<?> arguments)
            throws CommandFailed, InterruptedException {
        WebConfig config = authenticator.config();
        Authentication method = config.authentication();
        if (method != Authentication.FILE && method != Authentication.LDAP) {
            throw new CommandFailed(Code.CONFLICT, "this server does not use passwords")
                    .because(
                            method == Authentication.NONE
                                    ? "it needs no login"
                                    : "it uses OpenID Connect");
        }
        accounts.requireLogins();
        String user = arguments.get(GatewayOperations.NAME);
        String password = arguments.get(GatewayOperations.PASSWORD);
        if (user.length() > MAX_NAME_LENGTH || password.length() > MAX_PASSWORD_LENGTH) {
            throw wrongPassword();
        }
        var attempt = Attempt.of("login", user, exchange);
        requireAllowed(attempt, false);
        try (var _ = admission.enter(method == Authentication.FILE ? HASHES : DIRECTORY)) {
            requireAllowed(attempt, true);
            // Read first, so that a new password or a logout in the meantime ends the session.
            List<String> stamp = accounts.sessionStamp(user, config);
            Account account = check(config, attempt, password);
            if (account == null) {
                log.failure(attempt.description() + " failed: wrong user name or password");
                throw wrongPassword();
            }
            return open(exchange, config, account, stamp);
        }
    }

    /** Fails unless this is the user's password. Guesses are throttled together with logins. */
    void confirmPassword(Exchange exchange, Identity identity, String password)
            throws CommandFailed, InterruptedException {
        String user = identity.user();
        if (!identity.hasPassword()) {
            throw new CommandFailed(Code.CONFLICT, "SafeKit stores no password for " + user)
                    .advise(
                            "change the password of an LDAP or OpenID Connect user at its provider");
        }
        var attempt = Attempt.of("password change", user, exchange);
        requireAllowed(attempt, false);
        try (var _ = admission.enter(HASHES)) {
            requireAllowed(attempt, true);
            if (password.length() > MAX_PASSWORD_LENGTH
                    || check(authenticator.config(), attempt, password) == null) {
                // UNAUTHENTICATED would tell the client that its session has ended.
                throw reported(
                        attempt.description(),
                        new CommandFailed(Code.FORBIDDEN, "the current password is wrong")
                                .advise(
                                        "try again, or ask an Admin to run %s",
                                        "safekit user passwd " + user));
            }
        }
    }

    private @Nullable Account check(WebConfig config, Attempt attempt, String password)
            throws CommandFailed {
        try {
            Account account =
                    config.authentication() == Authentication.FILE
                            ? accounts.byPassword(attempt.user(), password)
                            : LdapLogin.check(config, authorities, attempt.user(), password);
            if (account != null) {
                synchronized (throttle) {
                    throttle.succeed(attempt.user(), attempt.network());
                }
            }
            return account;
        } catch (CommandFailed failed) {
            synchronized (throttle) {
                throttle.refund(attempt.user(), attempt.network());
            }
            throw reported(attempt.description(), failed);
        }
    }

    private void requireAllowed(Attempt attempt, boolean count) throws CommandFailed {
        Duration delay;
        synchronized (throttle) {
            long now = System.nanoTime();
            delay =
                    count
                            ? throttle.attempt(attempt.user(), attempt.network(), now)
                            : throttle.delay(attempt.user(), attempt.network(), now);
        }
        if (!delay.isZero()) {
            log.failure(attempt.description() + " refused: too many failed logins");
            throw new CommandFailed(Code.THROTTLED, "too many failed logins")
                    .advise("try again in %d s".formatted(delay.toSeconds() + 1));
        }
    }

    OpenIdRedirect beginOpenId(Exchange exchange, Arguments<?> arguments)
            throws CommandFailed, InterruptedException {
        WebConfig _ = authenticator.config();
        accounts.requireLogins();
        try (var _ = admission.enter(DIRECTORY)) {
            return openId.begin(arguments.get(GatewayOperations.REDIRECT));
        } catch (CommandFailed failed) {
            throw reported("OpenID login from " + exchange.address(), failed);
        }
    }

    SessionInfo finishOpenId(Exchange exchange, Arguments<?> arguments)
            throws CommandFailed, InterruptedException {
        WebConfig config = authenticator.config();
        try (var _ = admission.enter(DIRECTORY)) {
            Account account =
                    openId.finish(
                            arguments.get(GatewayOperations.QUERY),
                            arguments.get(GatewayOperations.BINDING));
            return open(exchange, config, account, accounts.sessionStamp(account.user(), config));
        } catch (CommandFailed failed) {
            throw reported("OpenID login from " + exchange.address(), failed);
        }
    }

    private CommandFailed reported(String description, CommandFailed failed) {
        String cause = failed.problem().cause();
        log.failure(
                description
                        + " failed: "
                        + failed.problem().message()
                        + (cause.isEmpty() ? "" : ": " + cause));
        return failed;
    }

    private SessionInfo open(
            Exchange exchange, WebConfig config, Account account, List<String> stamp) {
        Done _ = logout(exchange);
        String token = authenticator.sessions().open(account, stamp);
        String login = describe("login", account.user(), exchange);
        log.info(login + " with the role " + account.role().title());
        var timeout = new Identity.Timeout(config.sessionMaxAge(), config.sessionMaxLifetime());
        boolean hasPassword = config.authentication() == Authentication.FILE;
        return new Identity(account.user(), account.role(), account.limits(), timeout, hasPassword)
                .info(token);
    }

    Done logout(Exchange exchange) {
        String token = exchange.envelope(Envelope.SESSION);
        Sessions.Session ended = token == null ? null : authenticator.sessions().close(token);
        if (ended != null) {
            log.info(describe("logout", ended.account().user(), exchange));
        }
        return new Done();
    }

    private static CommandFailed wrongPassword() {
        return new CommandFailed(Code.UNAUTHENTICATED, "wrong user name or password");
    }
}
