package safekit.node.admin.web.directory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.linux.client.TlsTrust;

/** The CAs that may certify a directory or a provider: the system's, and those in cacert.crt. */
final class TrustedAuthorities {
    static final String ADVICE =
            "use a host name that is in the server's certificate, and add its CA to the"
                    + " system's trusted CAs or to SAFE/web/conf/cacert.crt";

    private TrustedAuthorities() {}

    /** Reads the files each time, so that a new CA is trusted without a restart. */
    static SSLContext context(Path authorities) throws CommandFailed {
        try {
            List<Certificate> trusted = new ArrayList<>(TlsTrust.systemCas());
            if (Files.exists(authorities)) {
                trusted.addAll(read(authorities));
            }
            return TlsTrust.context(trusted);
        } catch (IOException | GeneralSecurityException e) {
            throw new CommandFailed(Code.FAILED, "the trusted CAs cannot be loaded")
                    .because(Failures.rootCause(e));
        }
    }

    private static List<? extends Certificate> read(Path file) throws CommandFailed {
        try {
            return TlsTrust.certificates(Files.readAllBytes(file));
        } catch (IOException | GeneralSecurityException e) {
            throw new CommandFailed(Code.INVALID_CONFIGURATION, file + " cannot be read")
                    .because(Failures.rootCause(e))
                    .advise("it must contain CA certificates in PEM format");
        }
    }
}
