package safekit.linux.mount;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import safekit.linux.process.ProcessEntry;
import safekit.linux.process.ProcessTable;
import safekit.linux.process.Signals;

/** Ends the processes that keep a mounted image busy. */
public final class ImageUsers {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(20);

    private ImageUsers() {}

    /**
     * Kills them, and waits a limited time until they are gone. SafeKit's own processes are spared:
     * they open files there only for a moment.
     *
     * @return the processes that were killed
     */
    public static List<ProcessEntry> kill(Mount image) throws IOException {
        var killed = new TreeMap<Integer, ProcessEntry>();
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        for (var users = users(image);
                !users.isEmpty() && System.nanoTime() - deadline < 0;
                users = users(image)) {
            for (ProcessEntry user : users) {
                if (Signals.send(user, Signals.KILL)) {
                    killed.put(user.id(), user);
                }
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        return List.copyOf(killed.values());
    }

    private static List<ProcessEntry> users(Mount image) throws IOException {
        return ProcessTable.read().processes().stream()
                .filter(each -> each.id() != 1 && !isSafeKit(each) && uses(each, image))
                .toList();
    }

    private static boolean isSafeKit(ProcessEntry process) {
        return process.arguments().contains("safekit.node.admin.Main")
                || process.arguments().contains("safekit.node.module.Main");
    }

    private static boolean uses(ProcessEntry process, Mount image) {
        Path proc = Path.of("/proc/" + process.id());
        try (Stream<Path> open = Files.list(proc.resolve("fd"))) {
            return Stream.concat(Stream.of(proc.resolve("cwd"), proc.resolve("root")), open)
                            .anyMatch(link -> leadsInto(link, image))
                    || Pattern.compile(
                                    "(?m)^\\S+ \\S+ \\S+ %02x:%02x "
                                            .formatted(image.major(), image.minor()))
                            .matcher(
                                    Files.readString(
                                            proc.resolve("maps"), StandardCharsets.ISO_8859_1))
                            .find();
        } catch (IOException | UncheckedIOException ended) {
            return false;
        }
    }

    /**
     * Compares the name first, because stat could hang on another file system. Then it compares the
     * device, because a container can have other files under the same name.
     */
    private static boolean leadsInto(Path link, Mount image) {
        long device =
                ((long) image.major() << 8)
                        | (image.minor() & 0xff)
                        | ((image.minor() & ~0xffL) << 12);
        try {
            return Files.readSymbolicLink(link).startsWith(image.point())
                    && Files.getAttribute(link, "unix:dev").equals(device);
        } catch (IOException closed) {
            return false;
        }
    }
}
