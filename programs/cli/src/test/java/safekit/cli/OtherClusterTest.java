package safekit.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.api.Operation;

class OtherClusterTest {
    private static final String CERTIFICATES =
            """
            key='-nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256'
            openssl req -x509 $key -subj /CN=CA -keyout ca.key -out ca.crt
            printf '%s\\n' '[ca]' default_ca=own '[own]' database=index serial=serial policy=any \
                copy_extensions=copy '[any]' commonName=supplied >ca.conf
            touch index
            echo 01 >serial
            issue() {
                openssl req $key -subj /CN=$1 -addext subjectAltName=$2 -keyout $1.key -out $1.csr
                openssl ca -batch -config ca.conf -md sha256 -outdir . -cert ca.crt -keyfile ca.key \
                    -startdate 20200101000000Z -enddate $3 -in $1.csr -out $1.crt
                openssl pkcs12 -export -in $1.crt -inkey $1.key -certfile ca.crt -passout pass:test -out $1
            }
            issue good IP:127.0.0.1 21000101000000Z
            issue expired IP:127.0.0.1 20210101000000Z
            issue renamed DNS:other.example 21000101000000Z
            """;

    @TempDir static Path keys;
    @TempDir Path safe;

    private final Map<String, String> environment =
            new HashMap<>(Map.of(WebClient.KEY, "sk_secret", WebClient.CA_FILE, keys + "/ca.crt"));
    private Duration silence = Duration.ofMinutes(2);

    private record Outcome(int code, String out, String err) {}

