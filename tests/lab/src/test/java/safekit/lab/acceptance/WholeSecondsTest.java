package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** The file system of node2 stores times without nanoseconds. */
class WholeSecondsTest extends OnTwoNodes {
    WholeSecondsTest() {
        super(NotesModule.quick());
    }

    @Test
    void rfsverify_compares_times_at_the_coarser_resolution_in_both_directions() {
        node2.sh(
                        "truncate -s 200M /tmp/old && mkfs.ext4 -q -I 128 /tmp/old"
                                + " && mount -o loop /tmp/old replicated && rmdir replicated/lost+found")
                .orThrow();
        pair.paired();
        writeAndVerify(node1, node2);
        node1.order("swap");
        node2.becomes("PRIM Ready");
        node1.becomes("SECOND Ready");
        writeAndVerify(node2, node1);
    }

    private static void writeAndVerify(Node primary, Node secondary) {
        primary.sh(
                        "mkdir -p replicated/d && date >>replicated/d/file && touch -d @100.5 replicated/old")
                .orThrow();
        var verification = secondary.attempt("rfsverify");
        assertThat(verification.succeeded()).as("%s", verification).isTrue();
    }
}
