package safekit.core.web;

import java.util.regex.Pattern;

/** Makes shared entries that are still valid, but let nobody log in or guess a password. */
public final class WithheldSecrets {
    /** Has the form of a bcrypt hash. No password is known for it. */
    private static final String NO_HASH = "$2y$04$" + ".".repeat(53);

    /** Also in comments, which often keep a former secret. */
    private static final Pattern SECRET =
            Pattern.compile(
                    "(?im)(Define\\h+[\"']?\\w*(pwd|password|secret|passphrase)[\"']?\\h).*$");

    private WithheldSecrets() {}

    /** The entry of a user, {@code ROLE:HASH}. */
    public static String ofUser(String entry) {
        int hash = entry.indexOf(':') + 1;
        return hash == entry.length() ? entry : entry.substring(0, hash) + NO_HASH;
    }

    /** The text of httpd.conf. */
    public static String ofSettings(String text) {
        return SECRET.matcher(text).replaceAll("$1withheld");
    }
}
