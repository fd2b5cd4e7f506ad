package safekit.node.admin.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.api.CommandFailed;
import safekit.core.diagnostics.message.Message;
import safekit.linux.file.FileTree;
import safekit.node.admin.config.archive.History;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.store.ModuleLog;

class DumpTest {
    @TempDir Path directory;
    private ModuleHome module;

    @BeforeEach
    void install() throws IOException {
        module = Home.of(directory.resolve("safekit"), "").module("db");
        Files.createDirectories(module.userVar());
        write("conf/userconfig.xml", "<var name='PASSWORD' value='hunter2'/>");
    }

    /** Writes a file that all users may read, whatever the umask is. */
    private void write(String name, String text) throws IOException {
        Path file = module.current().resolve(name);
        Files.createDirectories(FileTree.parent(file));
        Files.writeString(file, text);
        for (Path each = file; each.startsWith(module.current()); each = FileTree.parent(each)) {
            Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    private void chmod(String name, String mode) throws IOException {
        Files.setPosixFilePermissions(
                module.current().resolve(name), PosixFilePermissions.fromString(mode));
    }

    private void apply() throws IOException {
        new History(module.home()).keep(module, "root");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bin/db/login", "bin/db", "bin", ""})
    void a_protected_script_is_left_out_with_its_older_copies(String closed) throws IOException {
        write("bin/db/login", "connect ann sesame");
        write("bin/db2", "echo public");
        apply();
        assertThat(Configurations.read(module).files()).containsValue("connect ann sesame");
        chmod(closed, "rwxr-x---");
        apply();

        Configurations read = Configurations.read(module);

        assertThat(read.files()).doesNotContainValue("connect ann sesame");
        assertThat(read.omitted().keySet()).filteredOn(name -> name.endsWith("login")).hasSize(2);
        assertThat(read.files().containsValue("echo public")).isEqualTo(closed.startsWith("bin/"));
    }

    @Test
    void edits_that_were_never_applied_are_skipped_but_their_secrets_are_masked()
            throws IOException, CommandFailed {
        for (int version = 1; version <= 4; version++) {
            write("bin/start_prim", "echo " + version);
            apply();
        }
        write("bin/start_prim", "PASSWORD=draft-secret");
        var history = new History(module.home());
        history.restore(module, history.saved(module).getFirst().date(), "root");

        Configurations read = Configurations.read(module);

        assertThat(history.saved(module)).hasSize(5);
        assertThat(read.files().values())
                .filteredOn(text -> !text.startsWith("<var"))
                .containsExactly("echo 2", "echo 3", "echo 4");
        assertThat(read.redactor().mask("draft-secret")).isEqualTo("********");
    }

    @Test
    void a_configuration_of_a_clock_that_was_ahead_is_not_the_newest_for_ever() throws IOException {
        var history = new History(module.home());
        apply();
        Path first = history.saved(module).getFirst().archive();
        Path ahead = Files.move(first, first.resolveSibling("db_2999-01-01_00-00-00.safe"));
        Files.setLastModifiedTime(ahead, FileTime.from(Instant.now().plus(Duration.ofDays(365))));
        apply();

        assertThat(history.saved(module)).hasSize(2);
        assertThat(history.saved(module).getLast().archive()).isEqualTo(ahead);
    }

    @ParameterizedTest
    @ValueSource(strings = {"db", "db-replica"})
    void a_snapshot_finds_the_module_under_the_name_of_either_site(String name)
            throws IOException, CommandFailed {
        Files.writeString(module.userVar().resolve("id"), "1\n");

        Snapshot.Result snapshot =
                new Snapshot(module.home(), name, directory, false).collect(null);

        Path file = Files.write(directory.resolve("snapshot.zip"), snapshot.zip());
        try (var zip = FileSystems.newFileSystem(file);
                var entries = Files.walk(zip.getPath("/"))) {
            assertThat(entries).anyMatch(entry -> entry.endsWith("conf/edited/userconfig.xml"));
        }
    }

    @Test
    void a_snapshot_of_a_module_that_no_node_has_is_refused() {
        assertThatThrownBy(
                        () -> new Snapshot(module.home(), "typo", directory, false).collect(null))
                .hasMessageContaining("typo is not installed");
    }

    @Test
    void what_cannot_be_masked_is_left_out_and_listed() throws IOException {
        try (var log = new ModuleLog(module.log())) {
            log.write(Message.PRINT_EVENT.line("logged in with hunter2"), 0);
        }
        Files.writeString(module.userVar().resolve("process.out"), "hunter2");
        Files.createFile(module.current().resolveSibling("lastconfig")); // Not a directory.

        DumpFiles.Result dump = Dump.collect(module, directory);

        assertThat(dump.files()).containsKey("heartplug").doesNotContainKey("systemevt.txt");
        assertThat(dump.files().values())
                .noneMatch(bytes -> new String(bytes, UTF_8).contains("hunter2"));
        assertThat(new String(dump.files().get(DumpFiles.MISSING), UTF_8))
                .contains("logs, journal", "the secrets to mask in them cannot be read");
    }
}
