package safekit.web.page;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import safekit.api.Problem.Code;
import safekit.api.catalog.MetricsOperations;
import safekit.api.web.GatewayOperations;
import safekit.api.web.SessionInfo;
import safekit.api.web.WebSettings;
import safekit.web.daemon.DaemonCall;
import safekit.web.daemon.Safeadmin;
import safekit.web.http.Exchange;
import safekit.web.http.HttpProblem;
import safekit.web.metrics.Exposition;

/** Serves the start page, the page for API keys, the metrics, and static files. */
public final class Pages {
    private static final String KEYS_PATH = "/keymgmt/keymgmt.html";

    private static final String START =
            """
            <p>You are logged in as <strong>%s</strong> with the role %s.</p>
            <ul>
            <li><a href="/swagger-ui">REST API</a></li>
            <li><a href="/api/v1.0/status">Cluster status (JSON)</a></li>
            <li><a href="/metrics">Metrics for Prometheus</a></li>
            """;

    private static final String KEYS =
            """
            <h2>API keys</h2>
            <p id="message" role="status"></p>
            <table>
            <thead><tr><th>Name</th><th>Role</th><th>Actions</th></tr></thead>
            <tbody id="keys"></tbody>
            </table>
            <form id="create">
            <label>Name <input id="name" required></label>
            <label>Role <select id="role"><option>Monitor</option><option>Control</option><option>Admin</option></select></label>
            <button>Create key</button>
            </form>
            <script src="/static/keymgmt.js"></script>
            """;

    private final Safeadmin safeadmin;

    public Pages(Safeadmin safeadmin) {
        this.safeadmin = safeadmin;
    }

    public void serve(Exchange exchange, String path) throws HttpProblem, IOException {
        if (path.equals("/metrics")) {
            sendMetrics(exchange);
        } else if (path.equals("/") || path.equals(KEYS_PATH)) {
            sendPage(exchange, path);
        } else {
            StaticFiles.serve(exchange, path);
        }
    }

    private void sendMetrics(Exchange exchange) throws HttpProblem, IOException {
        exchange.requireMethod(List.of("GET"));
        String json;
        try (DaemonCall call =
                safeadmin.call(
                        exchange, exchange.envelope(), MetricsOperations.METRICS.arguments())) {
            json = new String(call.result(), StandardCharsets.UTF_8);
        }
        exchange.send(
                200,
                Exposition.CONTENT_TYPE,
                Exposition.render(json).getBytes(StandardCharsets.UTF_8));
    }

    private void sendPage(Exchange exchange, String path) throws HttpProblem, IOException {
        exchange.requireMethod(List.of("GET"));
        WebSettings settings = exchange.settings();
        if (path.equals(KEYS_PATH) && !settings.keyManagement()) {
            throw new HttpProblem(Code.NOT_FOUND, "the page for API keys is not enabled")
                    .advise("add the line 'Define ApiKeyManagement' to SAFE/web/conf/httpd.conf");
        }
        SessionInfo session;
        try {
            session = safeadmin.ask(exchange, GatewayOperations.ME.arguments());
        } catch (HttpProblem problem) {
            if (problem.status() != 401 || settings.login() == WebSettings.Login.NONE) {
                throw problem;
            }
            exchange.redirect(path.equals("/") ? "/login" : "/login?next=" + path);
            return;
        }
        if (path.equals(KEYS_PATH)) {
            Html.send(exchange, 200, "API keys", KEYS);
            return;
        }
        var page = new StringBuilder(Html.fill(START, session.user(), session.role().title()));
        if (settings.keyManagement()) {
            page.append(Html.fill("<li><a href=\"%s\">API keys</a></li>\n", KEYS_PATH));
        }
        page.append("</ul>\n");
        if (settings.login() != WebSettings.Login.NONE) {
            page.append(
                    "<form method=\"post\" action=\"/logout\"><button>Log out</button></form>\n");
        }
        Html.send(exchange, 200, "Start", page.toString());
    }
}
