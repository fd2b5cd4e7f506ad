package safekit.node.module.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import org.junit.jupiter.api.Test;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.replication.Rfs;
import safekit.core.replication.CommitWindow;
import safekit.linux.fuse.FuseOptions;
import safekit.replication.settings.Tuning;

class RfsSettingsTest {
    private static Rfs rfs(String attributes) {
        String text =
                """
                <safe><service mode="mirror"><heart><heartbeat name="default"/></heart>
                <rfs %s><replicated dir="/a"/></rfs><user/></service></safe>
                """
                        .formatted(attributes);
        ModuleConfig config = ModuleReader.readActive("userconfig.xml", text).value();
        return Objects.requireNonNull(Objects.requireNonNull(config).rfs());
    }

    @Test
    void the_packet_size_cuts_the_writes_of_the_application() {
        assertThat(RfsSettings.options(rfs("")).maximumWrite())
                .isEqualTo(FuseOptions.LARGEST_WRITE);
        String large = "packetsize=\"4194304\"";
        assertThat(RfsSettings.options(rfs(large)).maximumWrite())
                .isEqualTo(FuseOptions.LARGEST_WRITE);
        String small = "packetsize=\"100000\"";
        assertThat(RfsSettings.options(rfs(small)).maximumWrite()).isEqualTo(98304);
    }

    @Test
    void a_resync_sends_no_more_at_a_time_than_its_packet_and_the_other_one() {
        assertThat(RfsSettings.tuning(rfs("reipacketsize=\"65536\"")).copy().packetBytes())
                .isEqualTo(65536);
        assertThat(RfsSettings.tuning(rfs("packetsize=\"32768\"")).copy().packetBytes())
                .isEqualTo(32768);
    }

    @Test
    void writeback_has_a_small_commit_window_that_follows_a_change_of_the_mode() {
        Tuning tuning = RfsSettings.tuning(rfs("commit='sync' writeback='on'"));
        assertThat(tuning.commit(0)).isEqualTo(CommitWindow.WRITEBACK);
        tuning.reconfigure(RfsSettings.tuning(rfs("commit='write' writeback='on'")));
        assertThat(tuning.commit(0)).isEqualTo(CommitWindow.WRITE);
        assertThat(RfsSettings.tuning(rfs("commit='sync'")).commit(0)).isEqualTo(CommitWindow.SYNC);
    }

    @Test
    void a_zone_is_an_extent_of_whole_blocks_of_at_most_4_mebibytes() {
        assertThat(RfsSettings.extentBytes(rfs(""))).isEqualTo(4 << 20);
        String small = "reipacketsize=\"65536\" ruzone_blocksize=\"131072\"";
        assertThat(RfsSettings.extentBytes(rfs(small))).isEqualTo(131072);
        String odd = "reipacketsize=\"5000\" ruzone_blocksize=\"5000\"";
        assertThat(RfsSettings.extentBytes(rfs(odd))).isEqualTo(8192);
    }
}
