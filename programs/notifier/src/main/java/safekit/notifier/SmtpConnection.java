package safekit.notifier;

import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLSocketFactory;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.eclipse.angus.mail.util.WriteTimeoutSocket;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.notification.Target;
import safekit.linux.client.EachAddress;
import safekit.linux.client.TlsTrust;

/**
 * An SMTP session on a socket of our own, because Angus Mail tries only one address of a server and
 * has one timeout for all replies.
 */
final class SmtpConnection extends SMTPTransport {
    /**
     * RFC 5321, 4.5.3.2.6. The server may be delivering the mail while we wait, so giving up
     * earlier would send it twice.
     */
    private static final Duration END_OF_DATA_TIMEOUT = Duration.ofMinutes(10);

    private final Target.Mail mail;
    private final String password;
    private final Socket socket;

    /** Null unless the server has refused the login. */
    private @Nullable AuthenticationFailedException loginFailure;

    private SmtpConnection(Session session, Target.Mail mail, String password, int replyMillis)
            throws IOException {
        super(session, null);
        socket = new WriteTimeoutSocket(new Socket(), replyMillis);
        socket.setSoTimeout(replyMillis);
        this.mail = mail;
        this.password = password;
    }

    /** Uses the first address whose server greets and, if required, completes the TLS handshake. */
    static SmtpConnection open(Session session, Target.Mail mail, String password, Duration timeout)
            throws IOException, AuthenticationFailedException {
        int replyMillis = Math.toIntExact(timeout.toMillis());
        SmtpConnection connection =
                EachAddress.connect(
                        List.of(InetAddress.getAllByName(mail.host())),
                        timeout,
                        (address, millis) -> {
                            var attempt = new SmtpConnection(session, mail, password, replyMillis);
                            attempt.begin(address, millis);
                            return attempt;
                        });
        // The other addresses are not tried with a wrong password, which could lock the account.
        if (connection.loginFailure != null) {
            throw connection.loginFailure;
        }
        return connection;
    }

    private void begin(InetAddress address, int connectMillis) throws IOException {
        try {
            // Angus Mail verifies the certificate against the host name of this address.
            InetAddress named = InetAddress.getByAddress(mail.host(), address.getAddress());
            socket.connect(new InetSocketAddress(named, mail.port()), connectMillis);
            connect(mail.protocol().equals(Target.Mail.TLS) ? secured(socket) : socket);
        } catch (AuthenticationFailedException e) {
            socket.close();
            loginFailure = e;
        } catch (IOException | MessagingException e) {
            socket.close();
            throw e instanceof IOException failure ? failure : new IOException(e);
        }
    }

    private Socket secured(Socket plain) throws IOException {
        var factory = (SSLSocketFactory) session.getProperties().get("mail.smtp.ssl.socketFactory");
        // Angus Mail matches names by the same rules after STARTTLS.
        return TlsTrust.handshake(Objects.requireNonNull(factory), plain, mail.host(), "LDAPS");
    }

    @Override
    protected synchronized boolean protocolConnect(
            String host, int port, String user, String secret) throws MessagingException {
        boolean login = !mail.user().isEmpty();
        return super.protocolConnect(
                mail.host(), mail.port(), login ? mail.user() : null, login ? password : null);
    }

    @Override
    protected void finishData() throws IOException, MessagingException {
        socket.setSoTimeout(Math.toIntExact(END_OF_DATA_TIMEOUT.toMillis()));
        super.finishData();
    }

    /** Whether this is a permanent refusal in reply to the text of the mail. */
    static boolean refusesContent(MessagingException failure) {
        return failure instanceof SMTPSendFailedException reply
                && ".".equals(reply.getCommand())
                && reply.getReturnCode() / 100 == 5;
    }
}
