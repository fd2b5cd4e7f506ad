package safekit.node.admin.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.linux.file.FileWriters;
import safekit.node.admin.TestNode;
import safekit.node.home.ModuleHome;
import safekit.node.script.Userlogs;

/** An open stream stands for a daemon that has inherited the output of a script. */
class HousekeepingTest {
    private static final int LIMIT = 2 << 20;

    @TempDir private Path directory;
    private TestNode node;
    private ModuleHome module;
    private Userlogs userlogs;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory);
        node.configureMirror("3000");
        module = node.home.module("mirror");
        userlogs = new Userlogs(module);
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    @Test
    void the_output_of_a_daemon_is_cut_even_after_a_long_pause() throws IOException {
        var housekeeping = new Housekeeping(node.home);
        Path file = userlog("1_start_prim");
        try (OutputStream daemon = Files.newOutputStream(file, StandardOpenOption.APPEND)) {
            for (int burst = 0; burst < 2; burst++) {
                Files.setLastModifiedTime(file, FileTime.fromMillis(1000));
                housekeeping.limitUserlogs();
                housekeeping.limitUserlogs();
                daemon.write(new byte[2 * LIMIT]);
                housekeeping.limitUserlogs();
                assertThat(Files.size(file)).isBetween((long) LIMIT, LIMIT + 100L);
            }
        }
    }

    @Test
    void a_file_that_a_daemon_writes_is_never_deleted() throws IOException {
        Path written = userlog("1_start_prim");
        Path old = userlog("2_stop_prim");
        Path recent = userlog("3_stop_prim");
        try (var _ = Files.newOutputStream(written, StandardOpenOption.APPEND)) {
            userlogs.prune(Files.size(old) + 1);
            assertThat(userlogs.list()).containsExactly(written, recent);

            TestNode.ok(node.run("clean", "module=mirror"));
            assertThat(userlogs.list()).containsExactly(written);
            assertThat(written).isEmptyFile();
        }
        // A process that another thread is starting holds this JVM's descriptors for a moment.
        TestNode.await("the file is closed", () -> !FileWriters.exist(written));
        userlogs.clear();
        assertThat(userlogs.list()).isEmpty();
    }

    @Test
    void the_output_of_a_command_script_becomes_a_userlog_if_a_daemon_keeps_it()
            throws IOException {
        Path output = Files.writeString(node.home.var().resolve("config123.out"), "text");
        try (var _ = Files.newOutputStream(output, StandardOpenOption.APPEND)) {
            userlogs.deleteOrAdopt(output);
        }
        assertThat(output).doesNotExist();
        assertThat(userlogs.list()).hasSize(1);
        assertThat(userlogs.list().getFirst()).hasContent("text");
    }

    private Path userlog(String name) throws IOException {
        return Files.writeString(module.userVar().resolve("userlog_" + name + ".ulog"), "header\n");
    }
}
