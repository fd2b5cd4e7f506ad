package safekit.node.admin.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.core.diagnostics.notification.Spool.Progress;
import safekit.node.admin.platform.operation.Json;

class SenderReportsTest {
    @TempDir Path directory;

    private Progress read(String json) throws IOException {
        Files.writeString(directory.resolve("progress"), json);
        return new SenderReports(directory).progress("progress", 7);
    }

    @Test
    void control_characters_do_not_reach_the_terminal() throws IOException {
        assertThat(read(Json.write(new Progress(9, 2, "a\u001bc", "b\r", "c\nAll is well."))))
                .isEqualTo(new Progress(9, 2, "a c", "b ", "c All is well."));
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "[]", "{", "{\"pending\":1e99}"})
    void a_damaged_file_is_reported_and_skips_no_event(String json) throws IOException {
        Progress progress = read(json);

        assertThat(progress.delivered()).isEqualTo(7);
        assertThat(progress.error()).isNotNull();
    }

    @Test
    void the_numbers_of_the_queue_cannot_be_made_to_overflow() {
        assertThat(SenderReports.position(new Progress(9, 2, null, null, null))).isEqualTo(11);
        assertThat(SenderReports.position(new Progress(Long.MAX_VALUE, 0, null, null, null)))
                .isZero();
    }
}
