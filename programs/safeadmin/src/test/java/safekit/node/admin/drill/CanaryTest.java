package safekit.node.admin.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.ha.drill.Drill;

class CanaryTest {
    @Test
    void a_link_in_place_of_its_directory_is_not_followed(@TempDir Path home) throws IOException {
        Files.setAttribute(home, "unix:uid", 65534);
        Path data = Files.createDirectory(home.resolve("data"));
        Path file = data.resolve(".safekit-drill");
        Drill drill =
                Drill.planned(
                        new Drill.Setup(
                                7, "db", "root", "a", "a", "b", null, null, file.toString(), 120));
        Canary.write(drill);
        assertThat(Canary.isIntact(drill)).isTrue();
        assertThat(Files.getAttribute(file, "unix:mode")).isEqualTo(0100644);
        Canary.remove(drill);
        assertThat(data).isEmptyDirectory();

        Files.createSymbolicLink(data, Files.move(data, home.resolve("decoy")));
        Files.writeString(file, "unchanged");

        assertThatIOException().isThrownBy(() -> Canary.write(drill));
        assertThatIOException().isThrownBy(() -> Canary.remove(drill));
        assertThat(file).hasContent("unchanged");
    }
}
