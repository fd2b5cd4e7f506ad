package safekit.linux.watch;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.linux.mount.MountTable;

class WrittenFilesTest {
    private static final long OWN_PID = ProcessHandle.current().pid();

    @TempDir private Path directory;

    private static ProcessFiles filesOf(long pid) throws Exception {
        return Objects.requireNonNull(ProcessFiles.of(pid, MountTable.read()));
    }

    @Test
    void a_file_in_another_mount_namespace_gets_its_path_in_ours() throws Exception {
        String script =
                """
                mkdir 'the volume' inside
                mount --bind 'the volume' inside
                touch inside/read
                exec 3>inside/written 4<inside/read 5>inside/deleted
                rm inside/deleted
                echo ready
                read line
                """;
        Process process =
                new ProcessBuilder("unshare", "--mount", "sh", "-ec", script)
                        .directory(directory.toFile())
                        .start();
        try {
            assertThat(process.inputReader().readLine()).isEqualTo("ready");
            ProcessFiles files = filesOf(process.pid());
            assertThat(files.program()).isEqualTo("sh");
            assertThat(files.written()).containsExactly(directory.resolve("the volume/written"));
            assertThat(files.volumes()).isEmpty();
        } finally {
            process.destroyForcibly().waitFor();
        }
        assertThat(ProcessFiles.of(process.pid(), MountTable.read())).isNull();
    }

    @Test
    void a_mapped_file_is_found_after_it_was_closed() throws Exception {
        Path file = Files.writeString(directory.resolve("mapped file"), "data");
        try (Arena mapping = Arena.ofConfined()) {
            try (var channel = FileChannel.open(file, READ, WRITE)) {
                channel.map(FileChannel.MapMode.READ_WRITE, 0, 4, mapping);
            }
            assertThat(filesOf(OWN_PID).written()).contains(file);
        }
        assertThat(filesOf(OWN_PID).written()).doesNotContain(file);
    }

    @Test
    void closed_and_renamed_files_are_reported() throws Exception {
        run("mount", "-t", "tmpfs", "events", directory.toString());
        try (var events = new FileEvents();
                var reads = FileEvents.ofReads()) {
            Path read = Files.writeString(directory.resolve("read"), "data");
            events.watch(directory);
            reads.watch(directory, read);
            Path draft = Files.writeString(directory.resolve("draft"), Files.readString(read));
            Path saved =
                    Files.move(
                            draft,
                            Files.createDirectory(directory.resolve("a b")).resolve("saved"));
            var written = new LinkedHashSet<Path>();
            for (FileEvents.Event event : events.read()) {
                written.add(events.resolve(Objects.requireNonNull(event.file())).orElseThrow());
            }
            assertThat(written).containsExactly(draft, saved);
            assertThat(reads.resolve(Objects.requireNonNull(reads.read().getFirst().file())))
                    .contains(read);
        } finally {
            run("umount", "--lazy", directory.toString());
        }
    }

    private static void run(String... command) throws Exception {
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    }
}
