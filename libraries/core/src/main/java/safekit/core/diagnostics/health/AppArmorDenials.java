package safekit.core.diagnostics.health;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import safekit.core.diagnostics.problem.ProblemCode;

/**
 * Finds the AppArmor profiles that keep a program out of a module's directories. Denials elsewhere
 * are common, and would also occur without SafeKit.
 */
public final class AppArmorDenials {
    private AppArmorDenials() {}

    /**
     * One risk for each profile, unless it has changed since.
     *
     * @param log the kernel's audit records, oldest first
     */
    public static List<Fact> risks(String log, List<String> directories) {
        var latest = new TreeMap<String, Fact>();
        for (String line : log.lines().filter(each -> each.contains("apparmor=")).toList()) {
            String name = field(line, "name");
            String profile = field(line, "profile");
            if (field(line, "operation").startsWith("profile_")
                    && !field(line, "info").startsWith("same as current")) {
                latest.remove(name);
            } else if (field(line, "apparmor").equals("DENIED")
                    && directories.stream().anyMatch(each -> name.startsWith(each + "/"))) {
                latest.put(
                        profile,
                        new Fact.Risk(
                                ProblemCode.APPARMOR_DENIAL
                                        .here()
                                        .about(profile)
                                        .with("path", name)
                                        .fixedBy("systemctl reload apparmor")));
            }
        }
        return List.copyOf(latest.values());
    }

    /** The kernel prints a value with spaces or other unusual characters in hexadecimal. */
    private static String field(String line, String key) {
        Matcher found =
                Pattern.compile("\\b" + key + "=(?:\"([^\"]*)\"|((?:[0-9A-F]{2})++))")
                        .matcher(line);
        if (!found.find()) {
            return "";
        }
        return found.group(1) != null
                ? found.group(1)
                : new String(HexFormat.of().parseHex(found.group(2)), StandardCharsets.UTF_8);
    }
}