    @BeforeAll
    static void createCertificates() throws Exception {
        Process process =
                new ProcessBuilder("sh", "-ec", CERTIFICATES)
                        .directory(keys.toFile())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    private static String response(int status, String header, String body) {
        return "HTTP/1.1 %d X\r\nConnection: close\r\n%s\r\n\r\n%s".formatted(status, header, body);
    }

    private static String answer(String... lines) {
        return response(200, "Content-Type: application/x-ndjson", String.join("\n", lines) + "\n");
    }

    private static String output(int stream, String text) {
        return "{\"stream\":%d,\"data\":\"%s\"}"
                .formatted(stream, Base64.getEncoder().encodeToString(text.getBytes(UTF_8)));
    }

    private static CannedServer https(String response) throws Exception {
        return new CannedServer(keys.resolve("good"), response);
    }

    private Outcome run(String urls, String command) throws Exception {
        List<String> typed = List.of(command.split(" ", -1));
        Operation<?> operation = Commands.find(typed);
        var words = new ArrayList<>(List.of(operation.name()));
        words.addAll(new Usage(operation).read(typed, Map.of()));
        words.addAll(List.of("nodes=" + urls, "text=" + command, "pid=1"));
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int code =
                new OtherCluster(safe, environment, silence, out, err).run(urls, operation, words);
        return new Outcome(code, out.toString(UTF_8), err.toString(UTF_8));
    }

    @Test
    void the_output_and_the_exit_code_are_passed_on() throws Exception {
        String lines =
                answer("", output(1, "PRIM é\n"), "{\"new\":1}", output(2, "x"), "{\"exit\":4}");
        try (var server = https(lines)) {
            assertThat(run(server.url + "/", "state -m db"))
                    .isEqualTo(
                            new Outcome(
                                    4,
                                    "---------------- Server=%s ----------------\nPRIM é\n"
                                            .formatted(server.url),
                                    "x"));
            assertThat(server.requests)
                    .singleElement()
                    .asString()
                    .startsWith("POST /api/v1.0/commands ")
                    .contains(
                            "Authorization: Bearer sk_secret\n",
                            "\"words\":[\"state\",\"module=db\"]",
                            "\"accept\":[\"data-loss\"]");
        }
    }

    @Test
    @Tag("slow")
    void a_server_that_is_down_does_not_stop_the_others() throws Exception {
        try (var server = https(answer(output(1, "{\"a\":1}\n"), "{\"exit\":0}"))) {
            var down = https("");
            down.close();

            Outcome outcome = run(down.url + ", " + server.url, "state -m db -o json");

            assertThat(outcome.code()).isEqualTo(3);
            assertThat(outcome.err()).contains(down.url + " does not answer");
            assertThat(outcome.out())
                    .startsWith("{\"nodes\":[{\"node\":\"" + down.url + "\",\"exitCode\":3,")
                    .contains("\"code\":\"UNREACHABLE\"")
                    .endsWith("\"exitCode\":0,\"result\":{\"a\":1}}]}\n");
            assertThat(run(down.url, "state -m db -lq").code()).isEqualTo(255);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "expired, true, has expired: run safekit certificate renew",
        "renamed, true, is not valid for 127.0.0.1",
        "good, false, is from an unknown CA"
    })
    @Tag("slow")
    void a_bad_certificate_gets_no_request(String name, boolean trusted, String message)
            throws Exception {
        if (!trusted) {
            environment.remove(WebClient.CA_FILE);
        }
        try (var server = new CannedServer(keys.resolve(name), answer("{\"exit\":0}"))) {
            Outcome outcome = run(server.url, "level");

            assertThat(outcome.err()).contains(message);
            assertThat(outcome.code()).isEqualTo(3);
            assertThat(server.requests).isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void the_key_and_the_ca_may_come_from_files_saved_on_windows() throws Exception {
        Path conf = Files.createDirectories(safe.resolve("web/conf"));
        String ca = Files.readString(keys.resolve("ca.crt"));
        Files.writeString(conf.resolve("cacert.crt"), "\ufeff" + ca.replace("\n", "\r\n"));
        Path key = Files.writeString(safe.resolve("key"), "\ufeffsk_file \r\n");
        environment.clear();
        environment.put(WebClient.KEY_FILE, key.toString());

        try (var server = https(answer("{\"exit\":0}"))) {
            assertThat(run(server.url, "level").code()).isZero();
            assertThat(server.requests.getFirst()).contains("Bearer sk_file\n");

            Files.writeString(key, "sk_one\nsk_two\n");
            assertThatThrownBy(() -> run(server.url, "level"))
                    .hasMessage(key + " must contain one API key and nothing else");
        }
    }

    @Test
    @Tag("slow")
    void a_redirect_is_not_followed_and_does_not_see_the_key() throws Exception {
        try (var target = https(answer("{\"exit\":0}"));
                var server = new CannedServer(null, response(307, "Location: " + target.url, ""))) {
            assertThat(run(server.url, "level").err()).contains("redirects to " + target.url);
            assertThat(server.requests).singleElement().asString().doesNotContain("sk_secret");
            assertThat(target.requests).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "401|{}|has refused the API key",
                "429|{\"detail\":\"a\",\"cause\":\"b\",\"correction\":\"wait\"}|: a: b; wait",
                "503|<html>|has answered with HTTP 503",
                "200|<html>|has answered with HTTP 200"
            })
    @Tag("slow")
    void a_refusal_is_explained(int status, String body, String message) throws Exception {
        try (var server = https(response(status, "Server: test", body))) {
            Outcome outcome = run(server.url, "level");

            assertThat(outcome.err()).contains(message).doesNotContain("sk_secret");
            assertThat(outcome.code()).isEqualTo(1);
        }
    }

    @Test
    @Tag("slow")
    void an_answer_without_an_exit_code_is_a_failure() throws Exception {
        try (var server = new CannedServer(null, answer(output(1, "half")))) {
            environment.remove(WebClient.KEY);
            Outcome closed = run(server.url, "swap -m db");
            assertThat(closed.code()).isEqualTo(3);
            assertThat(closed.err()).contains("the connection was closed", "may have run");

            server.hangs = true;
            silence = Duration.ofSeconds(2);
            assertThat(run(server.url, "swap -m db").err()).contains("nothing has arrived for 2");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "https://127.0.0.1|-E db|run it there",
                "https://127.0.0.1|-G|run it there",
                "https://127.0.0.1|cluster confcheck c.xml|with a file",
                "https://127.0.0.1|status --watch|--watch does not work",
                "https://127.0.0.1,node1|level|node1' is not a URL",
                "https://127.0.0.1:99999|level|is not a URL",
                "https://127.0.0.1/console|level|is not a URL",
                "https://a:b@127.0.0.1|level|takes no user or password"
            })
    void what_cannot_work_is_refused(String urls, String command, String message) {
        assertThatThrownBy(() -> run(urls, command))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining(message);
    }

    @Test
    void urls_of_this_cluster_stay_with_safeadmin() throws Exception {
        assertThat(ServerUrls.leavesCluster("https://n1", safe, false)).isTrue();
        Files.writeString(
                Files.createDirectories(safe.resolve("cluster")).resolve("cluster.xml"),
                """
                <cluster><lans><lan name="default">
                <node name="n1" addr="10.0.0.1"/><node name="n2" addr="[fd00::2]"/>
                </lan></lans></cluster>
                """);

        for (String own :
                List.of("http://10.0.0.1:9010,n2", "HTTPS://N1/", "[http:9500],n1, [fd00::2]")) {
            assertThat(ServerUrls.leavesCluster(own, safe, true)).as(own).isFalse();
        }
        assertThat(ServerUrls.leavesCluster("[https],n3", safe, false)).isTrue();
        assertThat(ServerUrls.parse("[https],n3,fd00::3,http://n4,n3"))
                .hasToString("[https://n3:9453, https://[fd00::3]:9453, http://n4:9010]");
    }
}
