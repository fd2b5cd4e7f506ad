package safekit.node.admin.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.core.replication.replica.ReplicaOptions;
import safekit.node.admin.platform.operation.Json;

/** The options of a replica, as this release and earlier ones store them. */
class StoredOptionsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    "drill":""                    | 30 3 * * 0 | false
                    "drill":"03:30"               | 03:30      | true
                    "drill":"","drillChosen":true | ''         | true
                    """)
    void drills_are_weekly_unless_something_else_was_chosen(
            String stored, String schedule, boolean isChosen) throws IOException {
        String json = "{\"bootWaitSeconds\":5,\"scrubDays\":7," + stored + "}";
        ReplicaOptions options = Json.read(ReplicaOptions.class, json);

        assertThat(options.drill()).isEqualTo(schedule);
        assertThat(options.drillChosen()).isEqualTo(isChosen);
        assertThat(Json.read(ReplicaOptions.class, Json.write(options))).isEqualTo(options);
    }
}
