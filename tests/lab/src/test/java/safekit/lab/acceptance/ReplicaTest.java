package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.lab.acceptance.WithArbiter.awaitStatus;
import static safekit.lab.acceptance.WithBackups.sh;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Cut;

/** The commands of a replica, from adding it to a disaster and back. */
@Tag("lab")
class ReplicaTest extends WithReplica {
    @Test
    void files_and_the_whole_application_go_back_in_time() {
        String time = write(node1, "good");
        write(node1, "bad");
        assertThat(restored("--at " + time + " --only $PWD/replicated/file")).isEqualTo("good");
        assertThat(attempt(node1, "restore --at 3d").succeeded()).isFalse();
        command(node1, "restore --at " + time);
        assertThat(content(node1)).isEqualTo("good");
        assertThat(sh(node1, "cat safekit-restore-*/replaced$PWD/replicated/file"))
                .isEqualTo("bad");
    }

    @Test
    void a_planned_move_there_and_back_loses_nothing() {
        try (var here = pair.client(Duration.ofMillis(20));
                var there = clientOfReplica()) {
            here.awaitProgress(PROGRESS);
            command(node2, "promote --planned");
            there.awaitProgress(PROGRESS);
            assertThat(node1.attempt("prim").succeeded()).isFalse();
            assertThat(attempt(node1, "remove --force").succeeded()).isFalse();
            awaitStatus(node1, "REPLICA_PROMOTED");
            command(node1, "failback");
            here.awaitProgress(PROGRESS);
            assertThat(pair.verify(here).lost()).isEmpty();
            assertThat(pair.verify(there).lost()).isEmpty();
        }
        pair.converges();
        pair.nodes()
                .forEach(node ->
                        assertThat(node.sh("ls var/modules/notes/quarantine").out()).isEmpty());
    }

    @Test
    void the_old_site_steps_down_and_keeps_what_it_had_not_sent() {
        pair.lab().cut(Cut.between("node1", "node3"));
        pair.lab().cut(Cut.between("node2", "node3"));
        sh(node1, "printf unsent >replicated/file");
        assertThat(attempt(replica, "promote --planned").succeeded()).isFalse();
        command(replica, "promote");
        assertThat(content(replica)).isEqualTo("first");
        try (var there = clientOfReplica()) {
            there.awaitProgress(PROGRESS);
            replica.host().powerOff();
            replica.boot();
            command(replica, "promote");
            there.awaitProgress(PROGRESS);
            pair.lab().heal();
            pair.nodes().forEach(node -> node.becomes("STOP NotReady"));
            assertThat(attempt(replica, "failback").exit()).isOne();
            command(node2, "failback --to node1");
            assertThat(pair.verify(there).lost()).isEmpty();
        }
        assertThat(content(node1)).isEqualTo("first");
        assertThat(sh(node1, "grep -rl unsent var/modules/notes/quarantine")).isNotEmpty();
        pair.converges();
        pair.nodes().forEach(node -> node.attempt("quarantine", "purge", "all", "yes"));
    }

    @Test
    void a_failback_overwrites_what_does_not_fit_only_with_discard() {
        String quarantine = "var/modules/notes/quarantine";
        pair.lab().cut(Cut.between("node1", "node3"));
        pair.lab().cut(Cut.between("node2", "node3"));
        sh(node1, "head -c 2M /dev/urandom >replicated/unsent");
        command(replica, "promote");
        pair.lab().heal();
        pair.nodes().forEach(node -> node.becomes("STOP NotReady"));
        sh(
                node1,
                "mkdir -p %1$s && mount -t tmpfs -o size=1m,mode=700 tmpfs %1$s"
                        .formatted(quarantine));

        assertThat(attempt(node1, "failback --to node1").exit()).isOne();
        assertThat(sh(node1, "stat -c %s replicated/unsent")).isEqualTo("2097152\n");
        command(node1, "failback --to node1 --discard");
        pair.converges();
        assertThat(sh(node1, "umount %s; ls replicated".formatted(quarantine)))
                .doesNotContain("unsent");
        pair.nodes().forEach(node -> node.attempt("quarantine", "purge", "all", "yes"));
    }

