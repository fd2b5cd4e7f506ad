package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.lab.acceptance.WithBackups.sh;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import safekit.lab.host.Await;
import safekit.lab.host.Cut;
import safekit.lab.product.BucketServer;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/**
 * What goes wrong around a promotion: failed starts, wrong volumes, a returning site, the store.
 */
@Tag("lab")
class ReplicaSafetyTest extends WithReplica {
    /** The weaker mode, in which a commit does not wait for the secondary's disk. */
    @Override
    NotesModule module() {
        return super.module().withReplication("async", "second");
    }

    private static String status(Node node) {
        return node.safekit("status", "-o", "json").out();
    }

    private static void awaitProblem(Node node, String code) {
        Await.until(
                node.name() + " reports " + code,
                PROGRESS,
                () -> status(node).contains('"' + code + '"'));
    }

    private void cutOffTheReplica() {
        pair.nodes().forEach(node -> pair.lab().cut(Cut.between(node.name(), "node3")));
    }

    private void failBack() {
        command(node2, "failback --to node1");
        pair.converges();
        pair.nodes().forEach(node -> node.attempt("quarantine", "purge", "all", "yes"));
    }

    private void rebootThePair(Runnable meanwhile) {
        pair.nodes().forEach(node -> node.order("boot", "on"));
        pair.nodes().forEach(node -> node.host().powerOff());
        meanwhile.run();
        pair.nodes().forEach(Node::mark);
        pair.nodes().forEach(Node::boot);
    }

    @Test
    void a_start_that_fails_is_reported_and_has_a_way_back() {
        command(replica, "promote --planned");
        sh(replica, "printf promoted >replicated/file");
        replica.with("notes-replica").stop().becomes("STOP NotReady");
        sh(replica, "sed -i '2i exit 1' safekit/private/modules/notes-replica/bin/start_prim");

        assertThat(attempt(replica, "promote").exit()).isOne();
        awaitProblem(node1, "START_SCRIPT_FAILED");
        failBack();
        assertThat(content(node1)).isEqualTo("promoted");
    }

    @Test
    void a_volume_that_is_mounted_during_a_failback_is_not_started() {
        command(replica, "promote --planned");
        String promoted = write(replica, "promoted");
        pair.lab().cut(new Cut(null, "node1", null, Cut.Traffic.FLOW));
        var failback = CompletableFuture.supplyAsync(() -> attempt(node2, "failback --to node1"));
        Await.until(
                "node1 is ready to receive",
                PROGRESS,
                () -> !node1.host().processes("ReceiverMain").isEmpty());
        sh(node1, "mkdir volume; printf stale >volume/file; mount --bind volume replicated");
        pair.lab().heal();

        assertThat(failback.join().exit()).isOne();
        assertThat(node1.state()).isEqualTo("STOP NotReady");
        assertThat(content(replica)).isEqualTo("promoted");
        sh(node1, "umount replicated; rm -r volume");
        failBack();
        assertThat(content(node1)).isEqualTo("promoted");
        awaitProblem(node1, "REPLICA_COPY_KEPT");
        command(node1, "prune --before " + write(node1, "later"));
        assertThat(command(node1, "list")).doesNotContain(promoted).contains("Kept");
    }

    @Test
    void a_pair_that_returns_before_the_link_waits() {
        rebootThePair(() -> {
            command(replica, "promote");
            cutOffTheReplica();
        });
        pair.nodes().forEach(node -> awaitProblem(node, "WAITING_FOR_REPLICA"));
        pair.lab().heal();
        awaitProblem(node1, "REPLICA_PROMOTED");
        pair.nodes().forEach(node -> assertThat(node.host().processes("notes.Main")).isEmpty());
        failBack();
    }

    @Test
    void a_pair_without_an_answer_starts_after_its_wait() {
        command(node1, "add node3 --boot-wait 5");
        rebootThePair(this::cutOffTheReplica);
        pair.converges();
        pair.lab().heal();
        command(node1, "add node3 --boot-wait 120");
    }

    @Test
    @EnabledIf(
            value = "safekit.lab.product.BucketServer#isInstalled",
            disabledReason = "MinIO is not installed: packaging/prepare bucket")
    void a_pair_learns_of_a_promotion_through_its_bucket() {
        new BucketServer(pair.lab()).addAsArbiter(node1).orThrow();
        write(node1, "second");
        Await.until(
                "the replica may write to the bucket",
                PROGRESS,
                () -> replica.sh("grep X-Amz-Signature var/webconf/shared.json").succeeded());
        cutOffTheReplica();
        command(replica, "promote");
        pair.nodes().forEach(node -> node.becomes("STOP NotReady"));
        pair.lab().heal();
        failBack();
        node1.order("arbiter", "remove");
        node1.order("witness", "remove");
    }

    @Test
    void a_promoted_replica_has_history_backups_and_a_store_that_grows() {
        String setBackups =
                "RESTIC_PASSWORD=a-rare-password safekit/safekit backup set $PWD/backups -m notes";
        sh(node1, setBackups);
        command(replica, "promote --planned");
        String time = write(replica, "promoted");
        awaitProblem(replica, "BACKUP_WITHOUT_CREDENTIALS");
        sh(replica, setBackups);
        sh(replica, "safekit/safekit backup now -m notes");
        write(replica, "damaged");
        assertThat(restored("--at " + time)).isEqualTo("promoted");
        sh(replica, "safekit/safekit backup restore -m notes --to old");
        assertThat(sh(replica, "cat old$PWD/replicated/file; ls old/safekit-configuration"))
                .isEqualTo("promotedcluster.xml\nnotes.safe\nowners\n");

        sh(replica, "fallocate -l 760M var-replicas/notes/filler");
        awaitProblem(node1, "REPLICA_STORE_FULL");
        command(replica, "add node3 --size 2");
        Await.until(
                "the store has room",
                PROGRESS,
                () -> !status(node1).contains("REPLICA_STORE_FULL"));
        sh(replica, "rm var-replicas/notes/filler");
        failBack();
        Await.until(
                "the replica has deleted the password",
                PROGRESS,
                () -> !replica.sh("grep -r a-rare-password var/webconf").succeeded());
        sh(node1, "safekit/safekit backup off -m notes");
        command(node1, "remove --delete");
        command(node1, "add node3 --size 1");
    }

    @Test
    void a_bad_block_in_the_store_is_found_and_sent_again() {
        sh(
                node1,
                "{ head -c 1M /dev/urandom; echo a-rare-mark; head -c 1M /dev/urandom; } >replicated/large");
        write(node1, "second");
        sh(
                replica,
                """
                store=var-replicas/notes.btrfs
                for offset in $(grep -abo a-rare-mark $store | cut -d : -f 1); do
                    printf damage | dd of=$store bs=1 seek=$offset conv=notrunc,fsync
                done\
                """);

        command(node1, "scrub");
        awaitProblem(node1, "REPLICA_DAMAGED");
        String time = write(node1, "third");
        assertThat(restored("")).isEqualTo("third");
        assertThat(sh(node2, "cksum <old$PWD/replicated/large"))
                .isEqualTo(sh(node1, "cksum <replicated/large"));
        command(node1, "prune --before " + time);
        Await.until(
                "the damaged points are gone",
                PROGRESS,
                () -> !status(node1).contains("REPLICA_DAMAGED"));
    }
}
