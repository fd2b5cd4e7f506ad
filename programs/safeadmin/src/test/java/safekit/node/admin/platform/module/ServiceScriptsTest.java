package safekit.node.admin.platform.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the scripts of mirror.safe with SERVICES="postgresql" as on Debian. There this service is a
 * wrapper without a process, and postgresql@15-main is the database.
 */
class ServiceScriptsTest {
    private static final Path SCRIPTS =
            Path.of(System.getProperty("repository.root", ".."))
                    .toAbsolutePath()
                    .resolve("templates/mirror/bin");

    /**
     * Answers as systemctl does. The order to stop the wrapper returns while the database still
     * writes; the order to stop the database waits. A unit runs while a file with its name exists.
     */
    private static final String SYSTEMCTL =
            """
            #!/bin/sh
            cd "$STATE" || exit 1
            database=postgresql@15-main.service
            for unit; do :; done
            echo "$1 $unit" >>calls
            case $1 in
            show)
                if [ "$unit" = postgresql ]; then
                    case $2 in
                    *Wants*) printf 'Requires=system.slice\\nWants=%s\\n' "$database" ;;
                    *) printf 'ConsistsOf=%s\\nPropagatesStopTo=\\n' "$database" ;;
                    esac
                elif [ "$2" = --property=ConditionResult ]; then
                    if [ -e skipped ]; then echo no; else echo yes; fi
                fi ;;
            start)
                touch "$unit"
                if [ "$unit" = "$database" ] && [ -e exits ]; then rm "$unit"; fi
                if [ "$unit" = "$database" ] && [ -e broken ]; then rm "$unit"; exit 1; fi ;;
            is-active) [ -e "$unit" ] ;;
            stop)
                if [ "$unit" = postgresql ]; then rm -f "$unit"; exit; fi
                echo "the last write" >data
                rm -f "$unit" ;;
            esac
            """;

    @TempDir Path directory;

    @BeforeEach
    void commands() throws IOException {
        program("systemctl", SYSTEMCTL);
        program("safekit", "#!/bin/sh\necho \"safekit $*\" >>\"$STATE/calls\"\n");
    }

    private void program(String name, String text) throws IOException {
        Path program = directory.resolve(name);
        Files.writeString(program, text);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private int run(String script, String... arguments) throws Exception {
        var builder = new ProcessBuilder("sh", SCRIPTS.resolve(script).toString());
        builder.command().addAll(List.of(arguments));
        builder.environment().put("PATH", directory + ":" + System.getenv("PATH"));
        builder.environment().put("SAFE", directory.toString());
        builder.environment().put("SAFEUSERBIN", SCRIPTS.toString());
        builder.environment().put("SERVICES", "postgresql");
        builder.environment().put("STATE", directory.toString());
        return builder.redirectErrorStream(true)
                .redirectOutput(directory.resolve("said").toFile())
                .start()
                .waitFor();
    }

    private String calls() throws IOException {
        return Files.readString(directory.resolve("calls"));
    }

    @Test
    void a_stop_returns_when_the_database_has_ended() throws Exception {
        assertThat(run("start_prim")).isZero();
        assertThat(directory.resolve("postgresql@15-main.service")).exists();
        assertThat(run("stop_prim")).isZero();
        assertThat(directory.resolve("postgresql@15-main.service")).doesNotExist();
        assertThat(directory.resolve("data")).hasContent("the last write");
        assertThat(calls()).doesNotContain("safekit", "kill");
        assertThat(run("stop_prim", "force")).isZero();
        assertThat(calls()).contains("kill postgresql@15-main.service");
    }

    @Test
    void a_database_that_does_not_start_stops_the_module() throws Exception {
        Files.createFile(directory.resolve("broken"));
        assertThat(run("start_prim")).isEqualTo(1);
        assertThat(calls())
                .contains(
                        """
                        safekit printe postgresql@15-main.service did not start
                        safekit stop -i start_prim
                        """);
    }

    @Test
    void a_worker_may_be_inactive_only_if_a_condition_skipped_it() throws Exception {
        Files.createFile(directory.resolve("exits"));
        assertThat(run("start_prim")).isEqualTo(1);
        Files.createFile(directory.resolve("skipped"));
        assertThat(run("start_prim")).isZero();
    }
}
