package safekit.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.node.home.ModuleHome;

/** From which faults a node recovers by itself. */
@Tag("extended")
class RecoveryTest {
    @TempDir Path directory;
    private TestNode node;
    private ModuleHome mirror;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory);
        node.configureMirror("10000");
        mirror = node.home.module("mirror");
        node.events.clear();
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    @Test
    void a_start_with_the_machine_survives_the_death_of_safeadmin_during_its_delay()
            throws IOException {
        startsLater("3");
        anotherBoot();
        node.restartDaemon();
        TestNode.await("start", () -> node.isState("ALONE Ready"));
        assertThat(node.starts()).contains("author=called at boot time");
    }

    @Test
    void a_module_that_is_stopped_during_its_delay_does_not_start() throws IOException {
        startsLater("3600");
        anotherBoot();
        Path pending = mirror.userVar().resolve("boot.pending");
        assertThat(pending).exists();
        TestNode.ok(node.run("stop", "module=mirror"));
        assertThat(pending).doesNotExist();
    }

    /** The scripts of a dead module may call safekit, or hang. */
    @Test
    void safeadmin_answers_while_it_cleans_up_after_a_module_that_died_with_it()
            throws IOException {
        TestNode.ok(node.run("start", "module=mirror"));
        TestNode.ok(node.run("waitstate", "module=mirror", "state=ALONE"));
        var cleaned = new CountDownLatch(1);
        node.cleaning =
                () -> {
                    try {
                        cleaned.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                };
        node.restartDaemon(this::kill);
        assertThat(node.run("state", "module=mirror").out()).isEqualTo("WAIT Transient\n");
        cleaned.countDown();
        TestNode.await("restart", () -> node.isState("ALONE Ready"));
    }

    @Test
    void a_module_that_dies_at_each_start_can_be_stopped_at_any_time() throws IOException {
        for (int round = 0; round < 5; round++) {
            Files.createFile(mirror.userVar().resolve("dies"));
            TestNode.ok(node.run("start", "module=mirror"));
            TestNode.ok(node.run("stop", "module=mirror"));
            TestNode.ok(node.run("waitstop", "module=mirror"));
            Files.delete(mirror.userVar().resolve("dies"));
            TestNode.ok(node.run("cluster confinfo"));
            assertThat(node.run("shutdown").code()).isZero();
            assertThat(node.isState("STOP NotReady")).isTrue();
        }
    }

    /** Another version may have written the configuration. */
    @Test
    void a_configuration_that_cannot_be_read_stops_its_module_only() throws IOException {
        Files.writeString(mirror.safeconf(), "<safe><novelty/></safe>");
        node.restartDaemon();
        TestNode.ok(node.run("module install", "module=notes"));
        assertThat(node.run("cluster state").out()).doesNotContain("mirror");
        DaemonTest.refused(node.run("start", "module=mirror"), "safeconf.xml cannot be used");
        TestNode.ok(node.run("config", "module=mirror"));
        assertThat(node.run("cluster state").out()).contains("mirror");
    }

    @Test
    void a_replicated_directory_below_a_symbolic_link_is_refused() throws IOException {
        Path link = directory.resolve("link");
        Files.createSymbolicLink(link, directory);
        String good = Files.readString(mirror.userconfig());
        Path real = directory.resolve("repdir");
        Files.writeString(
                mirror.userconfig(),
                good.replace(real.toString(), link.resolve("repdir").toString()));
        assertThat(node.run("config", "module=mirror").err())
                .contains("write dir=\"%s\"".formatted(real));
    }

    private void startsLater(String seconds) throws IOException {
        String text = Files.readString(mirror.userconfig());
        Files.writeString(
                mirror.userconfig(),
                text.replace("boot=\"on\"", "boot=\"on\" boot_delay=\"" + seconds + "\""));
        TestNode.ok(node.run("config", "module=mirror"));
    }

    private void anotherBoot() throws IOException {
        Files.writeString(node.home.var().resolve("safeadmin.boot"), "another boot\n");
        node.restartDaemon();
    }

    private void kill() {
        try {
            String noted = Files.readString(mirror.userVar().resolve("process"));
            long pid = Long.parseLong(noted.split(" ", -1)[0]);
            ProcessHandle process = ProcessHandle.of(pid).orElseThrow();
            process.destroyForcibly();
            process.onExit().join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
