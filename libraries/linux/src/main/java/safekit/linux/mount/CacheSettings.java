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
    private static final int LEAST_PERCENT_FOR_CGROUPS = 10;

    public void setReadahead(int kibibytes) {
        set("read_ahead_kb", kibibytes);
    }

    /** Makes writers wait at this much dirty data, however little the other devices have. */
    public void limitDirtyData(int bytes) {
        set("max_bytes", bytes);
        set("strict_limit", 1);
    }

    /**
     * The same for a block device. The kernel stores the limit as a share of its own, and cgroup v2
     * applies that share to each cgroup. On a large server, a service with a memory limit would
     * then write only a few MB/s, so the share has a minimum there.
     */
    public void limitDirtyBlocks(int bytes) {
        limitDirtyData(bytes);
        if (Files.exists(Path.of("/sys/fs/cgroup/cgroup.controllers"))) {
            raise("max_ratio", LEAST_PERCENT_FOR_CGROUPS);
        }
    }

    /** A loop device would keep the limit for its next user. */
    public void removeDirtyLimit() {
        set("strict_limit", 0);
        set("max_ratio", 100);
    }

    private void raise(String setting, int least) {
        try {
            if (Integer.parseInt(Files.readString(path(setting)).strip()) < least) {
                set(setting, least);
            }
        } catch (IOException refused) {
            log(setting, refused);
        }
    }

    private void set(String setting, int value) {
        try {
            Files.writeString(path(setting), Integer.toString(value), StandardOpenOption.WRITE);
        } catch (IOException refused) {
            log(setting, refused);
        }
    }

    private Path path(String setting) {
        return Path.of("/sys/class/bdi", mount.device(), setting);
    }

    private void log(String setting, IOException refused) {
        System.getLogger(CacheSettings.class.getName())
                .log(System.Logger.Level.DEBUG, "cannot set {0}: {1}", path(setting), refused);
    }
}
