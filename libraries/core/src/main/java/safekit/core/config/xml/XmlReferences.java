package safekit.core.config.xml;

import safekit.core.config.Position;

/**
 * Replaces the five predefined entities and numeric references. No other entity can be declared, so
 * none can grow without end or read a file.
 */
final class XmlReferences {
    private XmlReferences() {}

    /** The text, which begins at this position, with all references replaced. */
    static String replace(String raw, Position at) throws XmlScanner.SyntaxError {
        if (raw.indexOf('&') < 0) {
            return raw;
        }
        StringBuilder text = new StringBuilder(raw.length());
        int copied = 0;
        for (int start = raw.indexOf('&'); start >= 0; start = raw.indexOf('&', copied)) {
            int end = raw.indexOf(';', start);
            int character = end < 0 ? -1 : characterOf(raw.substring(start + 1, end));
            if (character < 0) {
                int shown = Math.min(end < 0 ? raw.length() : end + 1, start + 20);
                throw new XmlScanner.SyntaxError(
                        new XmlText(raw, false, at).positions().apply(start),
                        "'" + raw.substring(start, shown) + "' is not a known entity",
                        "write &amp; for '&'; only lt gt amp quot apos and numbers are known");
            }
            text.append(raw, copied, start).appendCodePoint(character);
            copied = end + 1;
        }
        return text.append(raw, copied, raw.length()).toString();
    }

    /** Whether XML 1.0 allows the character. */
    static boolean isAllowed(int character) {
        return character == '\t'
                || character == '\n'
                || character == '\r'
                || (character >= 0x20 && character <= 0xd7ff)
                || (character >= 0xe000 && character <= 0xfffd)
                || (character >= 0x10000 && character <= 0x10ffff);
    }

    private static int characterOf(String name) {
        return switch (name) {
            case "lt" -> '<';
            case "gt" -> '>';
            case "amp" -> '&';
            case "quot" -> '"';
            case "apos" -> '\'';
            default -> numeric(name);
        };
    }

    private static int numeric(String name) {
        int character = -1;
        if (name.matches("#[0-9]{1,7}")) {
            character = Integer.parseInt(name.substring(1));
        } else if (name.matches("#x[0-9A-Fa-f]{1,6}")) {
            character = Integer.parseInt(name.substring(2), 16);
        }
        return character >= 0 && isAllowed(character) ? character : -1;
    }
}
