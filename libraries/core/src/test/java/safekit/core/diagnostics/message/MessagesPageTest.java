package safekit.core.diagnostics.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * docs/manual/messages.md quotes only texts that the code has, and leaves out no message of the
 * log.
 */
class MessagesPageTest {
    private static final Path ROOT = Path.of(System.getProperty("repository.root", ".."));
    private static final String PLACE = "<>";

    /** The page may quote only the begin of a message that is longer than this. */
    private static final int BEGIN = 25;

    /** A text block, or a text between quotes on one line. */
    private static final Pattern LITERAL =
            Pattern.compile(
                    "\"\"\"\\n(.*?)\"\"\"|\"([^\"\\\\\\n]*+(?:\\\\.[^\"\\\\\\n]*+)*+)\"",
                    Pattern.DOTALL);

    private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*+(?:\\*|/\\*\\*|//).*+$");
    private static final Pattern JOINED = Pattern.compile("\\s*+\\+\\s*+");
    private static final Pattern JOINED_WITH_A_VALUE = Pattern.compile("\\s*+\\+[^;,{}]*\\+\\s*+");

    @Test
    void the_code_says_what_the_page_quotes() throws IOException {
        List<String> said = said();
        assertThat(quoted())
                .hasSizeGreaterThan(Message.values().length)
                .filteredOn(each -> said.stream().noneMatch(text -> text.contains(each)))
                .as("quoted, and said nowhere")
                .isEmpty();
    }

    @Test
    void each_message_of_the_log_stands_in_the_page() throws IOException {
        List<String> quoted = quoted();
        String sources = String.join("\n", sources());
        for (Message each : Message.values()) {
            String text = plain(each.pattern()).strip();
            boolean told = Pattern.compile("Message\\." + each + "\\b").matcher(sources).find();
            if (told && !text.equals(PLACE)) {
                assertThat(quoted)
                        .as(each.pattern())
                        .anyMatch(quote ->
                                text.equals(quote)
                                        || (quote.length() > BEGIN && text.startsWith(quote)));
            }
        }
    }

    /** The first column of all tables of messages. */
    private static List<String> quoted() throws IOException {
        var quoted = new ArrayList<String>();
        boolean inside = false;
        for (String line : Files.readAllLines(ROOT.resolve("docs/manual/messages.md"))) {
            if (!line.startsWith("|")) {
                inside = false;
            } else if (line.startsWith("| message |")) {
                inside = true;
            } else if (inside && !line.startsWith("|---")) {
                String cell = line.substring(1, line.indexOf('|', 1));
                quoted.add(plain(cell.substring(cell.indexOf('`') + 1, cell.lastIndexOf('`'))));
            }
        }
        return quoted;
    }

    /** All texts in the sources. Values between them become places. */
    private static List<String> said() throws IOException {
        var said = new ArrayList<String>();
        Files.readAllLines(
                        ROOT.resolve(
                                "libraries/core/src/main/resources/safekit/core/diagnostics/problem/texts.properties"))
                .forEach(line -> said.add(line.replaceAll("\\{\\w+}", PLACE)));
        for (String source : sources()) {
            var text = new StringBuilder();
            int end = 0;
            Matcher literal = LITERAL.matcher(source);
            while (literal.find()) {
                String between = source.substring(end, literal.start());
                if (JOINED_WITH_A_VALUE.matcher(between).matches()) {
                    text.append(PLACE);
                } else if (!JOINED.matcher(between).matches()) {
                    said.add(plain(text + PLACE));
                    text.setLength(0);
                    text.append(between.stripTrailing().endsWith("+") ? PLACE : "");
                }
                text.append(literal.group(literal.group(1) == null ? 2 : 1).replace("\\\"", "\""));
                end = literal.end();
            }
            said.add(plain(text + PLACE));
        }
        return said;
    }

    private static List<String> sources() throws IOException {
        var sources = new ArrayList<String>();
        for (String part :
                List.of(
                        "libraries/core",
                        "libraries/api",
                        "libraries/linux",
                        "libraries/replication",
                        "libraries/node",
                        "programs/module",
                        "programs/safeadmin",
                        "programs/cli")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(part).resolve("src/main/java"))) {
                for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
                    String code = COMMENT.matcher(Files.readString(file)).replaceAll("");
                    sources.add(code.replace("'\"'", "' '"));
                }
            }
        }
        return sources;
    }

    /** The text without the names of its places. */
    private static String plain(String text) {
        return text.replaceAll("%(?:\\d+\\$)?[-#0-9.,]*[a-zA-Z]", PLACE)
                .replaceAll("<[^<>]+>", PLACE);
    }
}
