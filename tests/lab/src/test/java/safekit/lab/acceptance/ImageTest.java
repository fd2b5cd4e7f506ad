package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import safekit.lab.host.Await;
import safekit.lab.host.Cut;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** A mirror with data is converted to an image, used, damaged and converted back. */
@TestMethodOrder(OrderAnnotation.class)
class ImageTest extends OnTwoNodes {
    private static final String IMAGE = "replicated/safekit-image.ext4";
    private static final String ATTRIBUTES =
            "cd replicated; stat -c '%n %a %u %g' .; stat -c '%N %a %u %h %s %Y' old/*; getfacl old";

    ImageTest() {
        super(NotesModule.quick());
    }

    private static String sh(Node node, String line) {
        return node.sh("set -e; " + line).orThrow().out();
    }

    private static void edit(Node node, String attribute) {
        sh(
                node,
                "sed -Ei 's/<replicated[^>]* dir=/<replicated %s dir=/' safekit/modules/notes/conf/userconfig.xml"
                        .formatted(attribute));
    }

    private void configure(String attribute) {
        for (Node node : pair.nodes()) {
            edit(node, attribute);
            node.order("config");
        }
    }

    private static void awaitStatus(Node node, String text) {
        try {
            Await.until(
                    "status says " + text,
                    PROGRESS,
                    () ->
                            node.safekit("status", "-v")
                                    .out()
                                    .replaceAll("\\s+", " ")
                                    .contains(text));
        } catch (AssertionError timeout) {
            throw new AssertionError(node.safekit("status", "-v").out(), timeout);
        }
    }

    /**
     * The hosts share their loop devices, so one is told from its successor by its sequence number.
     */
    private static String testThatDeviceIsReleased(Node node) {
        String file =
                sh(node, "findmnt -nr -t ext4 -o SOURCE -M replicated | tail -n 1")
                                .strip()
                                .replace("/dev/", "/sys/block/")
                        + "/diskseq";
        return "test $(cat %s) != %s".formatted(file, sh(node, "cat " + file).strip());
    }

    private static void keepBusy(Node node) {
        sh(
                node,
                "cp /bin/sleep replicated/program; exec >/dev/null 2>&1; replicated/program 999 & sleep 999 >replicated/open & cd replicated; sleep 999 &");
    }

    @Test
    @Order(1)
    void existing_files_are_imported_if_they_fit() {
        pair.paired();
        sh(
                node1,
                "cd replicated; mkdir old; head -c 70M /dev/urandom >old/big; ln old/big old/hard; ln -s big 'old/a link'; mkfifo old/pipe; chown 12:13 . old/big; setfacl -m u:14:rx old");
        String before = sh(node1, ATTRIBUTES);
        pair.bothStopped();
        configure("image=\"64M\"");
        awaitStatus(node1.prim(), "do not fit into an image of 64 MiB");
        pair.bothStopped();
        assertThat(sh(node1, ATTRIBUTES)).isEqualTo(before);

        node1.order("rfs", "open");
        sh(node1, "chattr +i replicated/old");
        configure("image=\"160 mb\"");
        pair.paired();
        assertThat(sh(node1, ATTRIBUTES)).isEqualTo(before);
        assertThat(sh(node1, "lsattr -ld replicated/old; chattr -i replicated/old"))
                .contains("Immutable");
        awaitStatus(node2, "safekit image purge");
        assertThat(node2.attempt("image", "purge").err()).contains("on the primary");
        node1.order("image", "purge");
        Await.until(
                "the originals are gone",
                PROGRESS,
                () -> sh(node2, "ls -d replicated/*").equals(IMAGE + "\n"));
        assertThat(node2.sh("touch replicated/x").err()).contains("Read-only");
        assertThat(node1.attempt("image", "grow", "100M").err()).contains("cannot shrink");
    }

    @Test
    @Order(2)
    void a_switchover_keeps_unsynced_files_and_releases_a_busy_image() {
        pair.paired();
        keepBusy(node1);
        String released = testThatDeviceIsReleased(node1);
        sh(node1, "echo unsynced >replicated/file");
        node1.swap().becomes("SECOND Ready");
        assertThat(sh(node2.becomes("PRIM Ready"), "cat replicated/file")).isEqualTo("unsynced\n");
        sh(node1, released);
        node2.order("drill", "--yes", "--port", "" + NotesModule.PORT);
    }

