package safekit.web.page;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import safekit.api.Problem.Code;
import safekit.api.catalog.MetricsOperations;
import safekit.api.web.GatewayOperations;
import safekit.api.web.WebSettings;
import safekit.web.daemon.Safeadmin;
import safekit.web.http.Exchange;
import safekit.web.http.HttpProblem;
import safekit.web.metrics.Exposition;

/** Serves the page for API keys, the metrics, and static files. */
public record Pages(Safeadmin safeadmin) {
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

    public void serve(Exchange exchange, String path) throws HttpProblem, IOException {
        if (path.equals("/metrics")) {
            sendMetrics(exchange);
        } else if (path.equals("/")) {
            exchange.requireMethod(List.of("GET"));
            exchange.redirect(exchange.link("/console/"));
        } else if (path.equals(KEYS_PATH)) {
            sendKeyPage(exchange);
        } else {
            StaticFiles.serve(exchange, path);
        }
    }

    /** Shows the problem to a browser, and throws it for any other client. */
    public static void report(Exchange exchange, HttpProblem problem)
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
