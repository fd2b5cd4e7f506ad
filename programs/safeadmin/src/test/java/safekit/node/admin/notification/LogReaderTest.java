package safekit.node.admin.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.notification.LogPosition;
import safekit.core.diagnostics.notification.Notification;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.store.Dates;
import safekit.node.store.ModuleLog;

class LogReaderTest {
    @Test
    void notifications_that_were_enabled_under_a_wrong_clock_get_new_lines(@TempDir Path directory)
            throws IOException, SQLException {
        ModuleHome module = new Home(directory, directory.resolve("var")).module("db");
        Files.createDirectories(module.userVar());
        var reader = new LogReader(module, "node1");
        try (var log = new ModuleLog(module.log())) {
            log.write(Message.PRINT_EVENT.line("before"), 0);
            assertThat(log.flush(60_000)).isTrue();
            LogPosition position =
                    reader.after(reader.at(Dates.nowMicros() + TimeUnit.DAYS.toMicros(365)))
                            .position();
            log.write(Message.PRINT_EVENT.line("after"), 0);
            assertThat(log.flush(60_000)).isTrue();
            assertThat(reader.after(position).events())
                    .extracting(Notification::text)
                    .containsExactly("after");
        }
    }
}
