package safekit.lab.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A lab leaves nothing behind, however its JVM ends. */
class LeftoversTest {
    private static final Duration SOON = Duration.ofMinutes(2);

    /** A program that opens a lab, prints its name, and waits to be killed. */
    static final class Victim {
        private Victim() {}

        public static void main(String[] arguments) throws InterruptedException {
            var lab = Lab.open("default");
            var host = lab.host("node1");
            host.launch(Path.of("/dev/null"), "sleep", "98765");
            System.out.println(lab.name());
            new java.util.concurrent.CountDownLatch(1).await();
        }
    }

    /** A program that removes the leftovers as soon as its input ends. */
    static final class Cleaner {
        private Cleaner() {}

        public static void main(String[] arguments) throws IOException {
            System.out.println("ready");
            var _ = System.in.readAllBytes();
            Lab.removeLeftovers();
        }
    }

    @Test
    void a_closed_lab_is_gone() {
        var lab = Lab.open("default");
        lab.host("node1");
        lab.client();

        lab.close();

        assertNothingLeftOf(lab.name());
    }

    @Test
    void an_orderly_end_of_the_jvm_closes_its_lab() throws Exception {
        Process victim = start(Victim.class);
        String name = firstLine(victim);

        victim.destroy();
        victim.waitFor();

        assertNothingLeftOf(name);
    }

    @Test
    void the_next_lab_removes_what_a_killed_one_left_and_spares_the_living() throws Exception {
        try (var living = Lab.open("default")) {
            living.host("node1");
            Process victim = start(Victim.class);
            String name = firstLine(victim);

            victim.destroyForcibly().waitFor();
            Await.until("its hosts died with it", SOON, () -> !sleeperRuns());
            // A test in another JVM may be the first to remove the dead lab.
            assertThat(Lab.removeLeftovers()).doesNotContain(living.name());

            assertNothingLeftOf(name);
            living.hosts().getFirst().exec("true").orThrow();
        }
    }

    @Test
    void a_lab_whose_owner_cannot_be_read_is_dead_and_does_not_stop_the_next() throws Exception {
        for (String owner : List.of("", "12", ProcessHandle.current().pid() + " ", "torn \0")) {
            Path torn = deadLab("torn", owner);
            Lab.open("default").close();
            assertThat(torn).as("owner `" + owner + "`").doesNotExist();
        }
    }

    @Test
    void several_jvms_can_remove_the_same_leftovers_at_once() throws Exception {
        List<Process> cleaners = List.of(start(Cleaner.class), start(Cleaner.class));
        for (Process cleaner : cleaners) {
            assertThat(firstLine(cleaner)).isEqualTo("ready");
        }
        var dead = new ArrayList<Path>();
        for (int i = 0; i < 30; i++) {
            dead.add(deadLab("dead" + i, ""));
        }

        for (Process cleaner : cleaners) {
            cleaner.getOutputStream().close();
        }

        for (Process cleaner : cleaners) {
            assertThat(cleaner.waitFor()).isZero();
        }
        assertThat(dead).noneMatch(Files::exists);
    }

    /** Until its owner file exists, the lab belongs to process 1, so that nobody removes it. */
    private static Path deadLab(String name, String owner) throws IOException {
        Path lab = Files.createDirectories(Leftovers.ROOT.resolve("1-" + name));
        Files.writeString(lab.resolve("owner"), owner);
        return lab;
    }

    private static Process start(Class<?> program) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classes = Path.of("target/classes").toAbsolutePath().toString();
        String tests = Path.of("target/test-classes").toAbsolutePath().toString();
        return new ProcessBuilder(
                        java,
                        "--enable-native-access=ALL-UNNAMED",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classes + ":" + tests,
                        program.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static String firstLine(Process process) throws IOException {
        var reader =
                new BufferedReader(
                        new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        return String.valueOf(reader.readLine());
    }

    private static boolean sleeperRuns() {
        return ProcessHandle.allProcesses()
                .anyMatch(process -> process.info().commandLine().orElse("").contains("98765"));
    }

    private static void assertNothingLeftOf(String lab) {
        assertThat(Shell.must("ip", "netns", "list")).doesNotContain(Leftovers.prefix(lab));
        assertThat(Shell.must("losetup", "--list")).doesNotContain("sklab/" + lab);
        assertThat(Leftovers.ROOT.resolve(lab)).doesNotExist();
        assertThat(List.of(Shell.must("cat", "/proc/mounts").split("\n", -1)))
                .noneMatch(line -> line.contains("sklab/" + lab));
        assertThat(Files.exists(Leftovers.ROOT.resolve(lab))).isFalse();
    }
}
