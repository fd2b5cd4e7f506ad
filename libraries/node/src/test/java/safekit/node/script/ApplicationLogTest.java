package safekit.node.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.api.monitoring.ApplicationLogs.Log;
import safekit.node.fixture.TestHome;
import safekit.node.home.ModuleHome;

class ApplicationLogTest {
    @TempDir Path safe;
    @TempDir Path logs;

    private ApplicationLog log() throws IOException {
        ModuleHome module = new TestHome(safe, 1, "", "").module;
        return new ApplicationLog(
                module,
                Map.of(
                        "APPLICATION_LOG",
                        "/absent/x, " + logs + "/my *.txt,",
                        "DB_PASSWORD",
                        "tiger42"));
    }

    @Test
    void only_a_self_contained_module_has_the_script_and_hides_its_import() throws IOException {
        ModuleHome module = log().home();
        Path script = Files.createDirectories(module.userBin()).resolve(ApplicationLog.SCRIPT);
        Files.createSymbolicLink(script, Path.of("/bin/echo"));
        Path copy = Files.createDirectories(module.userVar()).resolve("import-copy.log");
        Files.writeString(copy, "copied\n");
        assertThat(new ApplicationLog(module, Map.of()).tail(1))
                .extracting(Log::source)
                .containsExactly(copy.toRealPath().toString());
        assertThat(new ApplicationLog(module, Map.of("SELF_CONTAINED", "yes")).tail(1))
                .extracting(Log::source)
                .containsExactly(ApplicationLog.SCRIPT);
    }

    @Test
    void a_linked_directory_is_not_read() throws IOException {
        Files.writeString(logs.resolve("auth.log"), "private\n");
        Path link = Files.createSymbolicLink(logs.resolve("link"), logs);
        var log = new ApplicationLog(log().home(), Map.of("APPLICATION_LOG", link + "/*.log"));
        assertThat(log.tail(1))
                .singleElement()
                .asString()
                .contains("symbolic link")
                .doesNotContain("private");
    }

    @Test
    void failed_requests_of_clients_are_not_quoted() throws IOException {
        ApplicationLog log = log();
        ApplicationLog.Mark mark = log.mark();
        Files.writeString(
                logs.resolve("my app.txt"),
                """
                ERROR:  invalid input syntax for type integer: "4111 1111"
                FATAL:  password authentication failed for user "ann"
                [error] 7#7: *1 open() "/srv/ann" failed, client: 10.1.0.9
                PANIC:  could not write
                """);
        assertThat(log.errorsSince(mark)).isEqualTo("PANIC: could not write");
    }

    @Test
    void only_new_errors_are_quoted_and_secrets_are_masked() throws IOException {
        ApplicationLog log = log();
        Path file = Files.writeString(logs.resolve("my app.txt"), "FATAL: yesterday\n");
        ApplicationLog.Mark mark = log.mark();
        assertThat(log.errorsSince(mark)).isEmpty();
        Files.writeString(file, "tiger42 was refused\r\n", StandardOpenOption.APPEND);
        assertThat(log.errorsSince(mark)).isEqualTo("******** was refused");
        Files.writeString(file, "FATAL: rotated\n");
        assertThat(log.errorsSince(mark)).isEqualTo("FATAL: rotated");
    }

    @Test
    void the_end_of_a_large_log_is_shown_and_links_are_not_followed() throws IOException {
        ApplicationLog log = log();
        Path own = Files.createDirectories(log.home().userVar()).resolve("app.log");
        Files.writeString(own, "a line of the log\n".repeat(20_000) + "last\n");
        Files.createSymbolicLink(logs.resolve("my link.txt"), own);
        Files.createSymbolicLink(own.resolveSibling("link.log"), own);
        assertThat(log.tail(2)).flatMap(Log::lines).containsExactly("a line of the log", "last");
    }
}
