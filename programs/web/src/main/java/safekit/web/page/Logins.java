package safekit.web.page;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.Problem.Code;
import safekit.api.web.Envelope;
import safekit.api.web.GatewayOperations;
import safekit.api.web.OpenIdRedirect;
import safekit.api.web.SessionInfo;
import safekit.api.web.WebSettings;
import safekit.web.daemon.Safeadmin;
import safekit.web.http.Exchange;
import safekit.web.http.HttpProblem;
import safekit.web.http.Json;
import safekit.web.http.Limits;
import safekit.web.http.Urls;

/** Opens and ends sessions. A browser gets pages and redirects; any other client gets JSON. */
public record Logins(Safeadmin safeadmin) {
    private static final String OPENID_PATH = "/openid";
    private static final String OPENID_COOKIE = "openidSK";
    private static final String NEXT_COOKIE = "nextSK";
    private static final int OPENID_SECONDS = 600;
    private static final String CONSOLE = "/console/";

    /**
     * A path with an optional query and fragment, which is also a valid cookie value. A segment ..
     * could lead out of the path of a reverse proxy.
     */
    private static final Pattern OWN_PAGE =
            Pattern.compile("(?![^?#]*/(\\.|%2[eE]){2})/[A-Za-z0-9][\\w/.~%?#=&+:@*!()-]{0,2000}");

    private static final String FORM =
            """
            <form method="post" action="%s">
            <input type="hidden" name="next" value="%s">
            <label>User name <input name="httpd_username" value="%s" autocomplete="username" required autofocus></label>
            <label>Password <input name="httpd_password" type="password" autocomplete="current-password" required></label>
            <button name="login" value="Login">Log in</button>
            </form>
            """;

    public void login(Exchange exchange) throws HttpProblem, IOException {
        exchange.requireMethod(List.of("GET", "POST"));
        if (exchange.method().equals("GET")) {
            describeLogin(exchange);
            return;
        }
        Map<String, String> form = readForm(exchange);
        String name = form.getOrDefault("httpd_username", form.getOrDefault("username", ""));
        String password = form.getOrDefault("httpd_password", form.getOrDefault("password", ""));
        try {
            if (name.isEmpty() || password.isEmpty()) {
                throw new HttpProblem(Code.UNAUTHENTICATED, "the user name or password is missing")
                        .advise("send the fields httpd_username and httpd_password in the body");
            }
            var login =
                    GatewayOperations.LOGIN
                            .arguments()
                            .with(GatewayOperations.NAME, name)
                            .with(GatewayOperations.PASSWORD, password);
            openSession(exchange, login, next(form.get("next")));
        } catch (HttpProblem refused) {
            refuse(exchange, next(form.get("next")), name, refused);
        }
    }

    /** Shows the form, or tells the console which form to show. */
    private static void describeLogin(Exchange exchange) throws HttpProblem, IOException {
        WebSettings settings = exchange.settings();
        String next = next(firstValues(exchange.rawQuery()).get("next"));
        if (exchange.negotiate(Html.TYPE, Exchange.JSON).equals(Exchange.JSON)) {
            String login = settings.login().name().toLowerCase(Locale.ROOT);
            exchange.send(
                    200,
                    Exchange.JSON,
                    Json.write(Map.of("node", settings.node(), "login", login)));
        } else if (settings.login() == WebSettings.Login.NONE) {
            exchange.redirect(exchange.link(next));
        } else {
            showPage(exchange, next, "", null);
        }
    }

    private static Map<String, String> readForm(Exchange exchange) throws HttpProblem, IOException {
        byte[] body = exchange.readBody(Limits.SMALL_BODY_BYTES);
        if (!exchange.contentType().equals(Exchange.JSON)) {
            return firstValues(new String(body, StandardCharsets.UTF_8));
        }
        var form = new HashMap<String, String>();
        for (Map.Entry<String, Object> member : Json.readRequest(body).entrySet()) {
            if (!(member.getValue() instanceof String text)) {
                throw HttpProblem.invalid("the user name and password must be strings");
            }
            form.put(member.getKey(), text);
        }
        return form;
    }

    private static Map<String, String> firstValues(String encoded) throws HttpProblem {
        var values = new HashMap<String, String>();
        Urls.fields(encoded).forEach((name, all) -> values.put(name, all.getFirst()));
        return values;
    }

    /** The page to show after the login, which must be one of this service. */
    private static String next(@Nullable String wanted) {
        return wanted != null && OWN_PAGE.matcher(wanted).matches() ? wanted : CONSOLE;
    }

