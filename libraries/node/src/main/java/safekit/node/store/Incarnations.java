package safekit.node.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import safekit.linux.file.DurableFile;
import safekit.node.home.ModuleHome;

/**
 * Numbers the processes of a module on this node, and the runs of safeadmin as a member of the
 * cluster. The number is kept on the disk; its upper 48 bits count the processes. A process may not
 * begin when a greater number than its own is there.
 */
public final class Incarnations {
    private Incarnations() {}

    /**
     * Takes the next number. It is never below the seconds since 1970, so it also grows when the
     * file was lost.
     */
    public static long next(ModuleHome module) throws IOException {
        return next(file(module));
    }

    /** Takes the next number from a file other than the module's. */
    public static long next(Path file) throws IOException {
        long last = last(file) >> 16;
        long next = Math.max(last + 1, Instant.now().getEpochSecond());
        DurableFile.write(file, next + "\n");
        return next << 16;
    }

    /** The number of the module's newest process; 0 when there was none or the file is lost. */
    public static long last(ModuleHome module) throws IOException {
        return last(file(module));
    }

    private static long last(Path file) throws IOException {
        String text = Files.exists(file) ? Files.readString(file).trim() : "";
        return text.matches("[0-9]{1,14}") ? Long.parseLong(text) << 16 : 0;
    }

    private static Path file(ModuleHome module) {
        return module.userVar().resolve("incarnation");
    }
}
