package safekit.core.web;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Selects, merges, matches and describes the claims of an OpenID Connect login. */
public final class Claims {
    /** Each of these counts only if the provider sets the claim {@code NAME_verified}. */
    private static final List<String> VERIFIABLE = List.of("email", "phone_number");

    /** The profile claims of OpenID Connect Core 5.1, and the mutable names of Entra ID. */
    private static final Set<String> MUTABLE =
            Set.of(
                    "name",
                    "given_name",
                    "family_name",
                    "middle_name",
                    "nickname",
                    "preferred_username",
                    "profile",
                    "picture",
                    "website",
                    "gender",
                    "birthdate",
                    "zoneinfo",
                    "locale",
                    "address",
                    "upn",
                    "unique_name");

    /** These describe the token and not the user. */
    private static final Set<String> PROTOCOL =
            Set.of(
                    "iss",
                    "aud",
                    "exp",
                    "iat",
                    "nbf",
                    "jti",
                    "nonce",
                    "auth_time",
                    "at_hash",
                    "azp",
                    "sid",
                    "typ");

    private Claims() {}

    /**
     * The claims that may decide a role, which excludes those that a user might have chosen.
     *
     * @param trusted claims that the administrator has declared safe
     */
    public static Map<String, Object> authorizing(
            Map<String, Object> claims, Collection<String> trusted) {
        var kept = new HashMap<>(claims);
        kept.keySet().removeIf(name -> !trusted.contains(name) && isUnreliable(name, claims));
        return kept;
    }

    private static boolean isUnreliable(String name, Map<String, Object> claims) {
        return VERIFIABLE.contains(name)
                ? !"true".equals(String.valueOf(claims.get(name + "_verified")))
                : MUTABLE.contains(name);
    }

    /** The ID token wins. A verification counts only for the value that it came with. */
    public static Map<String, Object> merge(
            Map<String, Object> idToken, Map<String, Object> userInfo) {
        var merged = new HashMap<>(userInfo);
        for (String name : VERIFIABLE) {
            if (idToken.containsKey(name)
                    && !Objects.equals(idToken.get(name), userInfo.get(name))) {
                merged.remove(name + "_verified");
            }
        }
        var own = new HashMap<>(idToken);
        VERIFIABLE.stream()
                .filter(name -> !idToken.containsKey(name))
                .forEach(name -> own.remove(name + "_verified"));
        merged.putAll(own);
        return merged;
    }

    /** The names of the claims about the user as a rule would spell them, without their values. */
    public static String names(Map<String, Object> claims) {
        var names = new ArrayList<String>();
        claims.forEach((name, value) -> {
            if (!PROTOCOL.contains(name)) {
                addNames(name, value, names);
            }
        });
        return ExternalText.printable(String.join(", ", names.stream().sorted().toList()));
    }

    private static void addNames(String path, Object value, List<String> names) {
        if (value instanceof Map<?, ?> nested && !nested.isEmpty()) {
            nested.forEach((name, inner) -> addNames(path + "." + name, inner, names));
        } else {
            names.add(path);
        }
    }

    /**
     * A rule is a condition on claims, such as {@code roles:SKAdmin} or {@code
     * realm_access.roles:SKAdmin}. Claim names and values may themselves contain colons and dots,
     * so a rule is compared with the claims that exist instead of being split.
     */
    public static boolean isRule(String rule) {
        return rule.indexOf(':') > 0 && !rule.endsWith(":");
    }

    /** Whether the rule's claim equals its value, or is a list that contains it. */
    public static boolean matches(String rule, Map<?, ?> claims) {
        for (Map.Entry<?, ?> claim : claims.entrySet()) {
            String name = String.valueOf(claim.getKey());
            if (rule.startsWith(name + ":")
                    && contains(claim.getValue(), rule.substring(name.length() + 1))) {
                return true;
            }
            if (rule.startsWith(name + ".")
                    && claim.getValue() instanceof Map<?, ?> nested
                    && matches(rule.substring(name.length() + 1), nested)) {
                return true;
            }
        }
        return false;
    }

    private static boolean contains(@Nullable Object claim, String value) {
        if (claim instanceof List<?> values) {
            return values.stream().anyMatch(each -> contains(each, value));
        }
        return claim != null && !(claim instanceof Map) && claim.toString().equals(value);
    }
}
