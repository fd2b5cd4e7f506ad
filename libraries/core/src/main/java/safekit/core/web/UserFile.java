package safekit.core.web;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and edits user.conf, which has the format of htpasswd. */
final class UserFile {
    static final String NAME = "user.conf";

    /** Each step doubles the time of a login; this one takes about a second. */
    private static final int MAX_COST = 14;

    private static final int MIN_COST = 4;
    private static final Pattern BCRYPT =
            Pattern.compile("\\$2[aby]\\$(\\d\\d)\\$[./A-Za-z0-9]{53}");
    private static final Pattern APR1 =
            Pattern.compile("\\$apr1\\$[./A-Za-z0-9]{1,8}\\$[./A-Za-z0-9]{22}");

    private UserFile() {}

    /** The password hash of each user. */
    static Map<String, String> read(String text) throws InvalidLine {
        var hashes = new TreeMap<String, String>();
        int number = 0;
        for (String line : ConfText.lines(NAME, text)) {
            number++;
            if (ConfText.isBlankOrComment(line)) {
                continue;
            }
            // Apache ignores a third field.
            String[] fields = line.split(":", 3);
            String user = fields[0].strip();
            if (fields.length < 2 || !user.matches("[^\\s\\p{Cc}\"\\uFFFD]+")) {
                throw new InvalidLine(
                        NAME, number, "expected NAME:HASH, with no blanks or quotes in the name");
            }
            checkHash(user, fields[1].strip(), number);
            if (hashes.put(user, fields[1].strip()) != null) {
                throw new InvalidLine(NAME, number, "the user " + user + " is listed twice");
            }
        }
        return hashes;
    }

    private static void checkHash(String user, String hash, int number) throws InvalidLine {
        Matcher bcrypt = BCRYPT.matcher(hash);
        if (bcrypt.matches()) {
            int cost = Integer.parseInt(bcrypt.group(1));
            if (cost < MIN_COST || cost > MAX_COST) {
                throw new InvalidLine(
                        NAME,
                        number,
                        "the bcrypt cost of %s is %d, but must be from %d to %d"
                                .formatted(user, cost, MIN_COST, MAX_COST));
            }
        } else if (!APR1.matcher(hash).matches()) {
            throw new InvalidLine(
                    NAME,
                    number,
                    "the password of %s is not a bcrypt or apr1 hash (htpasswd -B writes one)"
                            .formatted(user));
        }
    }

    /** The text with this user's line replaced or appended. An empty hash removes the line. */
    static String with(String text, String user, String hash) throws InvalidLine {
        List<String> lines = ConfText.lines(NAME, text);
        int at = 0;
        while (at < lines.size() && !lines.get(at).split(":", 2)[0].strip().equals(user)) {
            at++;
        }
        if (at < lines.size()) {
            lines.remove(at);
        }
        if (!hash.isEmpty()) {
            lines.add(at, user + ":" + hash);
        }
        return ConfText.join(lines, text);
    }
}
