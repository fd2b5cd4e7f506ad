package safekit.node.admin.web.certificate;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.web.NameScope;

/** Creates keys and signs certificates. */
@FunctionalInterface
interface Issuer {
    /** A new server certificate, and the CA that has signed it. */
    record Issued(CertifiedKey ca, CertifiedKey server) {}

    /**
     * @param ca null to create a new CA
     * @param scope the name constraints of that new CA
     * @param hosts DNS names and IP addresses
     */
    Issued issue(@Nullable CertifiedKey ca, NameScope scope, List<String> hosts, Instant now)
            throws IOException;
}
