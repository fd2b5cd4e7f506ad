package safekit.lab.host;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The disk of a host: an ext4 image behind a loop device. At a power-off only what was synced to
 * the image survives. {@link Leftovers} removes it.
 */
final class DataDisk {
    private static final Duration RELEASED_WITHIN = Duration.ofSeconds(30);

    /** The byte of the ext4 superblock that holds the flag needs_recovery, and that flag. */
    private static final int INCOMPATIBLE_FEATURES = 1024 + 0x60;

    private static final int NEEDS_RECOVERY = 4;

    private final Path image;
    private final String device;

    DataDisk(Path image, long bytes) {
        try (var file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(bytes);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        String lazily = "lazy_itable_init=1,lazy_journal_init=1";
        Shell.must("mkfs.ext4", "-q", "-F", "-E", lazily, image.toString());
        this(image);
    }

    private DataDisk(Path image) {
        this.image = image;
        this.device = Shell.must("losetup", "--find", "--show", image.toString());
        // A host that lost power may have left the dirty limit of its image on this device.
        String cache = device.replace("/dev/", "/sys/block/") + "/bdi";
        Shell.attempt("sh", "-c", "cd $0 && echo 100 >max_ratio && echo 0 >strict_limit", cache);
    }

    /** The disk of an archive that {@link #store} has written, as this image. */
    static DataDisk restored(Path image, Path archive) {
        Shell.must(
                "tar",
                "-xJf",
                "" + archive,
                "-C",
                "" + image.getParent(),
                "" + image.getFileName());
        return new DataDisk(image);
    }

    /** Writes the image into an archive, without its holes. Nobody may use the disk. */
    void store(Path archive) {
        Shell.must(
                "tar",
                "-cSJf",
                "" + archive,
                "-C",
                "" + image.getParent(),
                "" + image.getFileName());
    }

    /** Copies the image beside itself. Nobody may use the disk. */
    void snapshot() {
        Shell.must("cp", "--sparse=always", "" + image, image + ".snapshot");
    }

    /** Goes back to the last {@link #snapshot}. Nobody may use the disk. */
    void revert() {
        Shell.must("cp", "--sparse=always", image + ".snapshot", "" + image);
        Shell.must("blockdev", "--flushbufs", device);
    }

    /** Whether the next mount must replay the journal. Nobody may use the disk. */
    boolean needsRecovery() {
        try (var file = new RandomAccessFile(image.toFile(), "r")) {
            file.seek(INCOMPATIBLE_FEATURES);
            return (file.readUnsignedByte() & NEEDS_RECOVERY) != 0;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Keeps the machine from caching the image, so that what the host has not cached comes from the
     * real disk.
     */
    void bypassCache() {
        Shell.must("losetup", "--direct-io=on", device);
    }

    String device() {
        return device;
    }

    /** Makes all writes fail with an I/O error from now on, as on a dying disk; reading goes on. */
    void refuseWrites() {
        Shell.must("chattr", "+i", image.toString());
    }

    /** Ends {@link #refuseWrites}. */
    void acceptWrites() {
        Shell.must("chattr", "-i", image.toString());
    }

    /** Waits until nobody uses the disk, then removes it. */
    void remove() {
        detach(image);
        try {
            Files.delete(image);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Detaches the image from its device and waits until nobody uses it: then the file can be
     * deleted.
     */
    static void detach(Path image) {
        for (String line : Shell.must("losetup", "-j", image.toString()).split("\n", -1)) {
            if (!line.isBlank()) {
                String device = line.split(":", 2)[0];
                try {
                    awaitReleased(device);
                } finally {
                    // This also works while the device is in use: the kernel then detaches it at
                    // the last close.
                    Shell.attempt("losetup", "--detach", device);
                }
            }
        }
        Shell.attempt("chattr", "-i", image.toString());
    }

    /** Waits until nobody uses the disk: only then does a mount replay the journal. */
    void awaitReleased() {
        awaitReleased(device);
    }

    private static void awaitReleased(String device) {
        Path superblock = Path.of("/sys/fs/ext4", Path.of(device).getFileName().toString());
        Await.until(
                device + " is no longer mounted",
                RELEASED_WITHIN,
                () -> Files.notExists(superblock));
    }
}
