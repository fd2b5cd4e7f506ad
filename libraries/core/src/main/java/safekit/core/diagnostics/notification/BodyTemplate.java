package safekit.core.diagnostics.notification;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A JSON body with placeholders such as <code>{{text}}</code> inside its strings. */
public record BodyTemplate(String json) {
    public static final BodyTemplate SLACK =
            new BodyTemplate("{\"text\":\"{{title}}\\n\\n{{text}}\",\"mrkdwn\":false}");

    /** An Adaptive Card. Unlike a TextBlock, a TextRun does not interpret Markdown. */
    public static final BodyTemplate TEAMS =
            new BodyTemplate(
                    """
                    {"type":"message","attachments":[{\
                    "contentType":"application/vnd.microsoft.card.adaptive","content":{\
                    "type":"AdaptiveCard","version":"1.2","msteams":{"width":"Full"},"body":[\
                    {"type":"RichTextBlock","inlines":[\
                    {"type":"TextRun","weight":"Bolder","text":"{{title}}"}]},\
                    {"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"{{text}}"}]}]}}]}\
                    """);

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{ *([\\w.]+) *\\}\\}");

    /** Replaces the placeholders in one pass, so that a value cannot introduce another one. */
    public String fill(String title, String text, String node, String severity)
            throws InvalidTarget {
        Map<String, String> values =
                Map.of("title", title, "text", text, "node", node, "severity", severity);
        var body = new StringBuilder();
        Matcher placeholder = PLACEHOLDER.matcher(json);
        while (placeholder.find()) {
            String value = values.get(placeholder.group(1));
            if (value == null) {
                throw new InvalidTarget(
                        "the template has the unknown placeholder %s: use {{title}}, {{text}}, {{node}} or {{severity}}"
                                .formatted(placeholder.group()));
            }
            placeholder.appendReplacement(body, Matcher.quoteReplacement(escape(value)));
        }
        return placeholder.appendTail(body).toString();
    }

    private static String escape(String text) {
        var escaped = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '"', '\\' -> escaped.append('\\').append(c);
                case '\n' -> escaped.append("\\n");
                default ->
                        escaped.append(c < ' ' ? "\\u%04x".formatted((int) c) : String.valueOf(c));
            }
        }
        return escaped.toString();
    }
}
