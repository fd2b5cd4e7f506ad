package safekit.core.config.init;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.config.HostAddress;
import safekit.core.config.module.replication.Rfs;

/** Reads the answers to {@code safekit init} in the forms in which people type them. */
public final class TypedAnswers {
    /** The last one is the value of the option {@code --yes}. */
    private static final Set<String> YES = Set.of("y", "yes", "on");

    private static final Set<String> NO = Set.of("n", "no");

    private TypedAnswers() {}

    public static boolean isYes(String answer) {
        return YES.contains(answer.strip().toLowerCase(Locale.ROOT));
    }

    public static boolean isNo(String answer) {
        return NO.contains(answer.strip().toLowerCase(Locale.ROOT));
    }

    /** An IP address, with or without a prefix length, or a host name; null for anything else. */
    public static @Nullable HostAddress address(String answer) {
        String[] parts = unquoted(answer).split("/", 2);
        HostAddress address = HostAddress.parse(parts[0]);
        if (address == null || parts.length == 1) {
            return address;
        }
        var literal = address.literal();
        boolean prefix =
                literal != null
                        && parts[1].matches("[0-9]{1,3}")
                        && Integer.parseInt(parts[1]) <= literal.bits();
        return prefix ? address : null;
    }

    /**
     * A virtual IP address as {@code 10.1.0.126}, or with its interface as {@code
     * 203.0.113.7%eth0}.
     *
     * @param address for {@link #address}
     */
    public record VirtualIp(String address, @Nullable String interfaceName) {
        public static VirtualIp parse(String answer) {
            String[] parts = unquoted(answer).split("%", 2);
            return new VirtualIp(parts[0], parts.length == 1 ? null : parts[1]);
        }

        public String print() {
            return interfaceName == null ? address : address + "%" + interfaceName;
        }
    }

    /** A commit mode in upper or lower case; null for anything else. */
    public static Rfs.@Nullable Commit commit(String answer) {
        return Rfs.Commit.of(unquoted(answer).toLowerCase(Locale.ROOT));
    }

    /** Service names, separated by commas, semicolons or spaces. */
    public static List<String> services(String answer) {
        return Arrays.stream(answer.split("[,;\\s]+", -1))
                .map(each -> each.replaceAll("^[\"']|[\"']$", ""))
                .filter(each -> !each.isEmpty())
                .distinct()
                .toList();
    }

    /**
     * Directories without redundant slashes. A comma or space separates two of them only before a
     * slash, so a name may contain both.
     */
    public static List<String> directories(String answer) {
        return Arrays.stream(answer.strip().split("[,\\s]+(?=[\"']?/)", -1))
                .map(each -> path(unquoted(each)))
                .filter(each -> !each.isEmpty())
                .distinct()
                .toList();
    }

    /** A path without redundant slashes. */
    static String path(String text) {
        return text.replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
    }

    static String unquoted(String text) {
        return text.strip().replaceFirst("^([\"'])(.*)\\1$", "$2");
    }

    /** The words of a list of ports; empty for "none". */
    public static List<String> ports(String typed) {
        return typed.strip().equalsIgnoreCase("none") || isNo(typed) ? List.of() : services(typed);
    }
}
