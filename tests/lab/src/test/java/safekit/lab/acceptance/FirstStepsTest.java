package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Lab;
import safekit.lab.host.LabHost;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.Servers;

/**
 * Types what docs/manual/first-steps.md says, line by line, on two hosts on which nothing but the
 * product is installed, and compares what the page shows. Only what stands in {@link #here} is
 * replaced. The part about PostgreSQL needs systemd, and is run by tests/systemd/packages.
 */
@Tag("lab")
class FirstStepsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** What the page says about the machine on which the next lines are typed. */
    private static final String ON_SECOND = "On node2:";

    private static final String ON_CLIENT = "from a third machine";

    /** Lines that begin so are typed; others are what the command before prints. */
    private static final Pattern TYPED = Pattern.compile("(safekit|mkdir|curl) .*");

    private static final Pattern COMMENT = Pattern.compile(" +# .*");

    /** A block of the page, with the text above it. */
    private record Block(String above, List<String> lines) {
        boolean isTyped() {
            return lines.stream().allMatch(line -> TYPED.matcher(line).matches());
        }
    }

    private static List<Block> blocks() throws IOException {
        String root = System.getProperty("repository.root", "..");
        String page = Files.readString(Path.of(root, "docs/manual/first-steps.md"));
        String cluster =
                page.substring(
                        page.indexOf("## Create the cluster"), page.indexOf("## A first module"));
        String modules =
                page.substring(
                        page.indexOf("## The demo application"),
                        page.indexOf("## Start with the machine"));
        String[] parts = (cluster + modules).split("```\n", -1);
        var blocks = new ArrayList<Block>();
        for (int i = 1; i < parts.length; i += 2) {
            blocks.add(new Block(parts[i - 1], parts[i].lines().toList()));
        }
        return blocks;
    }

    /** What is other here than on the page. */
    private static Map<String, String> here(Lab lab, Node node1, Node node2) {
        var here = new LinkedHashMap<String, String>();
        String lan = lab.lans().getFirst().address(200);
        here.put("10.1.0.2", node2.host().address(lab.lans().getFirst()));
        here.put("10.1.0.127", lan.replaceFirst("200$", "201"));
        here.put("10.1.0.128", lan);
        here.put("/safekit-notes", node1.host().disk() + "/safekit-notes");
        here.put("nginx", "service1");
        return here;
    }

    private final Map<String, String> here = new LinkedHashMap<>();

    private String replaced(String line) {
        String text = COMMENT.matcher(line).replaceFirst("");
        for (Map.Entry<String, String> each : here.entrySet()) {
            text = text.replace(each.getKey(), each.getValue());
        }
        return text;
    }

    @Test
    void the_page_says_what_to_type_and_what_is_seen() throws IOException {
        try (Servers servers = Servers.installed(2, "notes", (_, _) -> {}, "default")) {
            Node node1 = servers.nodes().getFirst();
            Node node2 = servers.nodes().getLast();
            here.putAll(here(servers.lab(), node1, node2));
            for (Node node : servers.nodes()) {
                Services.install(node, "127.0.0.1", List.of(80), List.of());
            }
            List<Block> blocks = blocks();
            assertThat(blocks).hasSizeGreaterThan(7);
            int typed = 0;
            for (int i = 0; i < blocks.size(); i++) {
                Block block = blocks.get(i);
                boolean shows = i + 1 < blocks.size() && !blocks.get(i + 1).isTyped();
                List<String> shown = shows ? blocks.get(i + 1).lines() : List.of();
                if (block.isTyped()) {
                    for (String line : block.lines()) {
                        boolean last = line.equals(block.lines().getLast());
                        type(
                                replaced(line),
                                last ? shown : List.of(),
                                block.above().contains(ON_SECOND) ? node2 : node1,
                                block.above().contains(ON_CLIENT) ? servers.lab() : null);
                        typed++;
                    }
                }
            }
            assertThat(typed).isGreaterThan(7);
        }
    }

    private void type(String line, List<String> shown, Node node, @Nullable Lab clients) {
        if (clients != null) {
            Outcome answer = clients.client().exec("sh", "-c", line).orThrow();
            if (!line.contains(" -d ")) { // What was posted before comes back.
                assertThat(answer.out()).as(line).contains("hello");
            }
        } else if (line.startsWith("safekit init") && !shown.isEmpty()) {
            answerQuestions(line, shown, node);
        } else if (shown.isEmpty() || line.endsWith("invite")) {
            String out = run(node, line).orThrow().out();
            Pattern.compile("join \\S+ (\\S+)")
                    .matcher(out)
                    .results()
                    .forEach(code -> here.put("K7QF-2M4T-9XWA-B3CD", code.group(1)));
            shown.forEach(each -> assertThat(out).contains(replaced(each)));
        } else {
            String wanted = replaced(String.join("\n", shown)) + "\n";
            Await.until(
                    line + " shows what the page says",
                    PATIENCE,
                    () -> run(node, line).out().equals(wanted));
        }
    }

    /** The page shows each question with its answer behind the last colon, and tables. */
    private void answerQuestions(String line, List<String> shown, Node node) {
        var answers = new StringBuilder();
        var questions = new ArrayList<String>();
        for (String each : shown.stream().filter(each -> each.contains(": ")).toList()) {
            int colon = each.lastIndexOf(": ") + 2;
            answers.append(replaced(each.substring(colon))).append('\n');
            questions.add(each.substring(0, colon));
        }
        // script(1) provides a terminal, without which init skips its optional questions.
        String onTerminal = "script -qe -E never -c '%s/%s' /dev/null".formatted(node.safe(), line);
        Outcome done = run(node, "printf '" + answers + "' | " + onTerminal).orThrow();
        assertThat(done.out())
                .contains("type <\r\n" + questions.getFirst())
                .containsSubsequence(questions);
        assertThat(done.out().split(Pattern.quote(questions.getLast()), -1)).hasSize(2);
    }

    private static Outcome run(Node node, String line) {
        LabHost host = node.host();
        return host.exec(
                PATIENCE, "sh", "-c", "safekit() { " + node.safe() + "/safekit \"$@\"; }; " + line);
    }
}
