package safekit.core.ha.generation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import safekit.core.ha.generation.OverwritePlan.Keep;

/** What a node saves before the data of the other one replaces its own. */
class OverwritePlanTest {
    private static final Boot BOOT = new Boot(3, 0);

    private final GenerationRecord prim =
            GenerationRecord.empty(17)
                    .first(1)
                    .withChangeLog(1)
                    .sending(2)
                    .offering(100, BOOT)
                    .pairedAsPrimary("node2", BOOT);

    private final GenerationRecord second =
            GenerationRecord.empty(17)
                    .receiving()
                    .receivedAll(prim, "node1", BOOT)
                    .pairedAsSecondary();

    @Test
    void a_node_that_only_missed_changes_quarantines_nothing() {
        assertThat(OverwritePlan.of(prim.withNewId(5), second.stale()).keep())
                .isEqualTo(Keep.NOTHING);
    }

    @Test
    void after_a_split_brain_the_logs_say_what_is_saved() {
        OverwritePlan split = OverwritePlan.of(prim.withNewId(5), second.takenOver(6));
        assertThat(split.keep()).isEqualTo(Keep.CHANGES);
        assertThat(split.own()).isEqualTo(6);
        assertThat(split.other()).isEqualTo(5);
    }

    @Test
    void without_a_valid_log_all_that_is_overwritten_is_saved() {
        GenerationRecord own = second.takenOver(6).logInvalid();
        assertThat(OverwritePlan.of(prim.withNewId(5), own).keep()).isEqualTo(Keep.EVERYTHING);
        OverwritePlan givenUp = OverwritePlan.of(prim.withNewId(5), second.takenOver(6).givenUp());
        assertThat(givenUp.keep()).isEqualTo(Keep.EVERYTHING);
        assertThat(givenUp.givenUp()).isTrue();
        assertThat(givenUp.own()).isEqualTo(6);
    }

    @Test
    void only_files_that_no_resync_and_no_administrator_accounts_for_face_a_first_resync() {
        GenerationRecord fresh = GenerationRecord.empty(17);
        assertThat(OverwritePlan.isFirstResync(fresh)).isTrue();
        assertThat(OverwritePlan.isFirstResync(PolicyTransitions.full(fresh))).isTrue();
        assertThat(OverwritePlan.isFirstResync(fresh.receiving())).isFalse();
        assertThat(OverwritePlan.isFirstResync(second)).isFalse();
        assertThat(OverwritePlan.isFirstResync(second.givenUp())).isFalse();
        assertThat(OverwritePlan.isFirstResync(PolicyTransitions.restored(fresh, "b1", true)))
                .isFalse();
        assertThat(OverwritePlan.isFirstResync(PolicyTransitions.trustedUntil(fresh, 9))).isFalse();
    }

    @Test
    void an_added_directory_is_saved_whatever_the_generations_say() {
        OverwritePlan known = OverwritePlan.of(prim.withNewId(5), second.stale());
        assertThat(known.savingEverything().keep()).isEqualTo(Keep.EVERYTHING);
    }
}
