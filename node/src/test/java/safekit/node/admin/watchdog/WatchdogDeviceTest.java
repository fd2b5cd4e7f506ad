package safekit.node.admin.watchdog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.protection.WatchdogTimer.Action;

/** A plain file stands for the device and records what is written to it. */
class WatchdogDeviceTest {
    @Test
    void the_device_is_disarmed_once_and_gets_nothing_when_it_must_expire(@TempDir Path directory)
            throws IOException {
        Path file = Files.createFile(directory.resolve("watchdog"));
        var device = new WatchdogDevice(file, directory);
        device.apply(Action.DISARM);
        device.apply(Action.DISARM);
        device.apply(Action.KEEP_ALIVE);
        device.apply(Action.EXPIRE);
        assertThat(file).hasContent("V.");
        device.release();
        assertThat(file).hasContent("V.V");
    }

    @Test
    void a_missing_device_is_not_created(@TempDir Path directory) {
        var device = new WatchdogDevice(directory.resolve("watchdog"), directory);
        assertThatThrownBy(() -> device.apply(Action.KEEP_ALIVE))
                .hasMessage("the device does not exist");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void a_device_that_cannot_be_disarmed_is_not_used(@TempDir Path directory) throws IOException {
        Path file = Files.createFile(directory.resolve("watchdog"));
        Path sysfs = Files.createDirectory(directory.resolve("watchdog0"));
        Files.writeString(sysfs.resolve("nowayout"), "1\n");
        assertThatThrownBy(() -> new WatchdogDevice(file, directory).apply(Action.DISARM))
                .hasMessageContaining("nowayout");
        assertThat(file).isEmptyFile();
    }
}
