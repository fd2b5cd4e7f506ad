package safekit.node.admin.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.linux.sys.ProcFile;

/** Files whose size an account decides do not exhaust the heap. */
class HugeFilesTest {
    @TempDir Path directory;

    private Path huge(String name) throws IOException {
        Path path = Files.writeString(directory.resolve(name), "first\n");
        try (var file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(4L << 30);
        }
        return path;
    }

    @Test
    void a_huge_conffile_differs_from_the_packaged_one() throws IOException {
        String packaged = Packages.md5(Files.writeString(directory.resolve("small"), "abc"));

        assertThat(packaged).isEqualTo("900150983cd24fb0d6963f7d28e17f72");
        assertThat(Packages.md5(huge("conffile"))).isNotEqualTo(packaged);
    }

    @Test
    void a_huge_crontab_is_left_out() throws IOException {
        Path small = Files.writeString(directory.resolve("small"), "@daily true\n");

        assertThat(Crontabs.read(List.of(huge("crontab"), small)))
                .isEqualTo(Map.of(small.toString(), "@daily true\n"));
    }

    @Test
    void the_files_of_a_process_are_cut_off() throws IOException {
        var _ = huge("maps");
        var _ = huge("cmdline");

        assertThat(ProcFile.maps(directory)).isEqualTo("first\n");
        assertThat(ProcFile.commandLine(directory)).hasSize(256 << 10);
    }
}
