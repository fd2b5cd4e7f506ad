package safekit.linux.process;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Finds the processes that have files open, by /proc. */
public final class OpenPaths {
    private OpenPaths() {}

    /** The other processes that have something open at or below this directory. */
    public static List<ProcessEntry> users(Path directory) throws IOException {
        long own = ProcessHandle.current().pid();
        return ProcessTable.read().processes().stream()
                .filter(process -> process.id() != own && uses(process.id(), directory))
                .toList();
    }

    /** Whether the working directory of any process is this one or lies below it. */
    public static boolean isWorkedIn(Path directory) throws IOException {
        Path real = directory.toRealPath();
        return ProcessTable.read().processes().stream()
                .anyMatch(process ->
                        leadsBelow(process.id(), Path.of("/proc/" + process.id(), "cwd"), real));
    }

    /**
     * Whether the process has something open at or below this directory; one that has just ended
     * has not.
     */
    private static boolean uses(long process, Path directory) {
        Path open = Path.of("/proc", Long.toString(process), "fd");
        try (DirectoryStream<Path> numbers = Files.newDirectoryStream(open)) {
            for (Path number : numbers) {
                if (leadsBelow(process, number, directory)) {
                    return true;
                }
            }
            return false;
        } catch (IOException | DirectoryIteratorException ended) {
            return false;
        }
    }

    /** In a container or a whole server, the same path usually names a file on another device. */
    private static boolean leadsBelow(long process, Path number, Path directory) {
        try {
            Path target = Files.readSymbolicLink(number);
            return target.isAbsolute()
                    && target.startsWith(directory)
                    && (Files.isSameFile(Path.of("/proc/" + process, "root"), Path.of("/"))
                            || Files.isSameFile(number, target));
        } catch (IOException closed) {
            return false;
        }
    }
}
