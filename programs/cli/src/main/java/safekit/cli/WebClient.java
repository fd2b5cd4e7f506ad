package safekit.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import safekit.api.CommandFailed;
import safekit.api.web.Envelope;
import safekit.core.web.Pem;
import safekit.linux.client.HttpCaller;
import safekit.linux.client.TlsTrust;
import safekit.linux.concurrent.Threads;
import tools.jackson.core.JacksonException;
import tools.jackson.jr.ob.JSON;

/** Runs commands through the web service of another cluster. */
final class WebClient implements AutoCloseable {
    static final String KEY = "SAFEKIT_API_KEY";
    static final String KEY_FILE = "SAFEKIT_API_KEY_FILE";
    static final String CA_FILE = "SAFEKIT_CACERT";

    private static final String PATH = "/api/v1.0/commands";
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_PROBLEM_BYTES = 65_536;

    private final HttpCaller http;
    private final String key;
    private final Duration silence;

    /** HttpClient has no timeout for reading a body, so another thread does the reading. */
    private final ExecutorService reader = Threads.pool("response");

    /** Receives the output of a command. */
    @FunctionalInterface
    interface Sink {
        void write(int stream, byte[] bytes) throws IOException;
    }

    /**
     * @param silence how long a server may send nothing, not even a heartbeat
     */
    WebClient(Path safe, Map<String, String> environment, Duration silence) throws IOException {
        this.silence = silence;
        key = apiKey(environment);
        String cas = environment.getOrDefault(CA_FILE, "");
        http = new HttpCaller(trustedCas(safe, cas), CONNECT_TIMEOUT, ProxySelector.getDefault());
    }

    /** The API key; empty if none is given, which a server without authentication accepts. */
    private static String apiKey(Map<String, String> environment) throws IOException {
        String source = KEY;
        String text = environment.getOrDefault(KEY, "");
        String file = environment.getOrDefault(KEY_FILE, "");
        if (text.isBlank() && file.isEmpty()) {
            return "";
        }
        if (text.isBlank()) {
            source = file;
            text =
                    new String(
                            Files.readAllBytes(namedFile(KEY_FILE, file)), StandardCharsets.UTF_8);
        }
        String token = text.replace("\ufeff", "").strip().replaceFirst("^([\"'])(.*)\\1$", "$2");
        if (!token.matches("[!-~]+")) {
            throw new IOException(source + " must contain one API key and nothing else");
        }
        return token;
    }

