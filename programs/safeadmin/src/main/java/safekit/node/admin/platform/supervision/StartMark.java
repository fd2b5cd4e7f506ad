package safekit.node.admin.platform.supervision;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import safekit.linux.file.DurableFile;
import safekit.node.home.ModuleHome;

/**
 * A file that exists while a module is meant to run: it was started, and no administrator has
 * stopped it. With {@code boot="auto"} such a module starts with the machine. A shutdown of the
 * machine does not remove the file.
 */
public record StartMark(Path file) {
    public static StartMark of(ModuleHome module) {
        return new StartMark(module.userVar().resolve("started"));
    }

    public boolean isSet() {
        return Files.exists(file);
    }

    public void set() throws IOException {
        DurableFile.write(file, "started\n");
    }

    public void clear() throws IOException {
        Files.deleteIfExists(file);
    }
}
