package safekit.node.admin.web.directory;

import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Role;
import safekit.core.web.Claims;
import safekit.core.web.WebConfig;

/**
 * The Define lines for OpenID Connect.
 *
 * @param rules the claim rule of each role, from the highest role to the lowest
 * @param trustedClaims may decide a role although they are mutable or unverified
 */
record OpenIdSettings(
        URI metadata,
        String clientId,
        String clientSecret,
        String userClaim,
        String scope,
        Map<Role, String> rules,
        List<String> trustedClaims) {
    static final String TRUSTED_CLAIMS = "OIDCTrustedClaims";
    static final String METADATA_URL = "OIDCProviderMetadataURL";

    static OpenIdSettings of(WebConfig config) throws CommandFailed {
        return new OpenIdSettings(
                metadataOf(config),
                required(config, "OIDCClientID"),
                required(config, "OIDCClientSecret"),
                optional(config, "OIDCRemoteUserClaim", "sub"),
                optional(config, "OIDCScope", "openid email"),
                rulesOf(config),
                List.of(optional(config, TRUSTED_CLAIMS, "").split("\\s+", -1)));
    }

    /** Plain HTTP is accepted only between loopback addresses, where nobody can intercept it. */
    boolean allows(URI endpoint) {
        return isSecure(endpoint) && ("https".equals(endpoint.getScheme()) || isLoopback(metadata));
    }

    private static boolean isSecure(URI url) {
        return url.getHost() != null
                && url.getUserInfo() == null
                && ("https".equals(url.getScheme())
                        || ("http".equals(url.getScheme()) && isLoopback(url)));
    }

    private static boolean isLoopback(URI url) {
        try {
            return url.getHost().equals("localhost")
                    || InetAddress.ofLiteral(url.getHost()).isLoopbackAddress();
        } catch (IllegalArgumentException _) {
            // A host name, which could resolve to anything.
            return false;
        }
    }

    private static URI metadataOf(WebConfig config) throws CommandFailed {
        URI url;
        try {
            url = new URI(required(config, METADATA_URL));
        } catch (URISyntaxException e) {
            throw Failures.misconfigured(
                    METADATA_URL, METADATA_URL + " is not a URL (" + e.getReason() + ")");
        }
        if (!isSecure(url)) {
            throw Failures.misconfigured(
                    METADATA_URL, METADATA_URL + " must have the form https://HOST/PATH");
        }
        return url;
    }

    /** An empty rule is an error: ignoring it could make every user an Admin. */
    private static Map<Role, String> rulesOf(WebConfig config) throws CommandFailed {
        Map<Role, String> rules = new LinkedHashMap<>();
        for (Role role : List.of(Role.ADMIN, Role.CONTROL, Role.MONITOR)) {
            String define = role.title() + "Claim";
            if (config.has(define)) {
                String rule = required(config, define);
                if (!Claims.isRule(rule)) {
                    throw Failures.misconfigured(
                            define, define + " does not have the form CLAIM:VALUE");
                }
                rules.put(role, rule);
            }
        }
        return rules;
    }

    /** The highest role whose rule matches one of these claims. */
    @Nullable Role roleOf(Map<String, Object> claims) {
        for (Map.Entry<Role, String> rule : rules.entrySet()) {
            if (Claims.matches(rule.getValue(), claims)) {
                return rule.getKey();
            }
        }
        return null;
    }

    Map<String, Object> authorizing(Map<String, Object> claims) {
        return Claims.authorizing(claims, trustedClaims);
    }

    /**
     * Whether the claims identify the user and suffice to decide the role.
     *
     * @param byName whether group.conf assigns the role by the user's name
     */
    boolean isSatisfiedBy(Map<String, Object> claims, boolean byName) {
        return (byName ? authorizing(claims) : claims).containsKey(userClaim)
                && (rules.isEmpty() || roleOf(authorizing(claims)) != null);
    }

    private static String required(WebConfig config, String define) throws CommandFailed {
        String value = optional(config, define, "");
        if (value.isEmpty()) {
            throw Failures.misconfigured(define, define + " has no value");
        }
        return value;
    }

    private static String optional(WebConfig config, String define, String fallback) {
        String value = config.value(define);
        return value == null || value.isBlank() ? fallback : value.strip();
    }

    @Override
    public String toString() {
        return "OpenIdSettings";
    }
}
