package safekit.core.ha.generation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import safekit.core.ha.generation.Overwriting.Keep;

/** What a node saves before the data of the other one replaces its own. */
class OverwritingTest {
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
    void who_only_missed_changes_saves_nothing() {
        assertThat(Overwriting.of(prim.withNewId(5), second.stale()).keep())
                .isEqualTo(Keep.NOTHING);
    }

    @Test
    void after_a_split_brain_the_logs_say_what_is_saved() {
        Overwriting split = Overwriting.of(prim.withNewId(5), second.takenOver(6));
        assertThat(split.keep()).isEqualTo(Keep.CHANGES);
        assertThat(split.own()).isEqualTo(6);
        assertThat(split.other()).isEqualTo(5);
    }

    @Test
    void without_a_valid_log_all_that_is_overwritten_is_saved() {
        GenerationRecord own = second.takenOver(6).logInvalid();
        assertThat(Overwriting.of(prim.withNewId(5), own).keep()).isEqualTo(Keep.EVERYTHING);
        Overwriting givenUp = Overwriting.of(prim.withNewId(5), second.takenOver(6).givenUp());
        assertThat(givenUp.keep()).isEqualTo(Keep.EVERYTHING);
        assertThat(givenUp.givenUp()).isTrue();
        assertThat(givenUp.own()).isEqualTo(6);
    }

    @Test
    void only_files_that_no_resync_and_no_administrator_accounts_for_face_a_first_resync() {
        GenerationRecord fresh = GenerationRecord.empty(17);
        assertThat(Overwriting.isFirstResync(fresh)).isTrue();
        assertThat(Overwriting.isFirstResync(PolicyMoments.full(fresh))).isTrue();
        assertThat(Overwriting.isFirstResync(fresh.receiving())).isFalse();
        assertThat(Overwriting.isFirstResync(second)).isFalse();
        assertThat(Overwriting.isFirstResync(second.givenUp())).isFalse();
        assertThat(Overwriting.isFirstResync(PolicyMoments.restored(fresh, "b1", true))).isFalse();
        assertThat(Overwriting.isFirstResync(PolicyMoments.trustedUntil(fresh, 9))).isFalse();
    }

    @Test
    void an_added_directory_is_saved_whatever_the_generations_say() {
        Overwriting known = Overwriting.of(prim.withNewId(5), second.stale());
        assertThat(known.withAddedDirectory().keep()).isEqualTo(Keep.EVERYTHING);
    }
}
