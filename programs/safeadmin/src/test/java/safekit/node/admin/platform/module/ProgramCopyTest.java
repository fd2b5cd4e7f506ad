package safekit.node.admin.platform.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.linux.file.FileTree;

/**
 * The script safeadmin starts Java on a copy of the program. A script that tells its place is Java.
 */
class ProgramCopyTest {
    private static final Path SAFEBIN =
            Path.of(System.getProperty("repository.root", ".."))
                    .toAbsolutePath()
                    .resolve("packaging/tree/private/bin");

    @TempDir Path directory;

    @BeforeEach
    void install() throws IOException {
        for (String script : new String[] {"safeadmin", "findjava"}) {
            program("safe/private/bin/" + script, Files.readString(SAFEBIN.resolve(script)));
        }
        program("safe/private/lib/safekit-node.jar", "");
        program("safe/private/jre/bin/java", "#!/bin/sh\necho \"$0\"\n");
        program("chosen/bin/java", "#!/bin/sh\necho \"$0\"\n");
        free(500_000);
    }

    private void program(String name, String text) throws IOException {
        Path program = directory.resolve(name);
        Files.createDirectories(FileTree.parent(program));
        Files.writeString(program, text);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Stands in for df. */
    private void free(int kilobytes) throws IOException {
        program("df", "#!/bin/sh\necho disk 1000000 1 " + kilobytes + " 1% /\n");
    }

    private String run(String chosenJava) throws Exception {
        Path output = directory.resolve("output");
        var builder =
                new ProcessBuilder(directory.resolve("safe/private/bin/safeadmin").toString())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        builder.environment().put("PATH", directory + ":" + System.getenv("PATH"));
        builder.environment().put("SAFEVAR", directory.resolve("var").toString());
        builder.environment().put("SAFEKIT_JAVA_HOME", chosenJava);
        assertThat(builder.start().waitFor()).isZero();
        return Files.readString(output);
    }

    @Test
    void the_chosen_java_runs_although_a_copy_with_another_one_is_there() throws Exception {
        String bundled = run("");
        assertThat(bundled).startsWith(directory + "/var/program/").endsWith("/jre/bin/java\n");
        assertThat(run(directory + "/chosen")).isEqualTo(directory + "/chosen/bin/java\n");
        assertThat(run("")).isEqualTo(bundled);
    }

    @Test
    void a_copy_serves_each_start_until_another_version_is_installed() throws Exception {
        String first = run("");
        free(300_000);
        assertThat(run("")).isEqualTo(first);
        free(500_000);
        program("safe/private/lib/safekit-node.jar", "the next version");
        assertThat(run("")).isNotEqualTo(first);
        assertThat(directory.resolve("var/program").toFile().list()).hasSize(1);
    }

    @Test
    void it_says_when_there_is_no_room_for_a_copy() throws Exception {
        free(300_000);
        assertThat(run(""))
                .startsWith(
                        "There is no room for a copy of the program in "
                                + directory
                                + "/var/program")
                .endsWith("\n" + directory + "/safe/private/jre/bin/java\n");
    }

    /** Stands in for a noexec mount or fapolicyd: what is copied to these places does not run. */
    private void denyExecution(String places) throws IOException {
        program(
                "cp",
                """
                #!/bin/sh
                /bin/cp "$@" || exit
                for target; do :; done
                case $target in %s) find "$target" -type f -exec chmod a-x {} + ;; esac
                """
                        .formatted(places));
    }

    @Test
    void the_copy_is_made_below_safe_while_safevar_allows_no_programs() throws Exception {
        denyExecution("*/var/program/*");
        assertThat(run(""))
                .startsWith(directory + "/safe/private/program/")
                .endsWith("/jre/bin/java\n");
        assertThat(directory.resolve("var/program")).isEmptyDirectory();
        Files.delete(directory.resolve("cp"));
        assertThat(run("")).startsWith(directory + "/var/program/");
        assertThat(directory.resolve("safe/private/program")).isEmptyDirectory();
    }

    @Test
    void the_installed_program_runs_when_no_copy_may() throws Exception {
        denyExecution("*/program/*");
        assertThat(run(""))
                .contains("may not be executed (a noexec mount, or fapolicyd)")
                .endsWith("\n" + directory + "/safe/private/jre/bin/java\n");
    }

    @Test
    void a_copy_that_does_not_reach_the_disk_is_not_used() throws Exception {
        program("sync", "#!/bin/sh\necho 'sync: Input/output error' >&2\nexit 1\n");
        assertThat(run(""))
                .startsWith("sync: Input/output error\nThe program could not be copied to ")
                .endsWith("\n" + directory + "/safe/private/jre/bin/java\n");
        assertThat(directory.resolve("var/program")).isEmptyDirectory();
    }
}
