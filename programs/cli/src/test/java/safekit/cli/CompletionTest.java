package safekit.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompletionTest {
    private static final Path ROOT = Path.of(System.getProperty("repository.root", ".."));

    @TempDir Path safe;

    @BeforeEach
    void install() throws IOException {
        for (String each :
                List.of(
                        "modules/db/conf",
                        "modules/web/conf",
                        "modules/lastconfig",
                        "var/cluster")) {
            Files.createDirectories(safe.resolve(each));
        }
        Files.createFile(safe.resolve("modules/lastconfig/db_2026-12-01_18-30-00.safe"));
        Files.createFile(safe.resolve("modules/lastconfig/web_2026-12-02_09-00-00.safe"));
        Files.writeString(
                safe.resolve("var/cluster/cluster.xml"),
                """
                <cluster><lans><lan name="default">
                <node name="node1" addr="10.0.0.1"/><node name="node2" addr="10.0.0.2"/>
                </lan></lans></cluster>
                """);
    }

    private Set<String> after(String line) throws IOException {
        var installation = new Installation(safe, safe.resolve("var"));
        return new Completion(installation, LocalDateTime.of(2026, 12, 20, 3, 10, 42))
                .after(line.isEmpty() ? List.of() : List.of(line.split(" ", -1)));
    }

    @Test
    void commands_are_completed_word_by_word() throws IOException {
        assertThat(after(""))
                .contains("status", "module", "help", "-H")
                .doesNotContain("-E", "install");
        assertThat(after("maintenance")).contains("on", "off", "run").doesNotContain("begin");
        assertThat(after("help")).contains("status", "monitoring", "--all");
        assertThat(after("help module")).contains("install").doesNotContain("db", "monitoring");
        assertThat(after("-H node1")).contains("state", "-E", "-G");
        assertThat(after("nonsense")).isEmpty();
    }

    @Test
    void options_and_keywords_are_offered_once() throws IOException {
        assertThat(after("boot")).contains("status", "on", "off", "db", "-m", "-H");
        assertThat(after("boot on db")).contains("-u").doesNotContain("on", "off", "web", "-m");
        assertThat(after("log -m db -A")).contains("-s").doesNotContain("-m", "-A", "web");
        assertThat(after("whatif -m db --set a.b=up")).contains("--set");
        assertThat(after("status -o")).containsExactly("text", "json");
        assertThat(after("log -s")).isEmpty();
        assertThat(after("maintenance run --")).isEmpty();
    }

    @Test
    void modules_nodes_and_dates_are_offered() throws IOException {
        assertThat(after("start -m")).containsExactly("db", "web");
        assertThat(after("-H * -E")).contains("db", "web");
        assertThat(after("printe")).doesNotContain("db");
        assertThat(after("state -H")).containsExactly("node1", "node2");
        assertThat(after("config -m db --peer")).containsExactly("node1", "node2");
        assertThat(after("confrestore -m db"))
                .contains("2026-12-01_18-30-00")
                .doesNotContain("2026-12-02_09-00-00");
        assertThat(after("why db --at"))
                .startsWith("2026-12-20T03:10:00", "2026-12-20", "2026-12-19");
    }

    @Test
    void a_node_without_files_has_no_names() throws IOException {
        var empty = new Installation(safe.resolve("none"), safe.resolve("none"));
        assertThat(empty.modules()).isEmpty();
        assertThat(empty.nodes()).isEmpty();
        assertThat(empty.configurationDates(null)).isEmpty();
    }

    @Test
    void bash_matches_the_word_under_the_cursor() throws IOException, InterruptedException {
        assertThat(bash("st", "start stop log")).isEqualTo("start stop");
        assertThat(bash("start ", "db web")).isEqualTo("db web");
        assertThat(bash("-H node1,node2", "node1 node2")).isEqualTo("node1,node2");
        assertThat(bash("why --at 2026-12-20T03:", "2026-12-20T03:10:00")).isEqualTo("10:00");
    }

    /** What the completion function makes of these candidates. */
    private String bash(String line, String candidates) throws IOException, InterruptedException {
        Path command = safe.resolve("safekit");
        Files.writeString(command, "#!/bin/sh\nprintf '%s\\n' " + candidates + "\n");
        Files.setPosixFilePermissions(command, PosixFilePermissions.fromString("rwx------"));
        String script =
                ". \"$0\"; COMP_LINE=$1 COMP_POINT=${#1} COMP_WORDBREAKS=' :='; _safekit; echo \"${COMPREPLY[*]}\"";
        String function = ROOT.resolve("packaging/package/completion.bash").toString();
        Process bash =
                new ProcessBuilder("bash", "-c", script, function, command + " " + line)
                        .redirectErrorStream(true)
                        .start();
        String replies = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(bash.waitFor()).isZero();
        return replies.strip();
    }
}
