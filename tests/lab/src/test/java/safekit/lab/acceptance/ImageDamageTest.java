package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import safekit.lab.host.Await;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/**
 * A disk changes blocks of an image behind SafeKit's back. {@code -Ddamage.seed} and {@code
 * -Ddamage.rounds} choose other and more blocks.
 */
@TestMethodOrder(OrderAnnotation.class)
class ImageDamageTest extends OnTwoNodes {
    private static final String IMAGE = "replicated/safekit-image.ext4";
    private static final String INODE_BLOCK =
            "debugfs -R 'imap files/%s' $image | sed -n 's/.*at block \\([0-9]*\\).*/\\1/p'";

    private final Random random = new Random(Long.getLong("damage.seed", 1));

    ImageDamageTest() {
        super(NotesModule.quick().withImage("64M"));
    }

    @BeforeAll
    void fill() {
        pair.paired();
        sh(
                node1,
                "mkdir replicated/files; for i in $(seq 100); do echo $i >replicated/files/$i; done; rmdir replicated/lost+found; sync -f replicated");
        switchOver(); // Moves the metadata from the journal to its place.
    }

    private static String sh(Node node, String line) {
        return node.sh("set -e; " + line).orThrow().out();
    }

    /** Runs a line with {@code $image}, which is the file below all mounts. */
    private static String onDisk(Node node, String line) {
        return sh(
                node,
                "unshare -m sh -ec 'while umount -l replicated 2>/dev/null; do :; done; image=%s; eval \"$0\"' '%s'"
                        .formatted(IMAGE, line.replace("'", "'\\''")));
    }

    private static void damage(Node node, String block, String source) {
        onDisk(
                node,
                "block=$(%s); dd if=%s of=$image bs=4k seek=$block count=1 conv=notrunc,fsync"
                        .formatted(block, source));
    }

    /** A command that prints the number of a block with metadata. */
    private String anyMetadata() {
        String first = "dumpe2fs $image | sed -n 's/.*%s at \\([0-9]*\\).*/\\1/p' | head -n 1";
        var blocks = new ArrayList<>(List.of("echo 0", "echo 1"));
        blocks.add(first.formatted("Block bitmap"));
        blocks.add(first.formatted("Inode bitmap"));
        blocks.add(first.formatted("Inode table"));
        blocks.add("debugfs -R 'bmap <8> 0' $image");
        blocks.add("debugfs -R 'bmap files 0' $image");
        blocks.add(INODE_BLOCK.formatted(1 + random.nextInt(100)));
        return blocks.get(random.nextInt(blocks.size()));
    }

    private void switchOver() {
        Node former = pair.primary();
        former.mark().swap().becomes("SECOND Ready");
        pair.peer(former).becomes("PRIM Ready");
    }

    private void assertAllFilesKept() {
        sh(
                pair.primary(),
                "for i in $(seq 100); do read text <replicated/files/$i; test $text = $i; done");
    }

    private void assertRepairedFrom(Node good) {
        Node damaged = pair.peer(good);
        damaged.logged("<any>is damaged<any>").becomes("SECOND Ready");
        good.becomes("PRIM Ready");
        assertAllFilesKept();
        switchOver();
        assertAllFilesKept();
    }

    private static void awaitDamage(Node reporter, int copies) {
        Await.until(
                "status reports %d damaged copies".formatted(copies),
                PROGRESS,
                () ->
                        reporter.attempt("status", "-o", "json")
                                        .out()
                                        .split("\"code\": ?\"IMAGE_DAMAGED\"", -1)
                                        .length
                                == copies + 1);
    }

    @Test
    @Order(1)
    void a_switchover_to_a_damaged_copy_returns_and_repairs_it() {
        Node good = pair.primary();
        pair.mark();
        damage(pair.peer(good), INODE_BLOCK.formatted(50), "/dev/zero");
        good.attempt("swap");
        assertRepairedFrom(good);
        awaitDamage(good, 0);
    }

    @Test
    @Order(2)
    void a_damaged_copy_that_takes_over_waits_for_the_good_one() {
        Node good = pair.primary();
        Node damaged = pair.peer(good);
        pair.mark();
        damage(damaged, INODE_BLOCK.formatted(50), "/dev/zero");
        sh(good, "echo last >replicated/last; sync replicated/last replicated");
        good.host().powerOff();
        awaitDamage(damaged, 1);
        good.boot();
        good.start();
        assertRepairedFrom(good);
        assertThat(sh(pair.primary(), "cat replicated/last")).isEqualTo("last\n");
    }

    @Test
    @Order(3)
    void no_file_is_lost_with_random_damage_on_either_node() {
        for (int round = 0; round < Integer.getInteger("damage.rounds", 2); round++) {
            Node good = pair.primary();
            pair.mark();
            String block = anyMetadata();
            String source = random.nextBoolean() ? "/dev/zero" : "/dev/urandom";
            damage(pair.peer(good), block, source);
            // The primary's last writes may happen to replace the block, so either node may serve.
            good.order("stopstart").logged("Action start called automatically");
            pair.converges();
            assertAllFilesKept();
            switchOver();
            assertAllFilesKept();
        }
    }

    @Test
    @Order(4)
    void a_damaged_copy_that_has_run_alone_waits_until_the_older_one_is_chosen() {
        pair.paired();
        node2.stop().becomes("STOP NotReady");
        node1.becomes("ALONE Ready").stop().becomes("STOP NotReady");
        damage(node1, INODE_BLOCK.formatted(50), "/dev/zero");
        node1.start();
        awaitDamage(node1, 1);
        node2.start().becomes("WAIT NotReady");
        node2.order("keep", "node2", "--yes").becomes("PRIM Ready");
        assertAllFilesKept();
        awaitDamage(node1, 0);
    }

    @Test
    @Order(5)
    void two_damaged_copies_stay_as_they_are_until_an_administrator_repairs_one() {
        pair.converges();
        damage(node1, INODE_BLOCK.formatted(30), "/dev/zero");
        damage(node2, INODE_BLOCK.formatted(70), "/dev/zero");
        pair.primary().order("stopstart");
        awaitDamage(node1, 2);
        assertThat(onDisk(node1, "debugfs -R 'cat files/70' $image")).isEqualTo("70\n");
        assertThat(onDisk(node2, "debugfs -R 'cat files/30' $image")).isEqualTo("30\n");

        node1.order("module", "stop").order("rfs", "open");
        sh(node1, "e2fsck -fy " + IMAGE + " || test $? = 1");
        node1.order("keep", "node1", "--yes");
        node2.becomes("SECOND Ready");
        assertThat(sh(node1, "cat replicated/files/70")).isEqualTo("70\n");
        awaitDamage(node1, 0);
    }
}
