package safekit.core.ha.generation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LogsTest {
    private static GenerationRecord sending(GenerationRecord generation) {
        return generation.sending(generation.logs().ofSending());
    }

    /** When there are more logs than a generation record can name, everything may differ. */
    @Test
    void a_receiver_that_fails_again_and_again_costs_one_log() {
        GenerationRecord first = sending(GenerationRecord.empty(1).withChangeLog(1));
        GenerationRecord last = first;
        for (int i = 0; i < 2 * GenerationRecord.LOGS_MAX; i++) {
            last = sending(last);
        }
        assertThat(last).isEqualTo(first);
        assertThat(last.logs()).isEqualTo(new Logs(List.of(1, 2), List.of(2)));
    }

    @Test
    void a_log_that_another_followed_does_not_go_on() {
        GenerationRecord alone =
                sending(GenerationRecord.empty(1).withChangeLog(1)).withChangeLog(3);
        assertThat(sending(alone).logs()).isEqualTo(new Logs(List.of(1, 2, 3, 4), List.of(4)));
    }
}
