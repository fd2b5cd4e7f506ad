package safekit.core.ha.generation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.ha.generation.GenerationComparison.Copy;
import safekit.core.ha.generation.GenerationComparison.Relation;
import safekit.core.ha.generation.GenerationComparison.Source;

/** Two nodes whose data was paired once, and then parted in different ways. */
class GenerationComparisonTest {
    private static final long SET = 17;
    private static final Boot BOOT = new Boot(3, 0);

    /** The primary and its secondary. Each has heard how many steps the other one has made. */
    private final GenerationRecord prim =
            GenerationRecord.empty(SET)
                    .first(1)
                    .withChangeLog(1)
                    .sending(2)
                    .offering(100, BOOT)
                    .pairedAsPrimary("node2", BOOT)
                    .beginningAt(20)
                    .withPeerSteps(30);

    private final GenerationRecord second =
            GenerationRecord.empty(SET)
                    .receiving()
                    .receivedAll(prim, "node1", BOOT)
                    .pairedAsSecondary()
                    .beginningAt(30)
                    .withPeerSteps(20);

    private static GenerationComparison meet(
            GenerationRecord one, boolean serves, GenerationRecord two, boolean twoServes) {
        return GenerationComparison.of(
                new ReplicaFacts(one, serves, true, true, 0, "node1"),
                new ReplicaFacts(two, twoServes, true, true, 1, "node2"));
    }

    @Test
    void who_stopped_in_order_gets_what_changed() {
        assertThat(meet(prim.withNewId(5), true, second.stale(), false))
                .isEqualTo(
                        new GenerationComparison(
                                Relation.PEER_BEHIND, Source.SELF, Copy.SENDER_CHANGES));
    }

    @Test
    void who_went_back_in_time_gets_everything() {
        GenerationRecord snapshot = second.beginningAt(29);
        var everything = new GenerationComparison(Relation.WENT_BACK, Source.SELF, Copy.EVERYTHING);
        assertThat(meet(prim.withNewId(5), true, snapshot, false)).isEqualTo(everything);
        assertThat(meet(prim, false, snapshot, false)).isEqualTo(everything);
    }

    @Test
    void a_primary_that_went_back_gives_way_unless_it_serves_already() {
        GenerationRecord snapshot = prim.beginningAt(19);
        assertThat(meet(snapshot, false, second, false).source()).isEqualTo(Source.PEER);
        assertThat(meet(snapshot, true, second, true).source()).isEqualTo(Source.PEER);
        assertThat(meet(snapshot.withNewId(5), true, second, false).source())
                .isEqualTo(Source.NOBODY);
    }

    /** It may have acknowledged writes that nobody else has, and lacks what it had before. */
    @Test
    void who_went_back_and_served_alone_since_neither_wins_nor_loses_by_itself() {
        GenerationRecord served = prim.beginningAt(19).withNewId(5);
        assertThat(meet(served, false, second, false).source()).isEqualTo(Source.NOBODY);
        assertThat(meet(second, false, served, false).source()).isEqualTo(Source.NOBODY);
        assertThat(meet(served, false, second.takenOver(6), true).source()).isEqualTo(Source.PEER);
        assertThat(meet(served.stale(), false, second, false).source()).isEqualTo(Source.PEER);
        assertThat(meet(served.receiving(), false, second, false).source()).isEqualTo(Source.PEER);
    }

    /**
     * The old snapshot of the primary has heard more steps of the second than that one had then. It
     * was alone, and nobody can know whether it was so again.
     */
    @Test
    void when_both_went_back_one_after_the_other_the_later_one_is_noticed() {
        GenerationRecord snapshot = prim.withNewId(5);
        GenerationRecord pairedAgain =
                second.beginningAt(10).stepped(snapshot.peerSteps()).withPeerSteps(25);
        assertThat(meet(snapshot, false, pairedAgain.stale(), false))
                .isEqualTo(
                        new GenerationComparison(
                                Relation.WENT_BACK, Source.NOBODY, Copy.EVERYTHING));
    }

    @Test
    void a_mixture_replaces_nobody() {
        GenerationRecord snapshot = prim.withNewId(5).beginningAt(19);
        assertThat(meet(snapshot, true, second.receiving(), false).source()).isEqualTo(Source.SELF);
    }

