package safekit.core.web;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.core.config.HostAddress;

/**
 * What {@link CertificateRules} needs to know about an X.509 certificate.
 *
 * @param subject a distinguished name in the form of RFC 2253, as is {@code issuer}
 * @param names the DNS names and IP addresses for which it is valid, {@link #normalize}d
 */
public record CertificateFacts(
        String subject, String issuer, Instant notBefore, Instant notAfter, List<String> names) {
    /** The organization in the name of each cluster CA, by which SafeKit knows its certificates. */
    public static final String ORGANIZATION = "SafeKit for Linux";

    private static final Pattern CLUSTER_CA = Pattern.compile("(^|,)O=" + ORGANIZATION + "(,|$)");

    public CertificateFacts {
        names = List.copyOf(names);
    }

    /** Whether the CA of some SafeKit cluster has issued it, and not the administrator. */
    public boolean isFromClusterCa() {
        return CLUSTER_CA.matcher(issuer).find();
    }

    /** Whether a client that connects to this name or address accepts the certificate. */
    public boolean covers(String host) {
        String name = normalize(host);
        if (name == null || names.contains(name)) {
            return name != null;
        }
        HostAddress address = HostAddress.parse(name);
        int dot = name.indexOf('.');
        return address != null
                && address.isName()
                && dot > 0
                && names.contains("*" + name.substring(dot));
    }

    /** The hosts that the certificate does not cover. */
    public List<String> missing(List<String> hosts) {
        return hosts.stream().filter(host -> !covers(host)).toList();
    }

    /** The {@link #normalize}d hosts, without those that are no name or address. */
    public static List<String> normalizeAll(List<String> hosts) {
        return hosts.stream().map(CertificateFacts::normalize).filter(Objects::nonNull).toList();
    }

    /** The canonical spelling of a DNS name, wildcard or IP address; null if the text is none. */
    public static @Nullable String normalize(String host) {
        String text = host.strip().toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        boolean wildcard = text.startsWith("*.");
        HostAddress address = HostAddress.parse(wildcard ? text.substring(2) : text);
        if (address == null || (wildcard && !address.isName())) {
            return null;
        }
        return wildcard ? text : address.key();
    }
}
