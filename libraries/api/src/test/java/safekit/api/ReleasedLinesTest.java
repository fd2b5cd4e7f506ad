package safekit.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.api.control.MonitoredProcessList;
import safekit.api.control.MonitoredProcessList.Entry;
import safekit.api.replication.ResyncEstimate;

/** The texts in which released module processes answer safeadmin. */
class ReleasedLinesTest {
    @Test
    void a_resync_estimate_is_read() throws CommandFailed {
        String time = "Estimated synchronization 3 s at 4 KB/s (last resync)";
        assertThat(ResyncEstimate.parse(List.of("1 files, 2 bytes changed", time)))
                .isEqualTo(new ResyncEstimate(1, 2, false, 3, 4, "last resync"));
        String all = "1 files, 2 bytes may differ, all are compared";
        assertThat(ResyncEstimate.parse(List.of(all, time)).comparesEverything()).isTrue();
        assertThatThrownBy(() -> ResyncEstimate.parse(List.of(all)))
                .isInstanceOf(CommandFailed.class);
    }

    @Test
    void monitored_processes_are_read() throws CommandFailed {
        String text =
                """
                proc.a b up active class=prim action=restart atleast=1 atmax=-1
                proc.c init inactive class=both action=stop atleast=2 atmax=3
                """;
        assertThat(MonitoredProcessList.parse(text).processes())
                .containsExactly(
                        new Entry("proc.a b", "up", true, "prim", "restart", 1, -1),
                        new Entry("proc.c", "init", false, "both", "stop", 2, 3));
    }
}
