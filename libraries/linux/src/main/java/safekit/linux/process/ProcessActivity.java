package safekit.linux.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a process is doing, according to /proc. The counters include the children that it has
 * reaped.
 *
 * @param ioBytes read and written by system calls
 * @param suspended whether a signal has stopped it
 * @param busy whether one of its threads runs, or waits for a CPU or a disk
 */
public record ProcessActivity(
        long cpuMillis, long ioBytes, boolean suspended, boolean busy, int sockets) {
    /** USER_HZ is 100 on all supported architectures. */
    public static final long MILLIS_PER_TICK = 10;

    /** The positions of utime, stime, cutime and cstime after the name in /proc/PID/stat. */
    private static final List<Integer> CPU_FIELDS = List.of(11, 12, 13, 14);

    /** A process that has ended has no activity. */
    public static ProcessActivity of(long pid) {
        Path process = Path.of("/proc/" + pid);
        String[] stat = stat(process);
        long ticks =
                CPU_FIELDS.stream()
                        .filter(at -> at < stat.length)
                        .mapToLong(at -> Long.parseLong(stat[at]))
                        .sum();
        long bytes =
                read(process.resolve("io"))
                        .lines()
                        .filter(line -> line.matches("[rw]char: \\d+"))
                        .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                        .sum();
        return new ProcessActivity(
                ticks * MILLIS_PER_TICK,
                bytes,
                stat[0].equals("T"),
                entries(process.resolve("task")).anyMatch(ProcessActivity::isBusy),
                (int) entries(process.resolve("fd")).filter(ProcessActivity::isSocket).count());
    }

    /** Unlike a wait for a disk, a wait for a FUSE file system looks like any other sleep. */
    private static boolean isBusy(Path thread) {
        return stat(thread)[0].matches("[RD]")
                || read(thread.resolve("wchan")).matches("request_wait_answer.*|.*fuse_.*");
    }

    private static boolean isSocket(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString().startsWith("socket:");
        } catch (IOException closed) {
            return false;
        }
    }

    private static String[] stat(Path directory) {
        String line = read(directory.resolve("stat"));
        return line.substring(line.lastIndexOf(')') + 1).strip().split(" ", -1);
    }

    private static Stream<Path> entries(Path directory) {
        String[] names = directory.toFile().list();
        return names == null ? Stream.empty() : Stream.of(names).map(directory::resolve);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException ended) {
            return "";
        }
    }
}
