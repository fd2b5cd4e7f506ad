package safekit.core.config.module.checker;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.core.config.HostAddress;

/**
 * A URL as people type or paste it.
 *
 * @param authority the host and the port as they were written
 * @param path with the query, and without the fragment
 */
public record HttpUrl(
        boolean secure, String authority, HostAddress address, int port, String path) {
    public static final String EXPECTED =
            "a URL without a user or password, such as http://www.example.com/health";

    private static final Pattern FORM =
            Pattern.compile(
                    "(?i)http(s?)://((\\[[\\p{XDigit}:.]+]|[\\w.-]+)(?::(\\d{1,5}))?)([/?][^#]*)?(#.*)?");

    /** Null if the text is no such URL. */
    public static @Nullable HttpUrl parse(String text) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            return null;
        }
        boolean secure = !parts.group(1).isEmpty();
        HostAddress address = HostAddress.parse(parts.group(3).replaceAll("[\\[\\]]", ""));
        int port =
                Integer.parseInt(Objects.requireNonNullElse(parts.group(4), secure ? "443" : "80"));
        String path = Objects.requireNonNullElse(parts.group(5), "");
        return address == null || port < 1 || port > 65_535
                ? null
                : new HttpUrl(
                        secure,
                        parts.group(2),
                        address,
                        port,
                        path.startsWith("/") ? path : "/" + path);
    }

    /** The path for a request line, with spaces, control characters and all but ASCII encoded. */
    public String encodedPath() {
        return encoded(path);
    }

    static String encoded(String path) {
        var encoded = new StringBuilder();
        for (byte each : path.getBytes(StandardCharsets.UTF_8)) {
            encoded.append(
                    each > ' ' && each < Byte.MAX_VALUE
                            ? Character.toString(each)
                            : "%%%02X".formatted(each));
        }
        return encoded.toString();
    }
}
