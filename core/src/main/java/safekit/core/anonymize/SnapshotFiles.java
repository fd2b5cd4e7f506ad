package safekit.core.anonymize;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What the paths in a snapshot mean, and which of its files can be anonymized. */
public final class SnapshotFiles {
    private static final Pattern TOP = Pattern.compile("snapshot_([^/]+)_([^/]+)/\\2/.+");

    /**
     * An allow-list. The system's logs, the login history and the settings of the web service and
     * of notifications are left out: they name people and systems that no rule could recognize.
     */
    private static final Pattern INCLUDED =
            Pattern.compile(
                    "[^/]+/[^/]+/(?:config_[^/]+/module/(?:bin/.+|conf/userconfig\\.xml)"
                            + "|dump_[^/]+/(?:csv/.+|userlog/.+|var/cluster/cluster(?:_ip)?\\.xml"
                            + "|(?:log|logverbose|commandlog)\\.txt))");

    private SnapshotFiles() {}

    /** The node and the module that a file belongs to. */
    public record Owner(String node, String module) {}

    /** Null for a path outside {@code snapshot_NODE_AM/AM/}. */
    public static @Nullable Owner owner(String path) {
        Matcher top = TOP.matcher(path);
        return top.matches() ? new Owner(top.group(1), top.group(2)) : null;
    }

    public static boolean isIncluded(String path) {
        return INCLUDED.matcher(path).matches();
    }

    /** The path within its dump or configuration, which is the same for all of them. */
    public static String shortName(String path) {
        return path.replaceFirst("^[^/]+/[^/]+/(?:(?:dump|config)_[^/]+/)?", "");
    }

    public static boolean isConfiguration(String path) {
        return path.matches(".*/(userconfig|safeconf|cluster|cluster_ip)\\.xml");
    }

    /** A pattern of {@code -fileexclusionpattern} matches one or more whole names in a path. */
    public static Pattern exclusion(String expression) {
        return Pattern.compile("(?:^|/)(?:" + Pattern.compile(expression) + ")(?:/|$)");
    }

    /** The text of a file in UTF-8, UTF-16 or Latin-1; null if it is binary. */
    public static @Nullable String text(byte[] bytes) {
        int first = bytes.length < 2 ? 0 : (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
        boolean wide = first == 0xfffe || first == 0xfeff;
        String text = new String(bytes, wide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        if (text.indexOf('\0') >= 0) {
            return null;
        }
        return wide || text.indexOf('\uFFFD') < 0 ? text : mixed(bytes);
    }

    /** One stray byte in a log must not hide the UTF-8 names in its other lines. */
    private static String mixed(byte[] bytes) {
        var text = new StringBuilder(bytes.length);
        for (String latin : new String(bytes, StandardCharsets.ISO_8859_1).split("(?<=\\s)", -1)) {
            var word =
                    new String(latin.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
            text.append(word.indexOf('\uFFFD') < 0 ? word : latin);
        }
        return text.toString();
    }
}
