package safekit.node.admin.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;

class SharedStatesTest {
    private static final DisplayState BEFORE = new DisplayState(ModuleState.SECOND, Substate.Ready);
    private static final DisplayState AFTER = new DisplayState(ModuleState.ALONE, Substate.Ready);

    private final AtomicInteger questions = new AtomicInteger();

    @Test
    void requests_that_arrive_during_a_question_share_the_next_answer() throws Exception {
        var answers = new Semaphore(0);
        var states =
                new SharedStates(_ -> {
                    int number = questions.incrementAndGet();
                    answers.acquireUninterruptibly();
                    return number == 1 ? BEFORE : AFTER;
                });
        var requests = new ArrayList<FutureTask<DisplayState>>();
        for (int i = 0; i < 5; i++) {
            var request = new FutureTask<>(() -> states.of("db"));
            requests.add(request);
            Thread thread = Thread.ofPlatform().daemon().start(request);
            while (thread.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }
        }
        answers.release(5);

        assertThat(requests.removeFirst().get()).isEqualTo(BEFORE);
        for (var request : requests) {
            assertThat(request.get()).isEqualTo(AFTER);
        }
        assertThat(questions).hasValue(2);
    }

    @Test
    void a_later_request_gets_neither_an_earlier_answer_nor_an_earlier_failure() throws Exception {
        var states =
                new SharedStates(_ ->
                        switch (questions.incrementAndGet()) {
                            case 1 -> BEFORE;
                            case 2 -> throw new IOException("no answer");
                            default -> AFTER;
                        });
        assertThat(states.of("db")).isEqualTo(BEFORE);
        assertThatThrownBy(() -> states.of("db")).hasMessage("no answer");
        assertThat(states.of("db")).isEqualTo(AFTER);
    }
}
