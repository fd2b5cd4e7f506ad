package safekit.core.config.init;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.core.config.IpAddress;

/**
 * A port on which a service listens, or that a module checks.
 *
 * @param address {@link #ANY} for a port that is open on every address, including the virtual one
 */
public record TcpPort(String address, int port) {
    static final String ANY = "*";

    private static final Pattern FORM =
            Pattern.compile("(?:\\[?(?:::ffff:)?([^\\]%]+)]?(?:%[^:]+)?:)?([1-9][0-9]{0,4})");

    /** Reads 80, 127.0.0.1:80 or [::1]:80, also as ss prints them; null for anything else. */
    public static @Nullable TcpPort parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            return null;
        }
        String address = parts.group(1) == null ? ANY : parts.group(1);
        int port = Integer.parseInt(parts.group(2));
        boolean valid = port <= 65_535 && (address.equals(ANY) || IpAddress.parse(address) != null);
        return valid ? new TcpPort(address, port) : null;
    }

    public boolean isLoopback() {
        return address.startsWith("127.") || address.equals("::1");
    }

    public String print() {
        if (address.equals(ANY)) {
            return String.valueOf(port);
        }
        return (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
    }

    /**
     * The element of userconfig.xml that checks this port. Its ident is the prefix and the number.
     */
    public String checker(String prefix) {
        return """
        <tcp ident="%3$s%1$s" when="prim" action="restart">
          <to addr="%2$s" port="%1$s"/>
        </tcp>\
        """
                .formatted(port, address.equals(ANY) ? "%VIRTUAL_IP%" : address, prefix);
    }
}
