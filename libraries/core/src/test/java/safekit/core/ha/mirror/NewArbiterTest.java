package safekit.core.ha.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.ha.protection.Hold;
import safekit.core.ha.protection.LockAnswer;
import safekit.core.ha.protection.Protection;

/** {@code arbiter add} says that the mirror is protected as soon as the lock is shown as free. */
class NewArbiterTest {
    private final TestPair pair = TestPair.paired(settings -> settings);

    private static void addArbiter(TestNode node) {
        Settings.Heartbeats old = node.state().settings().heartbeats();
        var next =
                new Settings.Heartbeats(
                        old.pulseNanos(),
                        old.timeoutNanos(),
                        old.lanTimeoutNanos(),
                        old.lanIdents(),
                        Protection.arbiter("node3", old.timeoutNanos()));
        node.see(new Event.HeartbeatsChanged(node.now(), next));
        node.see(
                new Event.ArbiterAnswered(
                        node.now(), new LockAnswer(1, 0, Hold.FREE, Hold.FREE, 0, 0)));
    }

    private static String lock(TestNode node) {
        return node.effects(Effect.SetResource.class).stream()
                .filter(each -> each.name().equals(Protection.ARBITER_LOCK))
                .toList()
                .getLast()
                .value();
    }

    private static boolean isConfirmed(TestNode node) {
        return node.state().generation().protection().confirmed();
    }

    @Test
    void the_lock_is_not_shown_as_free_until_both_nodes_could_take_it() {
        List<TestNode> nodes = List.of(pair.node1, pair.node2);
        pair.node2.hold(effect ->
                effect instanceof Effect.SendHeartbeat sent
                        && sent.heartbeat().messageType() == HeartbeatMessageType.PROTECTION_ASK);
        nodes.forEach(NewArbiterTest::addArbiter);
        pair.pass(2);
        assertThat(nodes).map(NewArbiterTest::isConfirmed).containsExactly(true, false);
        assertThat(nodes).map(NewArbiterTest::lock).containsOnly("unconfirmed");

        pair.node2.release();
        pair.pass(1);
        assertThat(nodes).map(NewArbiterTest::lock).containsOnly("free");
    }
}
