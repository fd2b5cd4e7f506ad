package safekit.linux.mount;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The page cache's settings for the device of a mount. The kernel's defaults work too, and remain
 * where it refuses a setting: /sys is read-only in a container, and the limit needs Linux 6.2.
 */
public record CacheSettings(Mount mount) {
    public void setReadahead(int kibibytes) {
        set("read_ahead_kb", kibibytes);
    }

    /** Makes writers wait at this much dirty data, however little the other devices have. */
    public void limitDirtyData(int bytes) {
        set("max_bytes", bytes);
        set("strict_limit", 1);
    }

    /** A loop device would keep the limit for its next user. */
    public void removeDirtyLimit() {
        set("strict_limit", 0);
        set("max_ratio", 100);
    }

    private void set(String setting, int value) {
        Path path = Path.of("/sys/class/bdi", mount.device(), setting);
        try {
            Files.writeString(path, Integer.toString(value), StandardOpenOption.WRITE);
        } catch (IOException refused) {
            System.getLogger(CacheSettings.class.getName())
                    .log(System.Logger.Level.DEBUG, "cannot set {0}: {1}", path, refused);
        }
    }
}
