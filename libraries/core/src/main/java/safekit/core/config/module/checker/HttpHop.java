package safekit.core.config.module.checker;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One request of an HTTP checker: for its page, or for the target of a redirect. All go to the
 * address in the checker's URL, whatever the DNS says about the names in a redirect.
 *
 * @param authority for the Host header
 * @param port to connect to
 * @param path encoded, and with the query
 */
public record HttpHop(boolean secure, String authority, int port, String path) {
    private static final int MAX_PORT = 65_535;
    private static final Pattern SCHEME = Pattern.compile("[a-zA-Z][a-zA-Z\\d+.-]*:");
    private static final Pattern ABSOLUTE =
            Pattern.compile(
                    "(?i)(?:http(s?):)?//((?:\\[[\\p{XDigit}:.]+]|[\\w.-]+)(?::\\d{1,5})?)([/?].*)?");

    public static HttpHop first(HttpTarget to) {
        HttpUrl url = to.location();
        String authority = to.host().isEmpty() ? url.authority() : to.host();
        return new HttpHop(url.secure(), authority, url.port(), url.encodedPath());
    }

    /** The host's name or address, without a port and brackets. */
    public String name() {
        return nameOf(authority);
    }

    /** Whether this goes to the server that the checker is configured to test. */
    public boolean isOnServerOf(HttpTarget to) {
        return port == to.location().port() && secure == to.location().secure();
    }

    /** The request that a Location header asks for; null if it leaves the site. */
    public @Nullable HttpHop next(HttpTarget to, String location) {
        String reference = HttpUrl.encoded(location.replaceFirst("#.*", ""));
        if (!reference.startsWith("//") && !SCHEME.matcher(reference).lookingAt()) {
            return new HttpHop(secure, authority, port, resolve(path, reference));
        }
        Matcher parts = ABSOLUTE.matcher(reference);
        if (!parts.matches()) {
            return null;
        }
        boolean tls = parts.group(1) == null ? secure : !parts.group(1).isEmpty();
        String named = parts.group(2);
        HttpHop first = first(to);
        int namedPort = portOf(named, tls);
        if (namedPort < 1
                || namedPort > MAX_PORT
                || Stream.of(first.authority, to.location().authority())
                        .noneMatch(each -> nameOf(each).equalsIgnoreCase(nameOf(named)))) {
            return null;
        }
        // A server repeats the Host header, which need not have the port that it listens on.
        boolean repeated = tls == first.secure && namedPort == portOf(first.authority, tls);
        String target = resolve("/", Objects.requireNonNullElse(parts.group(3), ""));
        return new HttpHop(tls, named, repeated ? first.port : namedPort, target);
    }

    private static String nameOf(String authority) {
        return authority.replaceAll(":\\d+$|[\\[\\]]", "");
    }

    private static int portOf(String authority, boolean secure) {
        if (authority.matches(".*:\\d+")) {
            return Integer.parseInt(authority.substring(authority.lastIndexOf(':') + 1));
        }
        return secure ? 443 : 80;
    }

    /** Resolves a relative reference, as RFC 3986 does in section 5.2. */
    private static String resolve(String base, String reference) {
        String file = base.replaceFirst("\\?.*", "");
        if (reference.isEmpty() || reference.startsWith("?")) {
            return reference.isEmpty() ? base : file + reference;
        }
        String directory =
                reference.startsWith("/") ? "" : file.substring(0, file.lastIndexOf('/') + 1);
        String withoutQuery = reference.replaceFirst("\\?.*", "");
        List<String> segments = List.of((directory + withoutQuery).substring(1).split("/", -1));
        var kept = new ArrayDeque<String>();
        for (String each : segments) {
            if (each.equals("..")) {
                kept.pollLast();
            } else if (!each.equals(".")) {
                kept.add(each);
            }
        }
        if (segments.getLast().matches("\\.\\.?")) {
            kept.add("");
        }
        return "/" + String.join("/", kept) + reference.substring(withoutQuery.length());
    }
}