    @Test
    void after_a_split_brain_the_former_primary_stays() {
        assertThat(meet(prim.withNewId(5), true, second.takenOver(6), true).source())
                .isEqualTo(Source.SELF);
    }

    @Test
    void who_took_over_stays_when_the_other_one_was_started_by_order() {
        assertThat(meet(prim.withNewIdByPrim(5), true, second.takenOver(6), true).source())
                .isEqualTo(Source.PEER);
    }

    @Test
    void what_the_peer_has_more_is_known_whatever_the_directories_say() {
        assertThat(GenerationComparison.lacks(second, prim.withNewId(5))).isTrue();
        assertThat(GenerationComparison.lacks(prim.withNewId(5), second)).isFalse();
        assertThat(GenerationComparison.lacks(second, prim)).isFalse();
        assertThat(GenerationComparison.lacks(second.takenOver(6), prim.withNewId(5))).isFalse();
    }

    @Test
    void what_was_given_up_is_kept_when_it_is_overwritten() {
        GenerationRecord foreign = GenerationRecord.empty(SET).first(9).withChangeLog(1);
        assertThat(GenerationComparison.discards(prim, foreign.givenUp())).isTrue();
        assertThat(foreign.givenUp().held()).isEqualTo(9);
        assertThat(GenerationComparison.discards(prim, GenerationRecord.empty(SET))).isFalse();
        assertThat(GenerationComparison.copy(prim, foreign.givenUp())).isEqualTo(Copy.EVERYTHING);
    }

    @Test
    void what_was_served_without_directories_says_nothing_of_those_that_come() {
        GenerationRecord plain = GenerationRecord.empty(0).first(9).withChangeLog(1);
        assertThat(plain.configured(SET).id()).isZero();
        assertThat(prim.configured(0).configured(SET).id()).isEqualTo(100);
    }

    private static GenerationComparison meetAs(
            String name, GenerationRecord one, String otherName, GenerationRecord two) {
        return GenerationComparison.of(
                new ReplicaFacts(one, false, true, true, 0, name),
                new ReplicaFacts(two, false, true, true, 1, otherName));
    }

    @Test
    void renaming_either_node_or_both_changes_no_result() {
        GenerationRecord offering = prim.withNewId(5).sending(3).offering(200, BOOT);
        GenerationRecord halfPaired = second.receiving().receivedAll(offering, "node1", BOOT);
        List<List<GenerationRecord>> histories =
                List.of(
                        List.of(prim, second),
                        List.of(prim.withNewId(5), second.stale()),
                        List.of(prim, second.takenOver(6)),
                        List.of(prim.withNewId(5), second.takenOver(6).stale()),
                        List.of(prim.withNewId(5), second.receiving()),
                        List.of(offering.withNewId(7), halfPaired),
                        List.of(offering.withNewId(7), halfPaired.forced(8)),
                        List.of(prim.forced(9), second),
                        List.of(prim.withNewId(5), second.beginningAt(29)));
        for (List<GenerationRecord> pair : histories) {
            GenerationRecord one = pair.getFirst();
            GenerationRecord two = pair.getLast();
            GenerationComparison expected = meetAs("node1", one, "node2", two);
            assertThat(expected.relation()).isNotEqualTo(Relation.UNRELATED);
            assertThat(meetAs("alpha", one, "node2", two)).isEqualTo(expected);
            assertThat(meetAs("node1", one, "beta", two)).isEqualTo(expected);
            assertThat(meetAs("alpha", one, "beta", two)).isEqualTo(expected);
            assertThat(meetAs("node2", one, "node1", two)).isEqualTo(expected);
        }
    }

    /** The step counters of node2 and node3 have nothing to do with each other. */
    @Test
    void a_replaced_node_is_unrelated_to_its_former_peer_and_to_its_successor() {
        GenerationRecord offering = prim.withNewId(5).sending(3).offering(200, BOOT);
        GenerationRecord withThird = offering.pairedAsPrimary("node3", BOOT);
        GenerationRecord third =
                GenerationRecord.empty(SET)
                        .receiving()
                        .receivedAll(withThird, "node1", BOOT)
                        .pairedAsSecondary()
                        .beginningAt(1);
        assertThat(meetAs("node1", withThird, "node2", second).relation())
                .isEqualTo(Relation.UNRELATED);
        assertThat(meetAs("node3", third, "node2", second).relation())
                .isEqualTo(Relation.UNRELATED);
    }
}
