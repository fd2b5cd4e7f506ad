package safekit.node.admin.web.certificate;

import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.web.CertificateRules;
import safekit.core.web.NameScope;
import safekit.node.admin.platform.store.RestrictedShare;
import safekit.node.admin.platform.store.SharedEntries;

/**
 * The certificates of restricted nodes, which lack the CA's key. The other nodes issue them as
 * shared entries, for no name that another node has.
 */
record RestrictedCertificates(ServerNames names, SharedEntries shared, Issuer issuer)
        implements RestrictedShare {
    static final String PREFIX = "certificate/";

    record Chain(X509Certificate ca, CertifiedKey server) {}

    @Override
    public @Nullable String shownTo(String node, String key, String value) {
        return key.equals(PREFIX + node) ? value : null;
    }

    /** Null while the node has none. */
    @Nullable Chain find(String node) throws IOException {
        String entry = shared.get(PREFIX + node);
        if (entry == null) {
            return null;
        }
        CertifiedKey server = CertifiedKey.ofEntry(entry);
        try {
            byte[] ca = Base64.getDecoder().decode(entry.substring(entry.lastIndexOf(' ') + 1));
            return new Chain(X509.decode(ca).getFirst(), server);
        } catch (CertificateException | IllegalArgumentException e) {
            throw new IOException("the CA in the certificate of %s is damaged".formatted(node), e);
        }
    }

    /** The domain is left out of the test, because the issuing nodes may disagree about it. */
    void issueIfDue(CertifiedKey ca, NameScope scope, Instant now) throws IOException {
        for (String node : names.restrictedNodes()) {
            List<String> required =
                    names.ofRestricted(node).stream().filter(scope::permits).toList();
            Chain chain = find(node);
            if (chain == null
                    || !chain.ca.equals(ca.certificate())
                    || CertificateRules.renewalReason(
                                    X509.facts(chain.server.certificate()),
                                    X509.facts(chain.ca),
                                    required,
                                    now)
                            != null) {
                var hosts = new ArrayList<>(required);
                names.inOwnDomain(node).stream()
                        .filter(scope::permits)
                        .filter(each -> !hosts.contains(each))
                        .forEach(hosts::add);
                CertifiedKey server = issuer.issue(ca, scope, hosts, now).server();
                shared.put(
                        PREFIX + node,
                        String.join(
                                " ",
                                server.encodedCertificate(),
                                server.key().base64(),
                                ca.encodedCertificate()));
            }
        }
    }
}
