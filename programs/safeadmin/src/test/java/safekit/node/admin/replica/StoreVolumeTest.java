package safekit.node.admin.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.api.CommandFailed;
import safekit.linux.mount.MountTable;
import safekit.node.admin.replica.store.StoreVolume;
import safekit.node.admin.replica.store.Tool;

/** A store of an earlier release, in a directory that belongs to another account. */
@Tag("extended")
class StoreVolumeTest {
    @TempDir Path home;

    private StoreVolume volume() {
        return new StoreVolume(home.resolve("db"));
    }

    private Path image() {
        return home.resolve("db.btrfs");
    }

    @BeforeEach
    void createStore() throws IOException, CommandFailed {
        Tool.run("install", "-m", "600", "/dev/null", image());
        Tool.run("truncate", "-s", "128M", image());
        Tool.run("mkfs.btrfs", "--quiet", image());
        volume().prepare(null);
        volume().close();
        Files.setAttribute(home, "unix:uid", 65534);
    }

    @AfterEach
    void unmount() throws IOException {
        volume().close();
    }

    @Test
    void it_is_mounted_and_enlarged() throws IOException, CommandFailed {
        assertThat(volume().open().exists()).isTrue();
        volume().prepare(1);

        assertThat(volume().root().toFile().getTotalSpace()).isEqualTo(1L << 30);
        assertThat(Objects.requireNonNull(MountTable.read().top(volume().root())).options())
                .contains("noatime");
        assertThat(Tool.run("losetup", "--list", "-n", "-O", "AUTOCLEAR", "-j", image()))
                .isEqualTo("1");
    }

    @Test
    void an_image_of_the_account_is_not_mounted() throws IOException {
        Files.setAttribute(image(), "unix:uid", 65534);

        assertThatIOException().isThrownBy(volume()::open).withMessageContaining("not private");
        assertThat(MountTable.read().top(volume().root())).isNull();
    }

    @Test
    void a_directory_of_the_account_is_no_store() throws IOException {
        Files.createDirectory(volume().root().resolve("points"));
        Files.setAttribute(volume().root(), "unix:uid", 65534);

        assertThatIOException().isThrownBy(volume()::open).withMessageContaining("not private");
    }
}
