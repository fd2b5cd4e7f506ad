package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import safekit.lab.host.Await;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;

/**
 * Replays a file of {@code src/test/resources/transcripts}, which holds both the commands and their
 * expected output. With {@code -Drewrite=true} it records the output instead.
 *
 * <pre>
 * node1$ LINE      runs a shell line and compares its output, in the lines below it:
 *   | TEXT           standard output
 *   ! TEXT           standard error
 *   = CODE           the exit code, unless it is 0
 * node1+ LINE      runs a shell line that must succeed; its output is ignored
 * node1? LINE      waits until a shell line succeeds
 * node1= AM STATE  waits until a module has this state
 * node2> FILE      copies a file to node1
 * </pre>
 */
final class Transcript {
    private static final Pattern STEP = Pattern.compile("node(\\d)([$+?=>]) (.*)");
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** What differs between two runs, and the placeholder for it. */
    private static final List<Map.Entry<String, String>> VARIABLE_PARTS =
            List.of(
                    Map.entry("(?m)^usage: safekit .*", "usage: <synopsis>"),
                    Map.entry("\\b\\d+\\.\\d+\\.\\d+~dev\\b", "<version>"),
                    Map.entry("\\d{8}T\\d{6}Z-\\p{XDigit}{16}", "<quarantine>"),
                    Map.entry(
                            "\\d{4}[-_]\\d\\d[-_]\\d\\d[ _T]\\d\\d([-:_]?\\d\\d){1,2}(\\.\\d+)?Z?",
                            "<date>"),
                    Map.entry("\\b\\d\\d:\\d\\d:\\d\\d\\b", "<time>"),
                    Map.entry("\\b[0-9a-f]{16,}\\b", "<signature>"),
                    Map.entry("\\b\\d{10}\\b", "<epoch>"),
                    Map.entry(" [+-]\\d{4}\\b", " <zone>"),
                    Map.entry("\\b[A-Z0-9]{4}(-[A-Z0-9]{4}){3}\\b", "<code>"),
                    Map.entry("\\| +\\d+ \\| (START|  END) \\|", "| <pid> | $1 |"),
                    Map.entry("\\b(pid|process) \\d+", "$1 <pid>"),
                    Map.entry("\\b\\d+(\\.\\d+)? (ms|s|min)\\b( \\d+ s\\b)?", "<duration>"));

    private final List<Node> nodes;
    private final Path file;
    private final StringBuilder recorded = new StringBuilder();
    private final List<String> differences = new ArrayList<>();

    Transcript(String name, List<Node> nodes) {
        this.nodes = nodes;
        this.file =
                Path.of(System.getProperty("repository.root", "."))
                        .resolve("tests/lab/src/test/resources/transcripts/" + name + ".txt");
    }

    /** Runs all steps, and then fails with every command whose output differs. */
    void replay() throws IOException {
        List<String> blocks = List.of(Files.readString(file).split("(?m)^(?!  [|!=])"));
        try {
            blocks.forEach(this::replay);
        } catch (AssertionError | IllegalStateException stuck) {
            String tail = recorded.substring(Math.max(0, recorded.length() - 3000));
            fail(
                    "%s%nThe replay stopped after:%n%s"
                            .formatted(String.join("\n", differences), tail),
                    stuck);
        }
        if (Boolean.getBoolean("rewrite")) {
            Files.writeString(file, recorded);
        } else if (!differences.isEmpty()) {
            fail(
                    "%s differs (-Drewrite=true records it again):%n%s",
                    file.getFileName(), String.join("\n", differences));
        }
    }

    private void replay(String block) {
        String first = block.lines().findFirst().orElse("");
        Matcher step = STEP.matcher(first);
        String actual = first + "\n";
        if (step.matches()) {
            Node node = nodes.get(Integer.parseInt(step.group(1)) - 1);
            actual += run(node, step.group(2), step.group(3));
        } else if (!first.isEmpty() && !first.startsWith("#")) {
            fail("neither a step nor a comment: " + first);
        }
        recorded.append(actual);
        if (!actual.equals(block) && !Boolean.getBoolean("rewrite")) {
            differences.add("--- expected\n" + block + "--- actual\n" + actual);
        }
    }

    private String run(Node node, String kind, String line) {
        switch (kind) {
            case "$" -> {
                Outcome outcome = shell(node, line);
                return quoted(node, "|", outcome.out())
                        + quoted(node, "!", outcome.err())
                        + (outcome.succeeded() ? "" : "  = " + outcome.exit() + "\n");
            }
            case "+" -> shell(node, line).orThrow();
            case "?" -> Await.until(line, OnServers.PROGRESS, () -> shell(node, line).succeeded());
            case ">" -> {
                String text = shell(node, "cat " + line).orThrow().out();
                nodes.getFirst()
                        .host()
                        .exec("sh", "-c", "printf %s \"$1\" >$0", line, text)
                        .orThrow();
            }
            default -> {
                String[] words = line.split(" ", 2);
                Node module = node.with(words[0]);
                Await.until(line, OnServers.PROGRESS, () -> module.state().equals(words[1]));
            }
        }
        return "";
    }

    private static Outcome shell(Node node, String line) {
        String script = "PATH=%s:$PATH; exec </dev/null; %s".formatted(node.safe(), line);
        return node.host().exec(TIMEOUT, "bash", "-o", "pipefail", "-c", script);
    }

    private static String quoted(Node node, String mark, String output) {
        String text = output.replace(node.host().disk().toString(), "<disk>");
        for (var part : VARIABLE_PARTS) {
            text = text.replaceAll(part.getKey(), part.getValue());
        }
        var quoted = new StringBuilder();
        for (String line : text.lines().toList()) {
            quoted.append("  ").append(mark).append(line.isEmpty() ? "" : " " + line);
            quoted.append(line.endsWith(" ") || line.endsWith("\t") ? "<end>\n" : "\n");
        }
        if (!text.isEmpty() && !text.endsWith("\n")) {
            quoted.append("  ").append(mark).append(" <no newline>\n");
        }
        return quoted.toString();
    }
}
