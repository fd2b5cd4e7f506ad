package safekit.web.page;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import safekit.api.Problem.Code;
import safekit.web.http.Exchange;
import safekit.web.http.HttpProblem;

/** Serves a fixed list of resources from the jars. No part of a path is used as a file name. */
final class StaticFiles {
    private static final String WEBJAR = "webjar:";

    /** Swagger UI uses inline styles and images. */
    private static final String SWAGGER_POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    private static final Map<String, String> RESOURCES =
            Map.of(
                    "/static/page.css", "page.css",
                    "/static/keymgmt.js", "keymgmt.js",
                    "/swagger-ui", "swagger.html",
                    "/swagger-ui/index.html", "swagger.html",
                    "/swagger-ui/start.js", "swagger.js",
                    "/swagger-ui/swagger-ui.css", WEBJAR + "swagger-ui.css",
                    "/swagger-ui/swagger-ui-bundle.js", WEBJAR + "swagger-ui-bundle.js");

    private StaticFiles() {}

    static void serve(Exchange exchange, String path) throws HttpProblem, IOException {
        String name = RESOURCES.get(path);
        if (name == null) {
            throw new HttpProblem(Code.NOT_FOUND, "there is no such page")
                    .advise("the REST API is below /api/v1.0, and /swagger-ui describes it");
        }
        exchange.requireMethod(List.of("GET"));
        String type =
                switch (name.substring(name.lastIndexOf('.'))) {
                    case ".css" -> "text/css";
                    case ".js" -> "text/javascript";
                    default -> Html.TYPE;
                };
        try (InputStream in = open(name)) {
            if (name.equals("swagger.html")) {
                exchange.setHeader("Content-Security-Policy", SWAGGER_POLICY);
                String page = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                page = page.replace("{{root}}", exchange.link("/"));
                exchange.write(type + "; charset=utf-8", page.getBytes(StandardCharsets.UTF_8));
            } else {
                exchange.write(type + "; charset=utf-8", in);
            }
        }
    }

    private static InputStream open(String name) throws IOException {
        if (!name.startsWith(WEBJAR)) {
            return required(StaticFiles.class.getResourceAsStream(name), name);
        }
        var webjar = new Properties();
        try (InputStream in = library("META-INF/maven/org.webjars/swagger-ui/pom.properties")) {
            webjar.load(in);
        }
        return library(
                "META-INF/resources/webjars/swagger-ui/%s/%s"
                        .formatted(webjar.getProperty("version"), name.substring(WEBJAR.length())));
    }

    private static InputStream library(String name) {
        return required(ClassLoader.getSystemResourceAsStream(name), name);
    }

    private static InputStream required(@Nullable InputStream in, String name) {
        return Objects.requireNonNull(in, () -> "the installation lacks the resource " + name);
    }
}
