package safekit.node.probe;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import safekit.core.config.module.checker.Checker;
import safekit.core.diagnostics.problem.Text;
import safekit.linux.client.TlsTrust;
import safekit.linux.concurrent.Deadline;
import safekit.node.local.Answer;
import safekit.node.web.PublicPages;

/**
 * Checks whether another module is ready, by the health probe behind its address. It reads only the
 * head of the answer, so that no server can keep it busy.
 */
final class ModuleProbe implements Probe {
    private static final int LONGEST_HEAD = 16_384;
    private static final int LONGEST_EPOCH = 64;
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] ([0-9]{3})( .*)?");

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
            return answer(head(socket.getInputStream()).lines().toList());
        }
    }

    /** Reads up to the empty line. */
    private static String head(InputStream in) throws IOException {
        var head = new StringBuilder();
        byte[] part = new byte[1024];
        while (head.length() < LONGEST_HEAD && head.indexOf("\r\n\r\n") < 0) {
            int length = in.read(part);
            if (length < 0) {
                throw new EOFException("the answer ends within its head");
            }
            head.append(new String(part, 0, length, US_ASCII));
        }
        return head.substring(0, Math.max(0, head.indexOf("\r\n\r\n")));
    }

    private Answer answer(List<String> head) {
        String host = module.to().address().host();
        Matcher status = STATUS.matcher(head.isEmpty() ? "" : head.getFirst());
        if (!status.matches()) {
            return Answer.down(phrase("probe.notHttp", host));
        }
        String code = status.group(1);
        return code.equals("200")
                ? new Answer(true, epoch(head), Text.empty())
                : Answer.down(phrase("probe.module", module.name(), host, code));
    }

    private static String epoch(List<String> head) {
        String name = PublicPages.START_EPOCH.toLowerCase(Locale.ROOT) + ":";
        return head.stream()
                .filter(line -> line.toLowerCase(Locale.ROOT).startsWith(name))
                .map(line -> line.substring(name.length()).strip())
                .filter(value -> value.length() <= LONGEST_EPOCH)
                .findFirst()
                .orElse("");
    }

    /**
     * Starts TLS and verifies the host name; a failure closes the connection. The CA certificates
     * (PEM) are read each time, because they may be renewed.
     */
    private Socket secure(Socket open, String host) throws IOException {
        try {
            var trusted = TlsTrust.certificates(Files.readAllBytes(authorities));
            if (trusted.isEmpty()) {
                throw new IOException(authorities + " has no certificate");
            }
            var sockets = TlsTrust.context(trusted).getSocketFactory();
            return TlsTrust.handshake(sockets, open, host, "HTTPS");
        } catch (GeneralSecurityException unusable) {
            throw new IOException(authorities + " cannot be used", unusable);
        }
    }
}
