package safekit.node.admin.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.ZonedDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.api.CommandFailed;

class PointChoiceTest {
    private static final ZonedDateTime NOW =
            ZonedDateTime.parse("2027-01-03T15:00+01:00[Europe/Paris]");

    @ParameterizedTest
    @CsvSource({
        "14:05, 13:05:00",
        "9:05:30, 08:05:30",
        "13:05Z, 13:05:00",
        "20m, 13:40:00",
        "2 h ago, 12:00:00",
        "2027-01-03 14:05, 13:05:00",
        "2027-01-03T13:05:31.208Z, 13:05:31.208",
        "2027-01-03 13:05:31.208 UTC, 13:05:31.208",
        "2027-01-03 15:05:31.208123+02, 13:05:31.208123"
    })
    void a_time_is_read_as_people_and_logs_write_it(String typed, String utc) throws CommandFailed {
        assertThat(PointChoice.parse(typed, NOW)).isEqualTo("2027-01-03T" + utc + "Z");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "yesterday",
                "25:00",
                "14:61",
                "2027-02-30 10:00",
                "03/01/2027 10:00",
                "20"
            })
    void anything_else_is_refused(String typed) {
        assertThatThrownBy(() -> PointChoice.parse(typed, NOW)).isInstanceOf(CommandFailed.class);
    }
}
