package safekit.api.level;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.api.Operation;
import safekit.api.catalog.BackupOperations;
import safekit.api.catalog.Catalog;
import safekit.core.protocol.link.LinkHandshake;

class ProtocolLevelsTest {
    /** The names of all operations of the previous release. */
    private static final Path PREVIOUS = Path.of("src/test/resources/previous-operations.txt");

    @Test
    void exactly_the_operations_of_the_previous_release_are_open_to_its_level() throws IOException {
        List<String> names = Catalog.all().stream().map(Operation::name).sorted().toList();
        if (Boolean.getBoolean("newlevel")) {
            Files.write(PREVIOUS, names);
        }
        assertThat(names)
                .filteredOn(each -> ProtocolLevels.neededFor(List.of(each)) == LinkHandshake.OLDEST)
                .as("add a new operation to ProtocolLevels, and keep the released ones")
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(PREVIOUS));
    }

    @Test
    void a_new_parameter_raises_the_level_only_of_a_request_that_has_it() {
        var plain = BackupOperations.SET.forModule("db");
        assertThat(ProtocolLevels.neededFor(plain.words())).isEqualTo(LinkHandshake.OLDEST);
        assertThat(
                        ProtocolLevels.neededFor(
                                plain.with(BackupOperations.DRILL_SCHEDULE, "off").words()))
                .isEqualTo(LinkHandshake.LEVEL);
    }
}
