package safekit.core.imports;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RsyncExitTest {
    @Test
    void a_file_that_changes_is_no_lasting_error() {
        String tooLarge = "rsync: rsync_xal_set: lsetxattr(a) failed: Argument list too long (7)";
        String output = "rsync: read errors mapping b: No data available (61)\n" + tooLarge;
        assertThat(new RsyncExit(23, output).lastingErrors()).containsExactly(tooLarge);
    }

    private static final String VANISHED =
            """
            file has vanished: "/var/log/syslog.1"
            rsync warning: some files vanished before they could be transferred (code 24)
            """;
    private static final String FULL =
            "rsync: [receiver] mkstemp \"/root/srv/.a.x\" failed: No space left on device (28)\n";

    @Test
    void a_vanished_file_hides_no_error_of_the_last_pass() {
        assertThat(new RsyncExit(24, VANISHED).isSuccess(false)).isTrue();
        assertThat(new RsyncExit(24, FULL + VANISHED).isSuccess(false)).isFalse();
        assertThat(new RsyncExit(23, FULL).isSuccess(false)).isFalse();
        assertThat(new RsyncExit(23, FULL).isSuccess(true)).isTrue();
        assertThat(new RsyncExit(12, "").isSuccess(true)).isFalse();
    }
}
