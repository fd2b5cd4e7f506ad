package safekit.lab.administrator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DayTest {
    @Test
    void a_seed_gives_the_same_day_and_a_longer_one_begins_like_it() {
        assertThat(Day.of(7, 30)).isEqualTo(Day.of(7, 30)).isNotEqualTo(Day.of(8, 30));
        assertThat(Day.of(7, 30).subList(0, 8)).isEqualTo(Day.of(7, 8));
    }

    @Test
    void every_kind_of_act_happens() {
        EnumSet<Act.Kind> kinds = EnumSet.noneOf(Act.Kind.class);
        Day.withReplica(1, 1_000).forEach(act -> kinds.add(act.kind()));
        assertThat(kinds).isEqualTo(EnumSet.allOf(Act.Kind.class));
    }

    @Test
    void a_failing_day_shrinks_to_the_acts_that_it_takes() {
        List<Integer> day = IntStream.rangeClosed(1, 30).boxed().toList();
        var asked = new AtomicInteger();
        var shrinker =
                new Shrinker<Integer>(
                        part -> {
                            asked.incrementAndGet();
                            return part.containsAll(List.of(4, 19, 20));
                        },
                        60);
        assertThat(shrinker.shrink(day)).containsExactly(4, 19, 20);
        assertThat(asked.get()).isLessThanOrEqualTo(60);
    }

    @Test
    void it_stays_as_it_is_when_nothing_may_be_tried() {
        assertThat(new Shrinker<Integer>(_ -> true, 0).shrink(List.of(1, 2))).hasSize(2);
    }
}
