package safekit.notifier;

import jakarta.mail.Address;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.notification.Digest;
import safekit.core.diagnostics.notification.Notification;
import safekit.core.diagnostics.notification.Target;
import safekit.linux.client.TlsTrust;
import safekit.linux.concurrent.Deadline;

/** Sends plain text through an SMTP server. */
final class MailChannel implements Channel {
    private static final String UTF_8 = "UTF-8";

    /** Outlasts greylisting. Some servers defer a mistyped domain forever. */
    private static final Duration MAX_DEFERRAL = Duration.ofHours(1);

    private final Target.Mail mail;
    private final String password;
    private final Duration timeout;
    private final Session session;

    /** The recipients that have accepted the mail that ends with the event {@link #lastEvent}. */
    private final Set<Address> reached = new LinkedHashSet<>();

    private String lastEvent = "";
    private @Nullable Deadline deferralEnd;

    MailChannel(Target.Mail mail, RootPassphrase secrets, Duration timeout) throws IOException {
        this.mail = mail;
        this.timeout = timeout;
        password = secrets.decryptText(mail.encryptedPassword());
        var settings = new Properties();
        // One mistyped address must not keep the mail from the others.
        settings.setProperty("mail.smtp.sendpartial", "true");
        settings.setProperty("mail.smtp.quitwait", "false");
        if (!mail.protocol().equals(Target.Mail.PLAIN)) {
            String starttls = String.valueOf(mail.protocol().equals(Target.Mail.STARTTLS));
            settings.setProperty("mail.smtp.starttls.enable", starttls);
            settings.setProperty("mail.smtp.starttls.required", starttls);
            settings.setProperty("mail.smtp.ssl.checkserveridentity", "true");
            // Otherwise a failed handshake is repeated with Java's default CAs.
            settings.setProperty("mail.smtp.socketFactory.fallback", "false");
            settings.put(
                    "mail.smtp.ssl.socketFactory", TlsTrust.context(mail.ca()).getSocketFactory());
        }
        session = Session.getInstance(settings);
    }

    @Override
    public @Nullable String send(Digest digest) throws IOException {
        String server = "%s port %d".formatted(mail.host(), mail.port());
        Notification last = digest.events().getLast();
        if (!last.id().equals(lastEvent)) {
            lastEvent = last.id();
            reached.clear();
        }
        var waiting = new ArrayList<Address>();
        try {
            MimeMessage message = compose(digest);
            waiting.addAll(List.of(message.getAllRecipients()));
            waiting.removeAll(reached);
            Transport transport = connect(server);
            try {
                transport.sendMessage(message, waiting.toArray(Address[]::new));
            } finally {
                quit(transport);
            }
            deferralEnd = null;
            return null;
        } catch (SendFailedException e) {
            if (SmtpConnection.refusesContent(e)) {
                throw new Refused(server + " refuses the content of the mail: " + e.getMessage());
            }
            reached.addAll(listOf(e.getValidSentAddresses()));
            if (reached.isEmpty()) {
                throw Failures.ofServer(server + " refuses the mail", e);
            }
            waiting.removeAll(reached);
            waiting.removeAll(listOf(e.getInvalidAddresses()));
            String what =
                    "the mail has reached only %s, because %s refuses the other recipients"
                            .formatted(reached, server);
            String refusal = Failures.describe(Failures.ofServer(what, e));
            if (!waiting.isEmpty() && mayDefer(last)) {
                throw new Deferred(refusal);
            }
            deferralEnd = null;
            return refusal;
        } catch (MessagingException e) {
            throw Failures.ofServer(server, e);
        }
    }

    private Transport connect(String server) throws IOException {
        try {
            return SmtpConnection.open(session, mail, password, timeout);
        } catch (AuthenticationFailedException e) {
            throw new IOException(
                    "%s refuses the login of %s: %s".formatted(server, mail.user(), e.getMessage()),
                    e);
        } catch (IOException e) {
            throw Failures.ofServer(server, e);
        }
    }

    /** A keepalive is not repeated, because the next one replaces it. */
    private boolean mayDefer(Notification last) {
        if (deferralEnd == null) {
            deferralEnd = Deadline.after(MAX_DEFERRAL);
        }
        return !deferralEnd.hasPassed() && !last.type().equals(Notification.KEEPALIVE);
    }

    private static List<Address> listOf(Address @Nullable [] addresses) {
        return addresses == null ? List.of() : List.of(addresses);
    }

    private static void quit(Transport transport) {
        try {
            transport.close();
        } catch (MessagingException closedByServer) {
            // The server has answered the mail, and failing here would send it twice.
        }
    }

    private MimeMessage compose(Digest digest) throws MessagingException, IOException {
        InternetAddress sender = address(mail.sender());
        String domain = sender.getAddress().substring(sender.getAddress().indexOf('@') + 1);
        String node = digest.node().replaceAll("[^A-Za-z0-9.-]", "-");
        // The default name for EHLO needs a DNS lookup, which can hang during an outage.
        String host = node.contains(".") ? node : node + "." + domain;
        session.getProperties().setProperty("mail.smtp.localhost", host);
        var message =
                new MimeMessage(session) {
                    @Override
                    protected void updateMessageID() throws MessagingException {
                        setHeader(
                                "Message-ID",
                                "<" + digest.events().getLast().id() + "@" + host + ">");
                    }
                };
        message.setFrom(sender);
        for (String each : mail.recipients()) {
            message.addRecipient(Message.RecipientType.TO, address(each));
        }
        message.setSubject(digest.subject(), UTF_8);
        message.setHeader("Auto-Submitted", "auto-generated");
        message.setText(digest.text(), UTF_8);
        message.saveChanges();
        return message;
    }

    private static InternetAddress address(String text) throws MessagingException, IOException {
        var parsed = new InternetAddress(text);
        return new InternetAddress(parsed.getAddress(), parsed.getPersonal(), UTF_8);
    }
}
