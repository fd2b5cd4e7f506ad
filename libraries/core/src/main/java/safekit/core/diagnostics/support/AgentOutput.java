package safekit.core.diagnostics.support;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import safekit.core.diagnostics.message.CommandText;

/** Turns the output of a failed fence agent into one line for the module log. */
public final class AgentOutput {

    /**
     * Timestamps and the addresses of Python objects. Without them, the same failure has the same
     * text, and is logged only once.
     */
    private static final Pattern VARYING =
            Pattern.compile("^\\d{4}-\\d\\d-\\d\\d[ T][\\d:,.]+| at 0x\\p{XDigit}+");

    private AgentOutput() {}

    /** The last lines of the output, with these secrets masked. */
    public static String summary(String output, List<String> secrets) {
        // Redactor knows the encodings of a secret, but skips short ones and shell variables.
        String text = output;
        for (String secret :
                secrets.stream()
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .toList()) {
            text = text.replace(secret, Redactor.MASK);
        }
        List<String> lines =
                new Redactor(secrets)
                        .mask(text)
                        .lines()
                        .map(line -> VARYING.matcher(line).replaceAll(""))
                        .map(line -> line.replaceAll("\\p{Cc}", " ").strip())
                        .filter(line -> !line.isEmpty() && !line.endsWith("'-h' for usage"))
                        .toList();
        String last = CommandText.tail(lines, "; ");
        return last.isEmpty() ? "no output" : last;
    }
}
