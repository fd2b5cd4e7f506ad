package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import safekit.lab.host.Await;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/**
 * The replicated directory is a mount point, and its volume is not mounted after a reboot. A bind
 * mount stands in for the volume, because it survives a power-off of the host.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MissingVolumeTest extends OnTwoNodes {
    MissingVolumeTest() {
        super(NotesModule.quick());
    }

    @BeforeAll
    void volumes() {
        for (Node node : pair.nodes()) {
            node.sh("cp -a replicated volume && mount --bind volume replicated").orThrow();
        }
    }

    /** Such data has no anchor, and here /etc/fstab does not list the volume either. */
    @Test
    @Order(1)
    void data_that_was_never_paired_is_protected_too() {
        node1.prim().becomes("ALONE Ready").stop().becomes("STOP NotReady");
        node1.sh("umount replicated").orThrow();
        isRefused(node1, "start");
        node1.sh("mount --bind volume replicated").orThrow();
        node1.start().becomes("ALONE Ready");
    }

    @Test
    @Order(2)
    void the_newest_data_is_served_again_once_its_volume_is_mounted() {
        pair.firstAlone();
        node1.sh("echo kept > replicated/kept && sync replicated/kept").orThrow();
        node1.order("boot", "on");
        // As in a module that an older version has stored.
        node1.sh("rm -f %s/modules/notes/volumes && sync -f .".formatted(node1.safevar()))
                .orThrow();
        rebootWithoutVolume(node1);
        node2.start().becomes("WAIT NotReady");

        for (Node node : pair.nodes()) {
            Await.until(
                    "node2 is known to wait", PROGRESS, () -> !status(node).contains("on its way"));
            assertThat(statusAbout(node1, node))
                    .contains("volume missing on node1", "mount " + node1.replicated())
                    .doesNotContain("safekit prim", "safekit start", "newest");
        }
        assertThat(node1.log()).anyMatch(line -> line.contains(question(node1)));
        isRefused(node1, "prim");
        isRefused(node1, "primforce");
        assertThat(mountsAtDirectory(node1)).isZero();

        node1.sh("mount " + node1.replicated()).orThrow();
        node1.becomes("PRIM Ready").order("boot", "off");
        node2.becomes("SECOND Ready");
        assertThat(node2.sh("cat replicated/kept").out()).isEqualTo("kept\n");
    }

    @Test
    @Order(3)
    void a_secondary_does_not_fill_the_mount_point_and_protects_a_late_volume() {
        pair.firstAlone();
        rebootWithoutVolume(node2);
        assertThat(statusAbout(node2, node1))
                .containsSubsequence("mount " + node2.replicated(), "safekit start -m notes")
                .containsOnlyOnce("safekit start");
        isRefused(node2, "start");
        isRefused(node2, "second", "fullsync");
        assertThat(node1.attempt("keep", "node1", "--dry-run", "-o", "json").out())
                .doesNotContain("\"replaced\":true");
        assertThat(node2.sh("ls replicated").out()).isEmpty();

        node2.sh("mount " + node2.replicated()).orThrow();
        assertThat(status(node2)).doesNotContain("is not on the expected volume");
        assertThat(node2.sh("touch replicated/x").err()).contains("Read-only file system");
        assertThat(mountsAtDirectory(node2)).as("the volume and its write protection").isEqualTo(2);
        node2.start().becomes("SECOND Ready");
    }

    @Test
    @Order(4)
    void a_volume_is_replaced_as_the_manual_says() {
        pair.firstAlone();
        node1.sh("echo kept > replicated/copied").orThrow();
        node2.order("rfs", "open");
        node2.sh("umount replicated && mkdir new && mount --bind new replicated").orThrow();
        isRefused(node2, "second");
        assertThat(node1.attempt("keep", "node2", "--yes").err()).contains(question(node2));
        node1.order("keep", "node1", "--yes");
        node2.becomes("SECOND Ready");
        assertThat(node2.sh("cat new/copied").out()).isEqualTo("kept\n");
        node2.stop().becomes("STOP NotReady").start().becomes("SECOND Ready");
    }

    @Test
    @Order(5)
    void the_data_of_a_new_volume_is_kept_with_the_same_command() {
        pair.firstAlone();
        node2.order("rfs", "open");
        node2.sh("umount replicated && mkdir restored && mount --bind restored replicated")
                .orThrow();
        node2.sh("echo restored > replicated/copied").orThrow();
        assertThat(node1.attempt("keep", "node2", "--dry-run", "-o", "json").out())
                .containsOnlyOnce("\"replaced\":true");

        node1.order("keep", "node2", "--yes").becomes("SECOND Ready");
        assertThat(node1.sh("cat replicated/copied").out()).isEqualTo("restored\n");
    }

    private static void rebootWithoutVolume(Node node) {
        node.host().powerOff();
        node.host().powerOn();
        node.sh(
                        "echo \"$PWD/volume $PWD/replicated none bind 0 0\" > /run/fstab"
                                + " && mount --bind /run/fstab /etc/fstab")
                .orThrow();
        node.boot();
    }

    private static String question(Node node) {
        return node.replicated() + " is not on the expected volume; is it mounted?";
    }

    private static void isRefused(Node node, String... command) {
        Outcome refused = node.attempt(command);
        assertThat(refused.succeeded()).isFalse();
        assertThat(refused.out() + refused.err()).contains(question(node));
    }

    /** The status on one node, once it reports the missing volume of the other or its own. */
    private static String statusAbout(Node affected, Node asked) {
        Await.until(
                "the status on " + asked.name() + " names the volume",
                PROGRESS,
                () -> status(asked).contains(question(affected)));
        return status(asked);
    }

    /** The text on one line, because status wraps long sentences. */
    private static String status(Node node) {
        return node.safekit("status").out().replaceAll("\\s+", " ");
    }

    private static long mountsAtDirectory(Node node) {
        String point = " " + node.replicated() + " ";
        return node.sh("cat /proc/mounts").out().lines().filter(it -> it.contains(point)).count();
    }
}
