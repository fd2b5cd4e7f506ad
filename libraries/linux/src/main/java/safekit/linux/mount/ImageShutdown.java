package safekit.linux.mount;

import java.nio.file.Path;
import java.util.List;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.Files;
import safekit.linux.sys.Memory;
import safekit.linux.sys.OpenFlags;
import safekit.linux.sys.Scratch;

/**
 * Writes the cache of a mounted ext4 file system and shuts it down in one atomic step: every
 * earlier write is on its device, and every later one fails, through any mount in any namespace.
 * Unmounting cannot guarantee that, and neither can a read-only remount, which any open file
 * prevents.
 *
 * <p>This is a program of its own, because the module process serves the image's device. If it were
 * killed during these calls, it would wait for itself and never exit.
 */
public final class ImageShutdown {
    private static final long FITHAW = 0xC0045878L;
    private static final long EXT4_IOC_SHUTDOWN = 0x8004587DL;
    private static final int AFTER_SYNC = 0;
    private static final int WITHOUT_SYNC = 2;

    private ImageShutdown() {}

    /** The command for the file system at this path. If it fails, it prints the error. */
    public static List<String> command(Path root) {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx16m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                ImageShutdown.class.getName(),
                root.toString());
    }

    public static void main(String[] arguments) {
        int root = Files.open(arguments[0], OpenFlags.DIRECTORY);
        int result = root < 0 ? root : syncAndShutDown(root);
        if (result < 0) {
            System.out.println(CallFailed.text(-result));
            System.exit(1);
        }
    }

    private static int syncAndShutDown(int root) {
        int _ = Files.control(root, FITHAW, 0); // Fails unless somebody has left it frozen.
        // Older kernels ignore errors in the shutdown's own sync.
        int result = Files.syncFileSystem(root);
        if (result >= 0) {
            result = shutDown(root, AFTER_SYNC);
        }
        if (result < 0) {
            int _ = shutDown(root, WITHOUT_SYNC);
        }
        return result;
    }

    private static int shutDown(int root, int how) {
        long flags = Scratch.mine().structure();
        Memory.putInt(flags, how);
        return Files.control(root, EXT4_IOC_SHUTDOWN, flags);
    }
}
