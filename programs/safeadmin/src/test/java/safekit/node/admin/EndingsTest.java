package safekit.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.diagnostics.message.Message;
import safekit.node.admin.platform.proxy.StoredRecords;
import safekit.node.admin.platform.supervision.Endings;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.store.Cleanup;
import safekit.node.store.ModuleLog;

class EndingsTest {
    @Test
    void a_shutdown_outlives_the_log_until_the_module_runs_again(@TempDir Path directory)
            throws IOException {
        ModuleHome module = Home.of(directory, "").module("db");
        Files.createDirectories(module.userVar());
        try (var records = new StoredRecords(module.home())) {
            var endings = new Endings(records);
            log(module, "shutdown", "STOP NotReady", 1);
            clean(endings, module);
            clean(endings, module);
            assertThat(endings.wasShutDown(module)).isTrue();

            log(module, "start", "ALONE Ready", 2);
            assertThat(endings.wasShutDown(module)).isFalse();
            clean(endings, module);
            assertThat(endings.wasShutDown(module)).isFalse();
        }
    }

    private static void log(ModuleHome module, String action, String state, long cause) {
        try (var log = new ModuleLog(module.log())) {
            log.write(Message.ACTION_CALLED.line(action, "root"), cause);
            log.write(Message.LOCAL_STATE.line(state), cause);
            assertThat(log.flush(60_000)).isTrue(); // Closing waits only two seconds.
        }
    }

    private static void clean(Endings endings, ModuleHome module) throws IOException {
        endings.rememberShutdown(module);
        assertThat(Cleanup.MODULE_LOG.empty(module.log())).isTrue();
    }
}