    @Test
    @Order(3)
    void a_switchover_that_loses_the_secondary_mounts_the_image_again() {
        pair.paired();
        sh(
                node1,
                "touch /run/hold; sed -i '1a while [ -e /run/hold ]; do sleep 0.1; done' safekit/private/modules/notes/bin/stop_prim");
        node1.mark().swap().becomes("PRIM Transient");
        node2.host().powerOff();
        node1.becomes("ALONE Transient");
        sh(node1, "rm /run/hold");
        sh(node1.becomes("ALONE Ready"), "test -s replicated/old/big");
        node2.boot();
    }

    @Test
    @Order(4)
    void a_killed_module_loses_no_note_and_leaves_no_device() throws Exception {
        pair.paired();
        keepBusy(node1);
        String released = testThatDeviceIsReleased(node1);
        try (var client = pair.client()) {
            client.awaitProgress(PROGRESS);
            sh(node1, "kill -9 " + node1.moduleProcess());
            node2.becomes("PRIM Ready");
            node1.becomes("SECOND Ready");
            client.awaitProgress(PROGRESS);
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        sh(node1, released);
    }

    @Test
    @Order(5)
    void a_full_image_is_reported_and_a_file_system_error_causes_a_failover() {
        pair.paired();
        assertThat(node1.sh("cat /dev/zero >replicated/filler").err()).contains("No space");
        awaitStatus(node2, "safekit image grow 240M");
        Await.until(
                "the health check has it too",
                PROGRESS,
                () -> node2.attempt("healthcheck").out().contains("safekit image grow 240M"));
        sh(node1, "sync -f replicated; rm replicated/filler; sync -f replicated");
        Await.until(
                "the secondary gets the space back",
                PROGRESS,
                () -> node2.sh("test $(du -m " + IMAGE + " | cut -f 1) -lt 110").succeeded());

        sh(
                node1,
                "echo test >/sys/fs/ext4/$(findmnt -nr -o SOURCE -M replicated | sed -n '$s,/dev/,,p')/trigger_fs_error");
        node1.becomes("SECOND Ready");
        awaitStatus(node2, "safekit acknowledge IMAGE_WRITES_LOST -m notes --reason checked");
        node2.order("acknowledge", "IMAGE_WRITES_LOST", "--reason", "checked");
        awaitStatus(node2, "All is well");
    }

    @Test
    @Order(6)
    void the_loser_of_a_split_brain_keeps_an_image_that_can_be_mounted() {
        pair.paired();
        pair.lab().cut(Cut.between("node1", "node2"));
        for (Node node : pair.nodes()) {
            sh(
                    node.becomes("ALONE Ready"),
                    "echo %s >replicated/file; sync replicated/file".formatted(node.name()));
        }
        pair.lab().heal();
        pair.converges();
        Node loser = pair.peer(pair.primary());
        String id = sh(loser, "ls var/modules/notes/quarantine").strip();
        assertThat(loser.attempt("quarantine", "restore", id, "lost").orThrow().out())
                .doesNotContain("only these bytes");
        assertThat(
                        sh(
                                loser,
                                "mkdir look; mount -o loop lost$PWD/%s look; cat look/file; umount look; e2fsck -fn lost$PWD/%1$s >&2; rm -r lost"
                                        .formatted(IMAGE)))
                .isEqualTo(loser.name() + "\n");
        loser.order("quarantine", "purge", id);

        // It refused all writes from the moment it stepped down, also those of its cache.
        awaitStatus(loser, "on " + loser.name() + " that were not synced");
        loser.order("acknowledge", "IMAGE_WRITES_LOST", "--reason", "checked");
        awaitStatus(loser, "All is well");
    }

    @Test
    @Order(7)
    void a_missing_or_damaged_image_is_never_formatted() {
        pair.paired();
        pair.bothStopped();
        sh(node1.order("rfs", "open"), "mv " + IMAGE + " saved");
        awaitStatus(node1.prim(), "the file safekit-image.ext4 is missing");
        pair.bothStopped();
        assertThat(sh(node1, "ls replicated")).isEmpty();

        sh(node1.order("rfs", "open"), "truncate -s 160M " + IMAGE);
        awaitStatus(node1.order("primforce"), "Bad magic number");
        pair.bothStopped();
        sh(node1.order("rfs", "open"), "cmp -n 160M /dev/zero %s; mv saved %1$s".formatted(IMAGE));
        sh(node1.order("primforce").becomes("ALONE Ready"), "test -s replicated/old/big");
    }

    /** Gives the module the variable and the scripts of a template such as server.safe. */
    private void selfContained() {
        pair.bothStopped();
        for (Node node : pair.nodes()) {
            sh(
                    node,
                    "sed -i '/SELF_CONTAINED/!s|</user>|<var name=\"SELF_CONTAINED\" value=\"yes\"/>&|' safekit/modules/notes/conf/userconfig.xml");
            node.script("shell", "#!/bin/sh\nexec \"$@\"\n");
            node.script("report", "#!/bin/sh\nexec cat \"$NOTES_DIRECTORY/report\"\n");
            node.script(
                    "application_log", "#!/bin/sh\nexec tail -n $1 \"$NOTES_DIRECTORY/journal\"\n");
        }
        configure("image=\"160M\"");
        pair.paired();
    }

    @Test
    @Order(8)
    void a_self_contained_application_has_its_own_mounts_accounts_and_shell() {
        pair.bothStopped();
        for (Node node : pair.nodes()) {
            node.script("shell", "#!/bin/sh\n");
            node.script("report", "#!/bin/sh\n");
        }
        configure("image=\"160M\"");
        assertThat(node1.safekit("shell", "-m", "notes").err()).contains("has no shell");
        assertThat(node1.attempt("status", "-o", "json").out()).doesNotContain("\"workload\"");
        selfContained();
        sh(
                node1,
                "mkdir -p replicated/root/run engine; chown 4711:4711 replicated/root; mount --bind replicated/root engine; mount -t tmpfs run replicated/root/run");
        assertThat(node2.attempt("healthcheck", "-o", "json").out())
                .contains("NOTIFICATIONS_OFF")
                .doesNotContain("REQUIREMENT_MISSING", "OWNERS_DIFFER", "BYPASS", "STALE_MOUNT");
        node1.order("config");
        sh(node1, "umount replicated/root/run; umount -R engine");

        Outcome shell =
                node1.sh(
                        "echo typed | safekit/safekit shell -m notes sh -c 'cat; echo \"$NOTES_PORT $0\"; exit 7' \"it's -m\"");
        assertThat(shell.out()).isEqualTo("typed\n" + NotesModule.PORT + " it's -m\n");
        assertThat(shell.exit()).isEqualTo(7);
        assertThat(node1.safekit("module", "shell-command", "-m", "notes").out())
                .contains("export NOTES_PORT=")
                .endsWith("/bin/shell\n");
        Outcome refused = node2.safekit("shell", "-m", "notes", "--", "true");
        assertThat(refused.err()).contains("runs on node1");
        assertThat(refused.exit()).isEqualTo(125);
        assertThat(node2.safekit("-H", "node1", "shell", "-m", "notes").exit()).isEqualTo(2);
    }

    @Test
    @Order(9)
    void status_shows_what_a_self_contained_application_reports() {
        selfContained();
        assertThat(node2.attempt("status", "-o", "json").out())
                .contains("\"workload\"")
                .doesNotContain("\"report\"");
        Await.until(
                "the missing report is a notice",
                Await.patient(Duration.ofSeconds(40)),
                () -> {
                    Outcome well = node2.attempt("status", "-o", "json");
                    return well.succeeded() && well.out().contains("CHECK_FAILED");
                });

        sh(
                node1,
                "printf 'system\\tdegraded\\nunit\\tcron.service\\tfailed\\tJobs\\ncontainer\\tdb\\trunning\\tunhealthy\\tredis:7\\tshop\\n' >replicated/report; seq 5 >replicated/journal");
        Await.until(
                "the failed unit is a problem",
                Await.patient(Duration.ofSeconds(40)),
                () -> node2.safekit("status").out().contains("UNIT_FAILED"));
        Outcome status = node2.attempt("status");
        assertThat(status.out())
                .containsPattern("cron.service +failed +Jobs")
                .containsPattern("db +running +unhealthy +redis:7 +shop")
                .contains("CONTAINER_FAILING", "MiB free of");
        assertThat(status.exit()).isEqualTo(1);
        assertThat(node1.attempt("log", "application", "-s", "2").out())
                .contains("==> application_log <==\n4\n5\n");
        assertThat(node2.attempt("log", "application").err()).contains("not mounted on this node");

        node2.order("drill", "--yes", "--port", "" + NotesModule.PORT);
        pair.paired();
        sh(node1, "printf 'system\\trunning\\n' >replicated/report");
        Await.until("all is well", PROGRESS, () -> node2.attempt("status").succeeded());
    }

    @Test
    @Order(10)
    void the_manual_converts_it_back() {
        pair.paired();
        pair.bothStopped();
        edit(node1, "");
        assertThat(node1.attempt("config").err()).contains("holds an image");
        for (Node node : pair.nodes()) {
            sh(
                    node.order("rfs", "open"),
                    "mv " + IMAGE + " saved; setfattr -x trusted.safekit-image replicated");
        }
        sh(node1, "mkdir -p look; mount -o loop saved look; cp -a look/. replicated; umount look");
        configure("");
        pair.paired();
        sh(node2, "test -s replicated/old/big");
    }
}