    @Test
    void a_node_that_has_missed_the_promotion_and_the_failback_gives_its_data_up() {
        pair.lab().cut(Cut.around("node1"));
        node1.becomes("ALONE Ready");
        node2.host().powerOff();
        sh(node1, "printf outdated >replicated/file");
        command(replica, "promote");
        sh(replica, "printf promoted >replicated/file");
        node2.boot();
        command(node2, "failback");
        reconnectOutdatedNode1();
    }

    @Test
    void a_node_that_has_missed_a_planned_move_there_and_back_gives_its_data_up() {
        pair.lab().cut(Cut.around("node1"));
        pair.nodes().forEach(node -> node.becomes("ALONE Ready"));
        sh(node1, "printf outdated >replicated/file");
        write(node2, "second");
        command(replica, "promote --planned");
        sh(replica, "printf promoted >replicated/file");
        command(node2, "failback");
        reconnectOutdatedNode1();
    }

    @Test
    void a_node_that_has_missed_one_failback_can_receive_the_next() {
        node2.host().powerOff();
        node1.becomes("ALONE Ready");
        command(replica, "promote --planned");
        command(node1, "failback");
        write(node1, "second");
        command(replica, "promote --planned");
        sh(replica, "printf promoted >replicated/file");
        node2.boot();
        command(node1, "failback --to node2");
        pair.converges();
        assertThat(node2.state()).isEqualTo("PRIM Ready");
        assertThat(content(node2)).isEqualTo("promoted");
    }

    /** The worst order: heartbeats make node2 give up before node1 learns of the failback. */
    private void reconnectOutdatedNode1() {
        sh(
                node1,
                "nft 'table inet late { chain in { type filter hook input priority 0; iif != lo meta l4proto tcp drop; }; }'");
        pair.lab().heal();
        node2.becomes("STOP NotReady");
        sh(node1, "nft delete table inet late");
        pair.converges();
        assertThat(content(node1)).isEqualTo("promoted");
        assertThat(sh(node1, "grep -rl outdated var/modules/notes/quarantine")).isNotEmpty();
        pair.nodes().forEach(node -> node.attempt("quarantine", "purge", "all", "yes"));
    }

    @Test
    void the_pair_is_administered_as_usual_while_the_replica_is_off() {
        node1.safekit("-H", "*", "-E", "notes").orThrow();
        assertThat(replica.safekit("module", "list").out()).doesNotContain("notes");
        replica.host().powerOff();
        sh(node1, "printf missed >replicated/missed");
        node1.safekit("-H", "*", "-E", "notes").orThrow();
        node1.swap().becomes("SECOND Ready");
        Await.until(
                "the new primary reports the lag, which it tolerates for a minute",
                PROGRESS,
                () -> node1.safekit("status").out().contains("REPLICA_LAGGING"));
        replica.boot();
        write(node2, "second");
        assertThat(restored("")).isEqualTo("second");
        assertThat(sh(node2, "cat old$PWD/replicated/missed")).isEqualTo("missed");
    }

    @Test
    void only_a_request_deletes_recovery_points() {
        String time = write(node1, "kept");
        command(node1, "remove");
        sh(node1, "printf later >replicated/file");
        for (String wrong :
                List.of("node2", "node9", "node3 --address 192.0.2.1", "node3 --size 9999")) {
            assertThat(attempt(node1, "add " + wrong).succeeded()).as(wrong).isFalse();
        }
        command(node2, "add node3");
        assertThat(restored("--at " + time)).isEqualTo("kept");
        command(node1, "prune --before " + write(node1, "new"));
        assertThat(command(node1, "list")).doesNotContain(time);
        command(node1, "remove --delete");
        assertThat(sh(replica, "ls var-replicas")).isEmpty();
        command(node1, "add node3 --size 1");
    }
}
