package safekit.node.admin.platform.supervision;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import safekit.linux.file.DurableFile;
import safekit.linux.sys.ProcFile;

/**
 * A file that shows whether the machine has rebooted since safeadmin last started. It holds the
 * kernel's boot id and, for containers, the start time of process 1.
 */
public record BootMark(Path file) {
    private static final int START_TIME = 19;

    public boolean isNewBoot() throws IOException {
        return !Files.exists(file) || !Files.readString(file).trim().equals(current());
    }

    public boolean exists() {
        return Files.exists(file);
    }

    public void set() throws IOException {
        DurableFile.write(file, current() + "\n");
    }

    private static String current() throws IOException {
        String boot = ProcFile.line(Path.of("/proc/sys/kernel/random/boot_id"));
        String stat = Files.readString(Path.of("/proc/1/stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return boot + " " + fields[START_TIME];
    }
}
