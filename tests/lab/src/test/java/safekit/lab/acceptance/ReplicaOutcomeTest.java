package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.lab.acceptance.WithBackups.sh;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** As {@link StartOutcomeTest}, for the commands of a replica. */
class ReplicaOutcomeTest extends WithReplica {
    /** A command that waited for this timeout would exceed its own. */
    @Override
    NotesModule module() {
        return super.module().withTimeout(PROGRESS.multipliedBy(3));
    }

    /** As in the templates, the script reports its failure, and the module keeps trying. */
    @BeforeAll
    @Override
    void open() {
        super.open();
        sh(
                node1,
                """
                cd safekit/modules/notes
                sed -i 's/<service /&recovery="escalate" /' conf/userconfig.xml
                sed -i '1a [ ! -e /run/broken ] || { "$SAFE/safekit" stop -i start_prim; exit 1; }' bin/start_prim
                """);
        node1.safekit("-H", "node1,node2", "-E", "notes").orThrow();
    }

    private static void failsOn(Node target, Node caller, String action) {
        sh(target, "touch /run/broken");
        Outcome outcome = attempt(caller, action);
        String status = target.safekit("status", "-o", "json").out();
        sh(target, "rm /run/broken");
        assertThat(outcome.exit()).as(outcome.toString()).isOne();
        assertThat(outcome.err()).contains("start_prim");
        assertThat(status)
                .contains("START_SCRIPT_FAILED")
                .doesNotContain("\"serving\":[\"" + target.name());
    }

    @Test
    void a_promotion_and_a_failback_fail_with_the_start_and_can_be_repeated() {
        failsOn(replica, replica, "promote --planned");
        command(replica, "promote");
        failsOn(node1, node2, "failback --to node1");
        command(node2, "failback");
    }

    @Test
    void a_restore_fails_with_the_start() {
        node2.stop().becomes("STOP NotReady");
        sh(node2, "touch /run/broken");
        failsOn(node1, node1, "restore");
        sh(node2, "rm /run/broken");
        node1.order("module", "start");
    }

    @Test
    void a_failback_does_not_wait_for_a_node_that_is_off() {
        command(replica, "promote --planned");
        node2.host().powerOff();
        command(node1, "failback --to node1");
        assertThat(node1.state()).isEqualTo("ALONE Ready");
        node2.boot();
    }

    @Test
    void a_failback_of_encrypted_data_to_a_new_unencrypted_server_is_refused() {
        command(replica, "promote --planned");
        HealthcheckTest.encrypt(replica);
        sh(node1, "mv var/modules/notes/generation /run/generation");
        Outcome refused = attempt(node1, "failback --to node1");
        sh(node1, "mv /run/generation var/modules/notes/generation");
        sh(replica, "umount /sys/dev/block/$(mountpoint -d .)");
        assertThat(refused.exit()).as(refused.toString()).isOne();
        assertThat(refused.err()).contains("safekit module allow-unencrypted node1 -m notes");
        command(node1, "failback --to node1");
    }

    @Test
    void an_unencrypted_store_for_encrypted_data_needs_consent() {
        command(node1, "remove --delete");
        pair.nodes().forEach(HealthcheckTest::encrypt);
        Outcome refused = attempt(node1, "add node3 --size 1");
        assertThat(refused.exit()).isOne();
        assertThat(sh(replica, "ls var-replicas")).isEmpty();
        assertThat(refused.err()).contains("safekit module allow-unencrypted node3 -m notes");
        node1.order("module", "allow-unencrypted", "node3", "--yes");
        command(node1, "add node3 --size 1 --address " + address);
    }
}
