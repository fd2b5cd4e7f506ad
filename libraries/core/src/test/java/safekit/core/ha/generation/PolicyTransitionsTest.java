package safekit.core.ha.generation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PolicyTransitionsTest {
    private static final GenerationRecord SENDER = GenerationRecord.empty(1).first(7);

    private static GenerationComparison.Copy copied(GenerationRecord receiver) {
        return GenerationComparison.copy(SENDER, receiver);
    }

    /** The interrupted copy has left files that are older than the date and incomplete. */
    @Test
    void after_an_interrupted_copy_no_date_is_trusted() {
        GenerationRecord first =
                PolicyTransitions.trustedUntil(GenerationRecord.empty(1), 1000).receiving();
        assertThat(copied(first)).isEqualTo(GenerationComparison.Copy.SINCE_DATE);
        assertThat(copied(first.receiving())).isEqualTo(GenerationComparison.Copy.EVERYTHING);
        GenerationRecord ordered = PolicyTransitions.trustedUntil(first, 1000);
        assertThat(copied(ordered.receiving())).isEqualTo(GenerationComparison.Copy.EVERYTHING);
    }
}
