package safekit.linux.watch;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.linux.mount.MountTable;
import safekit.linux.sys.ProcFile;

/**
 * What a process can write at one moment, with paths of our own mount namespace. Everything is read
 * from /proc, so a disk that hangs does not block it.
 *
 * @param written the files that it has opened or mapped for writing
 * @param volumes the directories that a container has mounted for writing; empty for a process that
 *     sees our root directory
 */
public record ProcessFiles(String program, List<Path> written, List<Path> volumes) {
    /** Null if the process has ended. */
    public static @Nullable ProcessFiles of(long pid, MountTable own) {
        Path process = Path.of("/proc/" + pid);
        try {
            MountTable theirs = MountTable.of(process);
            Set<Path> files = opened(process);
            files.addAll(mapped(process));
            return new ProcessFiles(
                    ProcFile.line(process.resolve("comm")),
                    files.stream()
                            .filter(file -> !file.toString().endsWith(" (deleted)"))
                            .flatMap(file -> own.translate(theirs, file).stream())
                            .toList(),
                    volumes(own, theirs));
        } catch (IOException | DirectoryIteratorException ended) {
            return null;
        }
    }

    private static Set<Path> opened(Path process) throws IOException {
        var files = new HashSet<Path>();
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(process.resolve("fd"))) {
            for (Path link : descriptors) {
                Path file = writableTarget(link);
                if (file != null) {
                    files.add(file);
                }
            }
        }
        return files;
    }

    /** The link's mode shows how the file was opened. */
    private static @Nullable Path writableTarget(Path link) throws IOException {
        try {
            Path file = Files.readSymbolicLink(link);
            boolean writable =
                    file.isAbsolute()
                            && Files.getPosixFilePermissions(link, LinkOption.NOFOLLOW_LINKS)
                                    .contains(PosixFilePermission.OWNER_WRITE);
            // The number may have been reused for another file meanwhile.
            return writable && file.equals(Files.readSymbolicLink(link)) ? file : null;
        } catch (NoSuchFileException closed) {
            return null;
        }
    }

    private static List<Path> mapped(Path process) throws IOException {
        return ProcFile.maps(process)
                .lines()
                .filter(line -> line.contains(" rw-s ") && line.contains(" /"))
                .map(line -> Path.of(line.substring(line.indexOf(" /") + 1)))
                .toList();
    }

    private static List<Path> volumes(MountTable own, MountTable theirs) {
        var volumes = new ArrayList<Path>();
        for (var mount : theirs.mounts()) {
            Path source = own.translate(theirs, Path.of(mount.point())).orElse(null);
            if (Path.of("/").equals(source)) {
                return List.of();
            }
            if (source != null && mount.options().contains("rw")) {
                volumes.add(source);
            }
        }
        return volumes;
    }
}
