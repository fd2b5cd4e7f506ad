package safekit.node.admin.platform.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.config.module.ModuleConfig;
import safekit.node.fixture.TestHome;
import safekit.node.setup.ActiveConfig;
import safekit.node.store.ModuleLog;

/** What safeadmin does when a module's process has died. */
class LeftoversTest {
    /** No command reaches the script any more, and while it runs the module cannot start again. */
    @Test
    void a_script_that_hangs_is_ended(@TempDir Path safe) throws Exception {
        var home = new TestHome(safe, 90, "", "");
        home.script("poststop", "exec sleep 1000");
        ModuleConfig config = ActiveConfig.read(home.module);
        try (var log = new ModuleLog(home.module.log())) {
            assertThat(Leftovers.clean(home.module, config, log, false)).isEmpty();
        }
        assertThat(home.lines()).anyMatch(line -> line.contains("forcestoptimeout"));
    }
}
