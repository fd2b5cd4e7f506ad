package safekit.node.admin.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.linux.file.FileTree;
import safekit.linux.mount.MountTable;

/** On a copy of the layout of /sys, because the test's kernel may lack dm-crypt. */
class DiskEncryptionTest {
    private static final String MOUNTS =
            """
            1 0 8:1 / / rw - ext4 /dev/sda1 rw
            2 1 253:1 / /lvm rw - ext4 /dev/dm-1 rw
            3 2 0:40 / /lvm/data rw - fuse.safekit safekit:db rw
            4 1 253:2 / /half rw - xfs /dev/dm-2 rw
            5 1 0:41 / /store rw - btrfs /dev/loop90 rw
            6 1 253:3 / /verity rw - ext4 /dev/dm-3 rw
            7 1 259:1 / /raid rw - ext4 /dev/md0p1 rw
            8 1 0:42 / /tmp rw - tmpfs tmpfs rw
            """;

    @TempDir Path sys;

    private void write(String file, String text) throws IOException {
        Path path = sys.resolve("devices/" + file);
        Files.createDirectories(FileTree.parent(path));
        Files.writeString(path, text + "\n");
    }

    private void link(String name, String device) throws IOException {
        Files.createDirectories(FileTree.parent(sys.resolve(name)));
        Files.createSymbolicLink(sys.resolve(name), sys.resolve("devices/" + device));
    }

    @ParameterizedTest
    @CsvSource({
        "/var/safekit,false",
        "/lvm/new/directory,true",
        "/lvm/data,true",
        "/half,false",
        "/store,true",
        "/verity,false",
        "/raid,true",
        "/tmp,false"
    })
    void all_devices_below_a_path_must_be_encrypted(String path, boolean expected)
            throws IOException {
        Files.writeString(sys.resolve("mountinfo"), MOUNTS);
        write("sda/sda1/partition", "1");
        write("dm-0/dm/uuid", "CRYPT-LUKS2-0123-disk");
        write("dm-1/dm/uuid", "LVM-abc");
        write("dm-2/dm/uuid", "LVM-def");
        write("dm-3/dm/uuid", "CRYPT-VERITY-0123-root");
        write("md0/md0p1/partition", "1");
        write("loop90/loop/backing_file", "/lvm/db.btrfs");
        link("devices/dm-1/slaves/dm-0", "dm-0");
        link("devices/dm-2/slaves/dm-0", "dm-0");
        link("devices/dm-2/slaves/sda1", "sda/sda1");
        link("devices/md0/slaves/dm-0", "dm-0");
        link("fs/btrfs/0123/devices/loop90", "loop90");
        link("dev/block/8:1", "sda/sda1");
        link("dev/block/253:1", "dm-1");
        link("dev/block/253:2", "dm-2");
        link("dev/block/253:3", "dm-3");
        link("dev/block/259:1", "md0/md0p1");
        assertThat(new DiskEncryption(MountTable.of(sys), sys).covers(Path.of(path)))
                .isEqualTo(expected);
    }
}
