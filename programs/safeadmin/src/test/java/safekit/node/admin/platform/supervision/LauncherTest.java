package safekit.node.admin.platform.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.linux.concurrent.Poll;
import safekit.linux.process.HeapLimit;
import safekit.linux.process.Program;
import safekit.replication.settings.FileLimit;

class LauncherTest {
    /** Holds a table that exceeds 256 MiB, drops it, and waits for the heap to shrink. */
    static final class LargeTable {
        private LargeTable() {}

        public static void main(String[] arguments) {
            List<long[]> pages = new ArrayList<>();
            while (pages.size() < 300) {
                pages.add(new long[1 << 17]);
            }
            pages.clear();
            HeapLimit.enforce();
            boolean shrinks =
                    Poll.until(
                            Duration.ofSeconds(30),
                            Duration.ofMillis(10),
                            () -> Runtime.getRuntime().totalMemory() < 64 << 20);
            System.out.println(FileLimit.current().files() + " " + shrinks);
            System.exit(0);
        }
    }

    @Test
    void the_heap_follows_the_live_data_up_to_a_share_of_the_memory() throws IOException {
        List<String> command = Launcher.replicatingJava(LargeTable.class.getName());
        // The test runs on the module path.
        command.set(
                command.size() - 2,
                System.getProperty("jdk.module.path", "")
                        + ":target/test-classes:"
                        + System.getProperty("java.class.path"));
        String[] output =
                Program.of(command).run(Duration.ofMinutes(1)).output().strip().split(" ", -1);

        assertThat(Long.parseLong(output[0]))
                .isGreaterThanOrEqualTo(Math.min(200_000_000, HeapLimit.maximumMib() * 15_000));
        assertThat(output[1]).isEqualTo("true");
    }
}
