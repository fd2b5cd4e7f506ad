package safekit.linux.mount;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.linux.process.ProcessEntry;
import safekit.linux.process.ProcessTable;
import safekit.linux.process.Signals;
import safekit.linux.sys.AttributeCalls;
import safekit.linux.sys.Memory;
import safekit.linux.sys.Scratch;

/** Ends the processes that keep a mounted image busy. */
public final class ImageUsers {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(20);

    // Offsets in struct statx.
    private static final int DEVICE_MAJOR = 136;
    private static final int DEVICE_MINOR = 140;

    private ImageUsers() {}

    /**
     * Kills them, and waits a limited time until they are gone. SafeKit's own processes are spared:
     * they open files there only for a moment.
     *
     * @return the processes that were killed
     */
    public static List<ProcessEntry> kill(Mount image) throws IOException {
        var killed = new TreeMap<Integer, ProcessEntry>();
        Deadline deadline = Deadline.after(TIMEOUT);
        for (var users = users(image);
                !users.isEmpty() && !deadline.hasPassed();
                users = users(image)) {
            for (ProcessEntry user : users) {
                if (Signals.send(user, Signals.KILL)) {
                    killed.put(user.id(), user);
                }
            }
            Poll.pause(POLL);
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

    /** Compares the device, so that the name of the mount and its namespace do not matter. */
    private static boolean leadsInto(Path link, Mount image) {
        Scratch scratch = Scratch.mine();
        long name = scratch.path(link.toString().getBytes(StandardCharsets.UTF_8));
        long status = scratch.structure();
        return AttributeCalls.device(name, status) == 0
                && Memory.intAt(status + DEVICE_MAJOR) == image.major()
                && Memory.intAt(status + DEVICE_MINOR) == image.minor();
    }
}
