package safekit.core.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LineFormatTest {
    public record Sample(int count, boolean on, Substate state, String text) {}

    private static final LineFormat<Sample> FORMAT =
            new LineFormat<>(Sample.class, "%s.%s %s (%s)", "\\d+", "on|off|auto", "\\w+", ".*");

    @Test
    void a_printed_record_is_parsed_back() {
        var sample = new Sample(7, true, Substate.Ready, "100 %s (x)");
        assertThat(FORMAT.print(sample)).isEqualTo("7.on Ready (100 %s (x))");
        assertThat(FORMAT.parse(FORMAT.print(sample))).isEqualTo(sample);
    }

    @Test
    void further_words_of_a_boolean_mean_false() {
        var sample = new Sample(7, false, Substate.Ready, "");
        assertThat(FORMAT.parse("7.auto Ready ()")).isEqualTo(sample);
        assertThat(FORMAT.print(sample)).isEqualTo("7.off Ready ()");
    }

    @Test
    void other_text_is_rejected() {
        assertThat(FORMAT.parse("7,on Ready ()")).isNull();
        assertThat(FORMAT.parse("7.on Future ()")).isNull();
        assertThat(FORMAT.parse("99999999999.on Ready ()")).isNull();
    }
}
