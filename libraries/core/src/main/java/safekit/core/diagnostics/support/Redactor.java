package safekit.core.diagnostics.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import safekit.core.diagnostics.support.SecretPatterns.Span;
import safekit.core.diagnostics.support.SecretPatterns.Variable;

/**
 * Masks secrets in text: what {@link SecretPatterns} finds, and every occurrence of a value that is
 * known to be secret, because a script may print a password without its name. Immutable.
 */
public final class Redactor {
    public static final String MASK = "********";

    /** A shorter value would mask ordinary words, so it is masked only beside its name. */
    private static final int MIN_LENGTH = 4;

    /** Values that refer to a secret or switch something, and are none themselves. */
    private static final Pattern NO_SECRET =
            Pattern.compile(
                    "\\$[A-Z_][A-Z_0-9]*;?|\\$[{(].*|`.*|%\\w+%|\\*+|(?i:true|false|none|null)");

    /** The innermost default of a shell variable, as in {@code ${1:-secret}}. */
    private static final Pattern SHELL_DEFAULT =
            Pattern.compile("\\$\\{\\w++:?[-=](?![\"']?\\$\\{)([\"']?)(?<value>[^}]{1,300}?)\\1}");

    private static final Pattern RESERVED = Pattern.compile("[^\\w.*-]+");
    private static final Pattern KEY = Pattern.compile("[0-9a-fA-F]{64}");

    private final Set<String> spellings = new HashSet<>();

    /**
     * @param secrets passwords, and keys as 64 hexadecimal digits
     */
    public Redactor(Collection<String> secrets) {
        for (String secret : secrets) {
            if (secret.strip().length() >= MIN_LENGTH && !NO_SECRET.matcher(secret).matches()) {
                addSpellings(secret);
                addSpellings(unescapeXml(secret));
                addSpellings(secret.replace("'\\''", "'").replaceAll("\\\\(.)", "$1"));
                addSpellings(secret.replaceFirst("(?<=.{4})[;,)]+$", ""));
            }
        }
        spellings.removeIf(each -> each.length() < MIN_LENGTH);
    }

    private void addSpellings(String secret) {
        Base64.Encoder base64 = Base64.getEncoder().withoutPadding();
        spellings.add(secret);
        spellings.add(secret.replace("'", "'\\''")); // As sh -x prints it.
        spellings.add(secret.replace("\\", "\\\\").replace("\"", "\\\""));
        spellings.add(percentEncoded(secret));
        spellings.add(percentEncoded(secret).replace("%20", "+")); // As in a form.
        spellings.add(base64.encodeToString(secret.getBytes(UTF_8)));
        // echo adds a newline, which changes the last character.
        spellings.add(base64.encodeToString((secret + "\n").getBytes(UTF_8)));
        for (int offset = 0; offset < 3; offset++) {
            // Within a longer text, such as user:password, the characters at both ends vary.
            byte[] shifted = (" ".repeat(offset) + secret).getBytes(UTF_8);
            int first = Math.ceilDiv(offset * 4, 3);
            int end = Math.max(first, shifted.length * 4 / 3);
            spellings.add(base64.encodeToString(shifted).substring(first, end));
        }
        spellings.add(HexFormat.of().formatHex(secret.getBytes(UTF_8)));
        if (KEY.matcher(secret).matches()) {
            spellings.add(secret.toUpperCase(Locale.ROOT));
            spellings.add(base64.encodeToString(HexFormat.of().parseHex(secret)));
        }
    }

    private static String percentEncoded(String text) {
        HexFormat escapes = HexFormat.of().withPrefix("%").withUpperCase();
        return RESERVED.matcher(text)
                .replaceAll(found -> escapes.formatHex(found.group().getBytes(UTF_8)));
    }

    /** Replaces the five predefined entities of XML. */
    public static String unescapeXml(String text) {
        return text.replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&quot;", "\"")
                .replace("&apos;", "'")
                .replace("&amp;", "&");
    }

    /** The secrets that a configuration file or script defines, directly or through macros. */
    public static Set<String> secretsIn(String text) {
        var secrets = new HashSet<String>();
        SecretPatterns.find(text).forEach(span -> secrets.add(at(span, text)));
        List<Variable> variables = SecretPatterns.variables(text);
        for (boolean grown = true; grown; ) {
            grown = false;
            for (Variable macro : variables) {
                if (secrets.stream().anyMatch(each -> each.contains("%" + macro.name() + "%"))) {
                    grown |= secrets.add(at(macro.value(), text));
                }
            }
        }
        for (String value : List.copyOf(secrets)) {
            SHELL_DEFAULT
                    .matcher(value)
                    .results()
                    .forEach(each -> secrets.add(each.group("value")));
        }
        return secrets;
    }

    private static String at(Span span, String text) {
        return text.substring(span.start(), span.end());
    }

    /** Masks the passwords in the template parameters that a command line sets. */
    public static String maskSettings(String command) {
        return command.contains("--set") ? new Redactor(List.of()).mask(command) : command;
    }

    public String mask(String text) {
        var spans = new ArrayList<>(SecretPatterns.find(text));
        spans.removeIf(span -> span.start() == span.end());
        for (String secret : spellings) {
            for (int at = text.indexOf(secret); at >= 0; at = text.indexOf(secret, at + 1)) {
                spans.add(new Span(at, at + secret.length()));
            }
        }
        if (spans.isEmpty()) {
            return text;
        }
        spans.sort(Comparator.comparingInt(Span::start));
        var masked = new StringBuilder(text.length());
        int done = 0;
        for (Span span : spans) {
            if (span.start() > done || masked.isEmpty()) {
                masked.append(text, done, span.start()).append(MASK);
            }
            done = Math.max(done, span.end());
        }
        return masked.append(text, done, text.length()).toString();
    }
}
