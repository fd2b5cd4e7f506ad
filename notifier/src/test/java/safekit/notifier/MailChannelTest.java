package safekit.notifier;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.notification.Digest;
import safekit.core.notification.Notification;
import safekit.core.notification.Target;

/** Sends to two recipients through an SMTP server that refuses them as the test says. */
class MailChannelTest {
    private static final String ANN = "ann@example.test";
    private static final String BOB = "bob@example.test";

    private final Map<String, String> refusals = new ConcurrentHashMap<>();
    private final List<String> delivered = new CopyOnWriteArrayList<>();
    private ServerSocket server;
    private MailChannel channel;

    @BeforeEach
    void start(@TempDir Path var) throws IOException {
        server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        Thread.ofPlatform().daemon().start(this::serve);
        String host = server.getInetAddress().getHostAddress();
        int port = server.getLocalPort();
        var mail = new Target.Mail(host, port, "smtp", ANN, List.of(ANN, BOB), "", "", "");
        channel = new MailChannel(mail, new RootPassphrase(var, var));
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    private void serve() {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                converse(client);
            } catch (IOException closed) {
                // By the client, which does not wait for the answer to QUIT, or by the test.
            }
        }
    }

    private void converse(Socket client) throws IOException {
        var in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
        var out = new PrintStream(client.getOutputStream(), true, UTF_8);
        var accepted = new ArrayList<String>();
        out.print("220 ready\r\n");
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String answer = "250 ok";
            if (line.startsWith("RCPT")) {
                String recipient = line.replaceAll(".*<|>.*", "");
                answer = refusals.getOrDefault(recipient, answer);
                if (answer.startsWith("250")) {
                    accepted.add(recipient);
                }
            } else if (line.equals("DATA")) {
                out.print("354 go on\r\n");
                if (in.lines().anyMatch("."::equals)) {
                    delivered.addAll(accepted);
                }
            }
            out.print(answer + "\r\n");
        }
    }

    private static Digest mail(String id) {
        var time = OffsetDateTime.parse("2020-01-01T00:00:00Z");
        var event = Notification.of(Notification.TEST, id, time, "node1", "text");
        return new Digest(List.of(event), List.of());
    }

    @Test
    void only_a_greylisted_recipient_is_retried_and_new_events_reach_the_others()
            throws IOException {
        refusals.put(BOB, "451 greylisted");
        for (String id : List.of("1", "1", "2", "2")) {
            assertThatThrownBy(() -> channel.send(mail(id)))
                    .isInstanceOf(Channel.Deferred.class)
                    .hasMessageContaining("451 greylisted");
        }
        assertThat(delivered).containsExactly(ANN, ANN);

        refusals.clear();
        assertThat(channel.send(mail("2"))).isNull();
        assertThat(delivered).containsExactly(ANN, ANN, BOB);
    }

    @Test
    void a_recipient_that_is_refused_permanently_is_not_retried() throws IOException {
        refusals.put(BOB, "550 unknown user");

        assertThat(channel.send(mail("1"))).contains("has reached only [" + ANN + "]");
        assertThat(delivered).containsExactly(ANN);
    }
}
