package safekit.node.admin.encryption;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import safekit.linux.mount.Mount;
import safekit.linux.mount.MountTable;
import safekit.linux.mount.WriteProtection;
import safekit.node.admin.platform.module.OptionalFiles;

/**
 * Finds dm-crypt below a path, through LVM, RAID, partitions, btrfs and loop devices. It reads only
 * /sys and /dev, so a disk that hangs does not block it.
 */
record DiskEncryption(MountTable mounts, Path sys) {
    /** cryptsetup also makes devices that only check integrity. */
    private static final Pattern ENCRYPTING = Pattern.compile("CRYPT-(?!VERITY|INTEGRITY|SUBDEV)");

    /** The file of a loop device may have been covered by that device's own mount. */
    private static final int MAX_LAYERS = 16;

    static DiskEncryption read() throws IOException {
        return new DiskEncryption(MountTable.read(), Path.of("/sys"));
    }

    /** The path need not exist yet. */
    boolean covers(Path path) throws IOException {
        return covers(path, 0);
    }

    private boolean covers(Path path, int layers) throws IOException {
        Mount mount = WriteProtection.beneath(mounts, path, MountTable.REPLICATED);
        if (mount == null) {
            return false;
        }
        Path device = sys.resolve("dev/block/" + mount.device());
        return mount.type().equals("btrfs")
                ? areEncrypted(membersOfBtrfs(mount), layers)
                : isEncrypted(device, layers);
    }

    /** btrfs reports an anonymous device number, and names only one of its devices. */
    private List<Path> membersOfBtrfs(Mount mount) throws IOException {
        String name = new File(mount.source()).getCanonicalFile().getName();
        for (Path each : OptionalFiles.list(sys.resolve("fs/btrfs"), "*")) {
            if (Files.exists(each.resolve("devices").resolve(name))) {
                return OptionalFiles.list(each.resolve("devices"), "*");
            }
        }
        return List.of();
    }

    private boolean areEncrypted(List<Path> devices, int layers) throws IOException {
        for (Path each : devices) {
            if (!isEncrypted(each, layers + 1)) {
                return false;
            }
        }
        return !devices.isEmpty();
    }

    private boolean isEncrypted(Path device, int layers) throws IOException {
        if (layers > MAX_LAYERS) {
            return false;
        }
        if (ENCRYPTING.matcher(OptionalFiles.text(device.resolve("dm/uuid"))).lookingAt()) {
            return true;
        }
        if (Files.exists(device.resolve("partition"))) {
            return isEncrypted(device.resolve(".."), layers + 1);
        }
        String file = OptionalFiles.text(device.resolve("loop/backing_file")).strip();
        return file.isEmpty()
                ? areEncrypted(OptionalFiles.list(device.resolve("slaves"), "*"), layers)
                : covers(Path.of(file), layers + 1);
    }
}
