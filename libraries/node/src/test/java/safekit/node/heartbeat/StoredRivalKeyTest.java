package safekit.node.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.protocol.wire.ClusterKey;
import safekit.core.protocol.wire.RivalKey;

class StoredRivalKeyTest {
    private static final RivalKey KEY =
            RivalKey.derivedFrom(ClusterKey.of(new byte[ClusterKey.SIZE]));
    private static final RivalKey CLEAR = new RivalKey.Clear();
    private static final RivalKey NONE = new RivalKey.None();

    @TempDir Path directory;
    private final List<String> log = new ArrayList<>();

    private Path file() {
        return directory.resolve("rival.key");
    }

    private StoredRivalKey open() {
        return new StoredRivalKey(file(), log::add);
    }

    @Test
    void the_key_is_stored_in_a_session_and_survives_a_restart() throws IOException {
        StoredRivalKey stored = open();
        stored.heard(7, KEY);
        stored.inSessionWith(0);
        assertThat(stored.key()).isEqualTo(NONE);
        stored.inSessionWith(7);
        assertThat(open().key()).isEqualTo(KEY);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
                .isEqualTo("rw-------");
    }

    @Test
    void a_replayed_heartbeat_of_an_earlier_process_does_not_switch_the_key_off() {
        StoredRivalKey stored = open();
        assertThat(stored.key()).as("without a file").isEqualTo(NONE);
        stored.heard(7, KEY);
        stored.heard(6, CLEAR);
        stored.inSessionWith(7);
        assertThat(stored.key()).isEqualTo(KEY);

        stored.heard(8, CLEAR);
        stored.inSessionWith(8);
        assertThat(open().key()).as("the cluster has no key any more").isEqualTo(CLEAR);
    }

    @Test
    void a_damaged_file_is_reported_and_accepts_no_rival() throws IOException {
        Files.writeString(file(), "0123");
        assertThat(open().key()).isEqualTo(NONE);
        assertThat(log).singleElement().asString().contains("rival.key cannot be read");
    }
}
