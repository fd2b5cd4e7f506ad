package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.lab.acceptance.WithBackups.sh;

import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import safekit.lab.host.Await;
import safekit.lab.product.Clusters;
import safekit.lab.product.Node;

/** A third node that is the replica and the arbiter has no power over the pair. */
@Tag("lab")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RestrictedReplicaTest extends WithReplica {
    private static String key(Node node) {
        return sh(node, "cat var/cluster/cluster.key").strip();
    }

    private boolean replicaHas(String text) {
        return replica.sh("grep -rqsD skip %s var".formatted(text)).succeeded();
    }

    private boolean replicaIsRoot() {
        return replica.safekit("-H", "node1", "cluster", "file", "read").succeeded();
    }

    @Test
    @Order(1)
    void its_access_follows_the_commands_while_the_module_runs() {
        sh(
                node1,
                "RESTIC_PASSWORD=a-rare-password safekit/safekit backup set $PWD/backups -m notes");
        pair.mark();
        assertThat(replicaIsRoot()).isFalse();
        assertThat(replicaHas(key(node1)) || replicaHas("a-rare-password")).isFalse();
        assertThat(replica.safekit("-H", "node1", "state", "-m", "notes").succeeded()).isTrue();

        node2.safekit("cluster", "trust", "node3").orThrow();
        assertThat(replicaIsRoot()).isTrue();
        Await.until("it has the password", PROGRESS, () -> replicaHas("a-rare-password"));
        String known = key(replica);

        node1.safekit("cluster", "restrict", "node3").orThrow();
        assertThat(replicaIsRoot()).isFalse();
        assertThat(key(node2)).isEqualTo(key(node1)).isNotEqualTo(known);
        assertThat(replicaHas(known) || replicaHas("a-rare-password")).isFalse();
        assertThat(node1.safekit("cluster", "restrict", "node2").exit()).isOne();
        assertThat(replica.safekit("cluster", "trust", "node3", "--force").exit()).isOne();

        node1.safekit("cluster", "genkey").orThrow();
        node1.safekit("-H", "*", "-G").orThrow();
        Clusters.agree(replica);
        pair.nodes().forEach(node -> node.neverLogged("Local state <state>"));
        sh(node1, "safekit/safekit backup off -m notes");
    }

    @Test
    @Order(2)
    void as_the_arbiter_it_decides_a_failover() {
        node1.order("arbiter", "add", "node3");
        node1.host().powerOff();
        node2.becomes("ALONE Ready").logged(WithArbiter.GRANTED);
        node1.boot();
        node1.start().becomes("SECOND Ready");
        node1.order("arbiter", "remove");
        node1.order("witness", "remove");
    }

    @Test
    @Order(3)
    void it_rebuilds_the_cluster_when_the_pair_is_lost() {
        pair.nodes().forEach(node -> node.host().powerOff());
        command(replica, "promote");
        sh(replica, "printf promoted >replicated/file");
        Await.until(
                "the pair counts as lost",
                PROGRESS,
                () -> replica.safekit("cluster", "trust", "node3", "--force").succeeded());

        for (Node node : pair.nodes()) {
            node.boot();
            node.safekit("cluster", "deconfig").orThrow();
            String code = node.safekit("cluster", "invite", "-o", "json").orThrow().out();
            replica.safekit(
                            "cluster",
                            "join",
                            node.host().address(pair.lab().lans().getFirst()),
                            Receivers.json(code).get("code").asString(),
                            node.name())
                    .orThrow();
        }
        command(replica, "failback --to node1");
        assertThat(content(node1)).isEqualTo("promoted");

        pair.converges();
        assertThat(node1.safekit("healthcheck", "-o", "json").out())
                .contains("NODE_NOT_RESTRICTED");
        node1.safekit("upgrade", "run", "--yes").orThrow();
        assertThat(replicaIsRoot()).isFalse();
        pair.nodes().forEach(node -> node.attempt("quarantine", "purge", "all", "yes"));
    }
}
