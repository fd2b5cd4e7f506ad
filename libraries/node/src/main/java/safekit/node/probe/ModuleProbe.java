package safekit.node.probe;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLSocketFactory;
import safekit.core.config.module.checker.Checker;
import safekit.linux.client.TlsTrust;
import safekit.linux.concurrent.Deadline;
import safekit.node.local.Answer;
import safekit.node.web.PublicPages;

/**
 * Checks whether another module is ready, by the health probe behind its address. It reads only the
 * head of the answer, so that no server can keep it busy.
 */
final class ModuleProbe implements Probe {
    private static final int LONGEST_EPOCH = 64;

    private final Checker.Module module;
    private final TcpProbe connection;
    private final Path authorities;

    ModuleProbe(Checker.Module module, Path authorities) {
        this.module = module;
        this.authorities = authorities;
        connection = new TcpProbe(module.to());
    }

    @Override
    public Answer ask() throws IOException {
        String host = module.to().address().host();
        try (Socket open = connection.open(Deadline.after(module.to().timeout()));
                Socket socket = module.secure() ? secure(open, host) : open) {
            String question =
                    "GET /var/modules/%s/ready.txt HTTP/1.0\r\nHost: %s\r\n\r\n"
                            .formatted(module.name(), host);
            socket.getOutputStream().write(question.getBytes(US_ASCII));
            return answer(HttpHead.read(new BufferedInputStream(socket.getInputStream())));
        }
    }

    private Answer answer(HttpHead head) {
        String host = module.to().address().host();
        return switch (head.status()) {
            case 0 -> Answer.down(phrase("probe.notHttp", host));
            case 200 ->
                    Answer.up(
                            head.header(PublicPages.START_EPOCH)
                                    .filter(value -> value.length() <= LONGEST_EPOCH)
                                    .orElse(""));
            default -> Answer.down(phrase("probe.module", module.name(), host, head.status()));
        };
    }

    /**
     * Starts TLS and verifies the host name; a failure closes the connection. The CA certificates
     * (PEM) are read each time, because they may be renewed.
     */
    private Socket secure(Socket open, String host) throws IOException {
        SSLSocketFactory sockets;
        try {
            var trusted = TlsTrust.certificates(Files.readAllBytes(authorities));
            if (trusted.isEmpty()) {
                throw new IOException(authorities + " has no certificate");
            }
            sockets = TlsTrust.context(trusted).getSocketFactory();
        } catch (GeneralSecurityException | IOException unusable) {
            throw new CannotAsk(
                    new IOException(authorities + " has no usable CA certificate", unusable));
        }
        return TlsTrust.handshake(sockets, open, host, "HTTPS");
    }
}
