package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.lab.host.Await;
import safekit.lab.host.Cut;
import safekit.lab.host.LabHost;
import safekit.lab.product.BucketServer;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/**
 * Two losses on two nodes and a bucket that is 100 ms away, and partitions while that bucket
 * misbehaves. The simulator plays the other losses with a bucket.
 */
@EnabledIf(
        value = "safekit.lab.product.BucketServer#isInstalled",
        disabledReason = "MinIO is not installed: packaging/prepare bucket")
class BucketPostgresTest extends WithPostgresAndArbiter {
    private BucketServer store;

    @Override
    NotesModule module() {
        return UNPROTECTED;
    }

    @BeforeAll
    void the_bucket_is_added_under_load() {
        store = new BucketServer(pair.lab());
        store.addAsArbiter(node1).orThrow();
        setArbiterTimeout(TIMEOUT);
    }

    @Override
    LabHost arbiterHost() {
        return store.host();
    }

    @Override
    void wipeArbiter() {
        store.deleteLocks();
    }

    @Override
    Node protectedPair() {
        if (store.host().isOn()) {
            store.host().resume();
        } else {
            store.restart();
        }
        store.setFaults("100ms");
        return super.protectedPair();
    }

    @Test
    @EnabledIfSystemProperty(
            named = "arbiter.rounds",
            matches = ".+",
            disabledReason = "only in the soak test")
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void no_transaction_is_lost_in_random_partitions_and_pauses() {
        playRandomFaults();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "delay",
                "repeat repeat-late",
                "drop-request drop-response",
                "409 500 503",
                "stale"
            })
    void only_one_node_gets_the_lock_from_a_store_that_misbehaves(String faults) {
        protectedPair();
        store.setFaults("none none " + faults);
        lasts(TIMEOUT.multipliedBy(2));
        pair.lab().cut(Cut.between(node1.name(), node2.name()));
        Await.until(
                "one node runs alone and the other waits",
                PROGRESS.multipliedBy(3),
                () ->
                        List.of(node1.state(), node2.state())
                                .containsAll(List.of("ALONE Ready", "WAIT NotReady")));
        serves();
        lasts(TIMEOUT.multipliedBy(3));
        assertThat(pair.nodes()).filteredOn(node -> !node.messages(GRANTED).isEmpty()).hasSize(1);
    }
}