    /** The file that an environment variable names. */
    private static Path namedFile(String variable, String value) throws IOException {
        Path file = Path.of(value);
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new IOException(variable + " names " + value + ", which is not a readable file");
        }
        return file;
    }

    /**
     * Runs a command, and returns its exit code.
     *
     * @throws IOException if the sink fails
     */
    int run(URI server, List<String> words, Sink sink)
            throws CommandFailed, IOException, InterruptedException {
        if (server.getScheme().equals("http") && !key.isEmpty()) {
            // A cluster that uses HTTPS redirects: find that out without revealing the key.
            send(server, HttpRequest.newBuilder(server.resolve("/api/v1.0/me"))).body().close();
        }
        // The command line has never asked before a command that can lose data.
        String body =
                JSON.std.asString(Map.of("words", words, "accept", List.of(Envelope.DATA_LOSS)));
        HttpRequest.Builder request =
                HttpRequest.newBuilder(server.resolve(PATH))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body));
        if (!key.isEmpty()) {
            request.header("Authorization", "Bearer " + key);
        }
        HttpResponse<InputStream> response = send(server, request);
        try (InputStream in = response.body()) {
            String type = response.headers().firstValue("Content-Type").orElse("");
            if (response.statusCode() == 200 && type.contains("ndjson")) {
                return relay(server, in, sink);
            }
            byte[] problem = await(server, () -> in.readNBytes(MAX_PROBLEM_BYTES));
            String text = new String(problem, StandardCharsets.UTF_8);
            throw WebFailures.ofResponse(
                    server, response.statusCode(), objectOrEmpty(text), !key.isEmpty());
        }
    }

    private HttpResponse<InputStream> send(URI server, HttpRequest.Builder request)
            throws CommandFailed {
        try {
            HttpResponse<InputStream> response = http.send(request.timeout(silence).build());
            if (response.statusCode() / 100 == 3) {
                response.body().close();
                throw WebFailures.redirected(
                        server, response.headers().firstValue("Location").orElse("another URL"));
            }
            return response;
        } catch (IOException e) {
            throw WebFailures.ofConnection(server, e);
        }
    }

    private int relay(URI server, InputStream in, Sink sink)
            throws CommandFailed, IOException, InterruptedException {
        var lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        while (true) {
            String line = await(server, () -> nextLine(lines));
            Map<String, Object> item = objectOrEmpty(line);
            if (item.get("exit") instanceof Integer code) {
                return code;
            }
            if (item.get("stream") instanceof Integer stream
                    && item.get("data") instanceof String data) {
                try {
                    sink.write(stream, Base64.getDecoder().decode(data));
                } catch (IllegalArgumentException e) {
                    throw WebFailures.interrupted(server, "its output is not Base64");
                }
            } else if (item.isEmpty() && !line.isBlank()) {
                throw WebFailures.interrupted(server, "it has sent a line that is not JSON");
            }
        }
    }

    private static String nextLine(BufferedReader lines) throws IOException {
        String line = lines.readLine();
        if (line == null) {
            throw new IOException("the connection was closed");
        }
        return line;
    }

    private <T> T await(URI server, Callable<T> read) throws CommandFailed, InterruptedException {
        try {
            return reader.submit(read).get(silence.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw WebFailures.interrupted(
                    server, "nothing has arrived for " + silence.toSeconds() + " seconds");
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw WebFailures.interrupted(server, String.valueOf(cause.getMessage()));
        }
    }

    /** The members of a JSON object; none if the text is something else. */
    static Map<String, Object> objectOrEmpty(String text) {
        try {
            return text.strip().startsWith("{") ? JSON.std.mapFrom(text) : Map.of();
        } catch (JacksonException notJson) {
            return Map.of();
        }
    }

    @Override
    public void close() {
        http.close();
        reader.shutdownNow();
    }

    /**
     * Trusts the named file, this installation's cacert.crt, and the system's CAs.
     *
     * @param named the value of SAFEKIT_CACERT; may be empty
     */
    private static SSLContext trustedCas(Path safe, String named) throws IOException {
        try {
            var trusted = new ArrayList<Certificate>();
            if (!named.isEmpty()) {
                trusted.addAll(readCas(namedFile(CA_FILE, named)));
            }
            addIfUsable(safe.resolve("web/conf/cacert.crt"), trusted);
            try {
                trusted.addAll(TlsTrust.systemCas());
            } catch (IOException e) {
                System.err.println("Warning: " + e.getMessage());
            }
            return TlsTrust.context(trusted);
        } catch (GeneralSecurityException e) {
            throw new IOException("TLS cannot be set up: " + e.getMessage(), e);
        }
    }

    private static void addIfUsable(Path file, List<Certificate> trusted) {
        try {
            if (Files.isReadable(file)) {
                trusted.addAll(readCas(file));
            }
        } catch (IOException e) {
            System.err.println("Warning: " + e.getMessage());
        }
    }

    /** Reads a file in PEM or DER. */
    private static List<Certificate> readCas(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        var certificates = new ArrayList<Certificate>();
        try {
            for (Pem block : Pem.parse(bytes)) {
                if (block.label().equals(Pem.CERTIFICATE)) {
                    certificates.addAll(TlsTrust.certificates(block.der()));
                }
            }
            if (certificates.isEmpty()) {
                certificates.addAll(TlsTrust.certificates(bytes));
            }
        } catch (CertificateException | Pem.Malformed e) {
            throw new IOException(file + " is not a file of CA certificates: " + e.getMessage(), e);
        }
        if (certificates.isEmpty()) {
            throw new IOException(file + " contains no certificate");
        }
        return certificates;
    }
}
