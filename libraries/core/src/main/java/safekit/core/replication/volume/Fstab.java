package safekit.core.replication.volume;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The mount points in an fstab(5).
 *
 * @param listed all mount points
 * @param automatic those without the option {@code noauto}
 */
public record Fstab(Set<String> listed, Set<String> automatic) {
    private static final Pattern ESCAPE = Pattern.compile("\\\\([01][0-7]{2})");

    public Fstab {
        listed = Set.copyOf(listed);
        automatic = Set.copyOf(automatic);
    }

    /** Parses the file. Like mount(8), it skips lines that it does not understand. */
    public static Fstab parse(String text) {
        var listed = new HashSet<String>();
        var automatic = new HashSet<String>();
        for (String line : text.lines().toList()) {
            String[] fields = line.strip().split("[ \t]+", -1);
            if (fields.length < 3 || fields[0].startsWith("#") || !fields[1].startsWith("/")) {
                continue;
            }
            String point = unescape(fields[1]).replaceAll("/+", "/").replaceAll("(?<=.)/$", "");
            listed.add(point);
            if (fields.length < 4 || !List.of(fields[3].split(",", -1)).contains("noauto")) {
                automatic.add(point);
            }
        }
        return new Fstab(listed, automatic);
    }

    private static String unescape(String field) {
        return ESCAPE.matcher(field)
                .replaceAll(octal ->
                        Matcher.quoteReplacement(
                                Character.toString(Integer.parseInt(octal.group(1), 8))));
    }
}
