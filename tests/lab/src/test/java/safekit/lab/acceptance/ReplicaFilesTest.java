package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Lab;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;
import safekit.lab.product.Pair;
import safekit.lab.product.ReplicaSite;

/** Single files of a recovery point, for a module whose image has a whole server. */
@Tag("lab")
class ReplicaFilesTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final String CONFIGURE =
            """
            mkdir plain
            sed -i -e 's|</user>|<var name="SELF_CONTAINED" value="yes"/>&|' \\
                -e "s|</rfs>|<replicated dir=\\"$PWD/plain\\"/>&|" safekit/modules/notes/conf/userconfig.xml\
            """;

    private static final String WRITE =
            """
            echo plain >plain/file
            mkdir -p replicated/root/etc replicated/root/srv/site
            cd replicated/root
            echo server >etc/hosts
            head -c 1M /dev/urandom >srv/site/large
            ln -s /etc/hosts etc/absolute
            ln -s ../../../../../../../../etc/hosts etc/climbing
            ln -s /etc/passwd etc/outside
            ln -s loop etc/loop
            sync etc/hosts srv/site/large etc\
            """;

    private static Outcome restore(Node node, String options) {
        return node.sh("rm -rf old; safekit/safekit replica restore -m notes --to old " + options);
    }

    @Test
    void paths_and_links_are_those_of_the_server_and_nothing_is_left() {
        try (Pair pair =
                Pair.openWithThird(NotesModule.quick().withImage("100M"), Lab.open(4L << 30))) {
            Node node2 = pair.node2();
            Node replica = pair.third();
            for (Node node : pair.nodes()) {
                node.sh(CONFIGURE).orThrow();
                node.order("config");
            }
            pair.paired();
            pair.node1().order("replica", "add", replica.name(), "--size", "1");
            pair.node1().sh("set -e\n" + WRITE).orThrow();
            new ReplicaSite(pair, NotesModule.NAME).awaitNewPoint();
            pair.node1().sh("mkdir later && echo before >later/file").orThrow();
            pair.node1().order("module", "add-directory", node2.host().disk() + "/later", "--yes");
            pair.node1().sh("echo after >>later/file").orThrow();
            new ReplicaSite(pair, NotesModule.NAME).awaitNewPoint();

            restore(node2, "--only $PWD/later/file").orThrow();
            assertThat(node2.sh("cat old$PWD/later/file").out()).isEqualTo("before\nafter\n");
            restore(node2, "--only /etc/absolute --only etc/climbing --only $PWD/plain/file")
                    .orThrow();
            assertThat(node2.sh("cat old/etc/* old$PWD/plain/file").out())
                    .isEqualTo("server\nserver\nplain\n");
            restore(replica, "--only /srv --only $PWD/replicated/root/etc/absolute").orThrow();
            assertThat(
                            replica.sh(
                                            "cat old$PWD/replicated/root/etc/absolute; cksum <old/srv/site/large")
                                    .out())
                    .isEqualTo(
                            "server\n"
                                    + pair.node1()
                                            .sh("cksum <replicated/root/srv/site/large")
                                            .out());
            assertThat(restore(node2, "--only /etc/outside").exit()).isEqualTo(1);
            assertThat(restore(node2, "--only /etc/loop").exit()).isEqualTo(1);
            assertThat(restore(node2, "--only /etc --only /etc/hosts").exit()).isEqualTo(1);

            restore(replica, "--only $PWD/replicated").orThrow();
            killedWhileMounted(replica);
        }
    }

    @Test
    void an_attribute_that_btrfs_cannot_hold_is_skipped_and_reported() {
        try (Pair pair = Pair.openWithThird(NotesModule.quick(), Lab.open(4L << 30))) {
            for (Node node : pair.nodes()) {
                node.sh("truncate -s 400M xfs && mkfs.xfs -q xfs && mount -o loop xfs replicated")
                        .orThrow();
            }
            pair.paired();
            String write =
                    "echo data >replicated/%1$s && setfattr -n user.a -v \"$(printf %%%2$ds)\" replicated/%1$s";
            pair.node1().sh(write.formatted("before", 17_000)).orThrow();
            pair.node1().order("replica", "add", "node3", "--size", "1");
            var site = new ReplicaSite(pair, NotesModule.NAME);
            site.awaitNewPoint();
            pair.node1()
                    .sh(write.formatted("fits", 16_222) + " && " + write.formatted("after", 16_223))
                    .orThrow();

            String files = site.awaitNewPoint().directory() + "$PWD/replicated";
            assertThat(
                            pair.third()
                                    .sh(
                                            "cd %s && cat before fits after && getfattr * | grep file"
                                                    .formatted(files))
                                    .out())
                    .isEqualTo("data\ndata\ndata\n# file: fits\n");
            Await.until(
                    "status reports it",
                    PATIENCE,
                    () ->
                            pair.node1()
                                    .safekit("status", "-o", "json")
                                    .out()
                                    .contains("REPLICA_UNFIT"));
        }
    }

    /** Nobody reads the archive to its end, so the script blocks while the image is mounted. */
    private static void killedWhileMounted(Node node) {
        String loops = "losetup --list | grep -F \"$PWD/scratch/\"";
        node.sh(
                        """
                        set -e; disk=$PWD; mkdir scratch; mkfifo pipe; exec 4<>pipe
                        env -C scratch $disk/safekit/private/bin/image-files archive $disk/old $disk/replicated \\
                            /srv $disk/replicated/root /srv >pipe 2>&1 &
                        head -c 1 <&4; %s; kill -KILL $!\
                        """
                                .formatted(loops))
                .orThrow();
        Await.until("the loop device is free", PATIENCE, () -> !node.sh(loops).succeeded());
        assertThat(node.sh("ls -A scratch; findmnt -n -S image-files").out()).isEmpty();
    }
}