    /** A cookie that the client has already is not passed on, so it never becomes the session. */
    private void openSession(Exchange exchange, Arguments<SessionInfo> login, String next)
            throws HttpProblem, IOException {
        var anonymous = Map.of(Envelope.ADDRESS, exchange.client().address());
        var session =
                Json.readAnswer(SessionInfo.class, safeadmin.fetch(exchange, anonymous, login));
        if (session.token() != null) {
            exchange.setCookie(Exchange.SESSION_COOKIE, session.token(), "/", -1);
        }
        if (Html.isWanted(exchange)) {
            exchange.redirect(exchange.link(next));
        } else {
            var shown =
                    new SessionInfo(
                            session.user(),
                            session.role(),
                            session.expires(),
                            null,
                            session.extendable(),
                            session.passwordChangeable());
            exchange.send(200, Exchange.JSON, Json.write(shown));
        }
    }

    private static void refuse(Exchange exchange, String next, String name, HttpProblem problem)
            throws HttpProblem, IOException {
        if (!Html.isWanted(exchange)) {
            throw problem;
        }
        showPage(exchange, next, name, problem);
    }

    private static void showPage(
            Exchange exchange, String next, String name, @Nullable HttpProblem problem)
            throws IOException {
        String alert = problem == null ? "" : Html.alert(problem.problem());
        String form =
                exchange.settings().login() == WebSettings.Login.OPENID
                        ? Html.fill(
                                "<a class=\"button\" href=\"%s\">Log in with your identity provider</a>\n",
                                exchange.link(OPENID_PATH + "?next=" + Urls.encode(next)))
                        : Html.fill(FORM, exchange.link("/login"), next, name);
        Html.send(exchange, problem == null ? 200 : problem.status(), "Log in", alert + form);
    }

    public void logout(Exchange exchange) throws HttpProblem, IOException {
        exchange.requireMethod(List.of("POST"));
        safeadmin.ask(exchange, GatewayOperations.LOGOUT.arguments());
        exchange.setCookie(Exchange.SESSION_COOKIE, "", "/", 0);
        if (Html.isWanted(exchange)) {
            exchange.redirect(exchange.link("/login"));
        } else {
            exchange.send(200, Exchange.JSON, Json.write(Map.of()));
        }
    }

    /** Sends the browser to the provider, which sends it back with its answer in the query. */
    public void openId(Exchange exchange) throws HttpProblem, IOException {
        exchange.requireMethod(List.of("GET"));
        if (exchange.settings().login() != WebSettings.Login.OPENID) {
            throw new HttpProblem(Code.NOT_FOUND, "this node does not use OpenID Connect")
                    .advise("log in at /login");
        }
        Map<String, String> query = firstValues(exchange.rawQuery());
        boolean begins = Set.of("next").containsAll(query.keySet());
        String next = next(begins ? query.get("next") : exchange.cookie(NEXT_COOKIE));
        try {
            if (begins) {
                beginOpenId(exchange, next);
            } else {
                finishOpenId(exchange, next);
            }
        } catch (HttpProblem refused) {
            refuse(exchange, next, "", refused);
        }
    }

    private void beginOpenId(Exchange exchange, String next) throws HttpProblem, IOException {
        Exchange.Client client = exchange.client();
        String back =
                (client.secure() ? "https://" : "http://")
                        + client.authority()
                        + exchange.proxyPrefix()
                        + OPENID_PATH;
        var begin =
                GatewayOperations.OPENID_BEGIN.arguments().with(GatewayOperations.REDIRECT, back);
        OpenIdRedirect redirect = safeadmin.ask(exchange, begin);
        exchange.setCookie(OPENID_COOKIE, redirect.binding(), OPENID_PATH, OPENID_SECONDS);
        exchange.setCookie(NEXT_COOKIE, next, OPENID_PATH, OPENID_SECONDS);
        exchange.redirect(redirect.url());
    }

    private void finishOpenId(Exchange exchange, String next) throws HttpProblem, IOException {
        String binding = exchange.cookie(OPENID_COOKIE);
        if (binding == null || binding.isEmpty()) {
            throw new HttpProblem(
                            Code.UNAUTHENTICATED,
                            "this login has expired, or was started in another browser")
                    .advise("log in again");
        }
        exchange.setCookie(OPENID_COOKIE, "", OPENID_PATH, 0);
        exchange.setCookie(NEXT_COOKIE, "", OPENID_PATH, 0);
        var finish =
                GatewayOperations.OPENID_FINISH
                        .arguments()
                        .with(GatewayOperations.QUERY, exchange.rawQuery())
                        .with(GatewayOperations.BINDING, binding);
        openSession(exchange, finish, next);
    }
}
