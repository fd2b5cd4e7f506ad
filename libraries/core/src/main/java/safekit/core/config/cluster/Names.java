package safekit.core.config.cluster;

import java.util.regex.Pattern;
import safekit.core.config.xml.ElementReader;

/**
 * Checks the names of nodes, lans and labels. They become parts of resource names, of file names
 * and of lists such as {@code -H "node1,node2"}, so not every character is allowed.
 */
public final class Names {
    /** Says in words which names are allowed, for messages. */
    public static final String EXPECTED = "letters, digits and . - _ : only, at most 63 characters";

    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}._:-]{1,63}");

    private Names() {}

    public static boolean isValid(String name) {
        return NAME.matcher(name).matches();
    }

    /** Reports the attribute if its value is not a valid name. */
    public static void check(ElementReader reader, String attribute) {
        reader.expect(attribute, isValid(reader.text(attribute, "")), EXPECTED);
    }
}
