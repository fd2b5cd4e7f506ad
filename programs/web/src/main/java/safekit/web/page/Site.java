package safekit.web.page;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import safekit.api.Problem.Code;
import safekit.api.catalog.MetricsOperations;
import safekit.api.web.GatewayOperations;
import safekit.api.web.WebSettings;
import safekit.web.daemon.Safeadmin;
import safekit.web.http.Exchange;
import safekit.web.http.HttpProblem;
import safekit.web.http.Urls;
import safekit.web.metrics.Exposition;
import safekit.web.rest.RestApi;

/** Routes each request by its path, and serves the page for API keys and the metrics. */
public record Site(Safeadmin safeadmin, RestApi api, Logins logins, ConsoleFiles console) {
    private static final List<String> API = List.of("api", "v1.0");
    private static final String KEYS_PATH = "/keymgmt/keymgmt.html";

    private static final String KEYS =
            """
            <h2>API keys</h2>
            <p id="message" role="status"></p>
            <table hidden>
            <thead><tr><th>Name</th><th>Role</th><th>Actions</th></tr></thead>
            <tbody id="keys"></tbody>
            </table>
            <p id="none" hidden>There are no API keys.</p>
            <form id="create">
            <h3>Create a key</h3>
            <label>Name <input id="name" autocapitalize="none" required></label>
            <label>Role <select id="role"><option>Monitor</option><option>Control</option><option>Admin</option></select></label>
            <button>Create key</button>
            </form>
            <script src="%sstatic/keymgmt.js"></script>
            """;

    public Site(Safeadmin safeadmin, Path console) {
        this(safeadmin, new RestApi(safeadmin), new Logins(safeadmin), new ConsoleFiles(console));
    }

    public void serve(Exchange exchange) throws HttpProblem, IOException {
        List<String> segments = Urls.segments(exchange.path());
        if (segments.size() >= API.size() && segments.subList(0, API.size()).equals(API)) {
            api.serve(exchange, segments.subList(API.size(), segments.size()));
            return;
        }
        try {
            servePage(exchange, segments);
        } catch (HttpProblem problem) {
            report(exchange, problem);
        }
    }

    private void servePage(Exchange exchange, List<String> segments)
            throws HttpProblem, IOException {
        if (!segments.isEmpty() && segments.getFirst().equals("console")) {
            console.serve(exchange, segments.subList(1, segments.size()));
            return;
        }
        String path = "/" + String.join("/", segments);
        switch (path) {
            case "/" -> {
                exchange.requireMethod(List.of("GET"));
                exchange.redirect(exchange.link("/console/"));
            }
            case "/login" -> logins.login(exchange);
            case "/logout" -> logins.logout(exchange);
            case "/openid" -> logins.openId(exchange);
            case "/metrics" -> sendMetrics(exchange);
            case KEYS_PATH -> sendKeyPage(exchange);
            default -> StaticFiles.serve(exchange, path);
        }
    }

    /** Shows the problem to a browser, and throws it for any other client. */
    private static void report(Exchange exchange, HttpProblem problem)
            throws HttpProblem, IOException {
        if (!Html.isWanted(exchange) || exchange.hasResponded()) {
            throw problem;
        }
        String link =
                Html.fill(
                        "<a class=\"button\" href=\"%s\">Open the console</a>\n",
                        exchange.link("/console/"));
        Html.send(exchange, problem.status(), "Error", Html.alert(problem.problem()) + link);
    }

    private void sendMetrics(Exchange exchange) throws HttpProblem, IOException {
        exchange.requireMethod(List.of("GET"));
        var query = MetricsOperations.METRICS.arguments();
        byte[] json = safeadmin.fetch(exchange, exchange.envelope(), query);
        String text = Exposition.render(new String(json, StandardCharsets.UTF_8));
        exchange.send(200, Exposition.CONTENT_TYPE, text.getBytes(StandardCharsets.UTF_8));
    }

    private void sendKeyPage(Exchange exchange) throws HttpProblem, IOException {
        exchange.requireMethod(List.of("GET"));
        WebSettings settings = exchange.settings();
        if (!settings.keyManagement()) {
            throw new HttpProblem(Code.NOT_FOUND, "the page for API keys is not enabled")
                    .advise("add the line 'Define ApiKeyManagement' to SAFE/web/conf/httpd.conf");
        }
        try {
            safeadmin.ask(exchange, GatewayOperations.ME.arguments());
        } catch (HttpProblem problem) {
            if (problem.status() != 401 || settings.login() == WebSettings.Login.NONE) {
                throw problem;
            }
            exchange.redirect(exchange.link("/login?next=" + KEYS_PATH));
            return;
        }
        Html.send(exchange, 200, "API keys", Html.fill(KEYS, exchange.link("/")));
    }
}
