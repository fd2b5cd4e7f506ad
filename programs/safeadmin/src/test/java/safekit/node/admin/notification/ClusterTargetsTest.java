package safekit.node.admin.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.admin.web.account.NoPeers;
import safekit.node.home.Home;

class ClusterTargetsTest {
    @Test
    void disabling_stores_an_entry_only_if_notifications_are_enabled(@TempDir Path directory)
            throws IOException {
        var home = new Home(directory.resolve("safe"), directory.resolve("var"));
        try (var entries = new SharedEntries(home, new NoPeers())) {
            var targets = new ClusterTargets(home, entries);
            targets.disable();
            assertThat(entries.all()).isEmpty();

            targets.enable();
            targets.disable();
            assertThat(targets.isTurnedOff()).isTrue();
        }
    }
}
