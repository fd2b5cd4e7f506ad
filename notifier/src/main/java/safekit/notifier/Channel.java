package safekit.notifier;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import safekit.core.notification.Digest;
import safekit.core.notification.Target;

/** The way to one target. */
interface Channel extends AutoCloseable {
    Duration TIMEOUT = Duration.ofSeconds(30);

    /** Some recipients have the message. The same channel repeats it only for the others. */
    final class Deferred extends IOException {
        private static final long serialVersionUID = 1;

        Deferred(String message) {
            super(message);
        }
    }

    /** Decrypts the secrets of the target, and contacts nobody yet. */
    static Channel open(Target target, Path safe, Path var) throws IOException {
        var secrets = new RootPassphrase(safe, var);
        if (target.mail() != null) {
            return new MailChannel(target.mail(), secrets);
        }
        if (target.webhook() != null) {
            return new WebhookChannel(target.webhook(), secrets);
        }
        if (target.program() != null) {
            return new ProgramChannel(target.program(), safe, var, TIMEOUT);
        }
        throw new IOException("this kind of target needs a later version of SafeKit");
    }

    /**
     * Fails with a message that contains no secret if the delivery must be repeated.
     *
     * @return null, or which recipients were refused although others have got the message
     */
    @Nullable String send(Digest message) throws IOException;

    @Override
    default void close() {}
}
