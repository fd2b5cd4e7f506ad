package safekit.lab.host;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes what a lab has left on the machine, when it is closed or its JVM has died. The directory
 * of a lab is its record: it names the owner, and everything else has the lab's name.
 */
final class Leftovers {
    /** Contains one directory for each lab. */
    static final Path ROOT = Path.of("/var/lib/sklab");

    private static final String OWNER = "owner";
    private static final String LOCK = ".lock";

    /** The process id of the owner, and the time when that process started. */
    private static final Pattern OWNED_BY = Pattern.compile("(\\d{1,10}) (\\d+)");

    private Leftovers() {}

    /** Makes the directory of a lab and records this JVM as its owner. */
    static Path claim(String lab) {
        try {
            Path directory = Files.createDirectories(ROOT.resolve(lab));
            long pid = ProcessHandle.current().pid();
            Path draft = Files.writeString(directory.resolve("draft"), pid + " " + startOf(pid));
            Files.move(draft, directory.resolve(OWNER), StandardCopyOption.ATOMIC_MOVE);
            return directory;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Removes every lab whose owner is dead, and returns their names. Tests run in several JVMs,
     * which take turns here.
     */
    static synchronized List<String> removeDead() {
        try (var lock =
                        FileChannel.open(
                                Files.createDirectories(ROOT).resolve(LOCK), CREATE, WRITE);
                var _ = lock.lock()) {
            // Existence is checked last: an owner may close its lab and exit after the listing.
            List<String> dead =
                    list(ROOT).stream()
                            .filter(lab -> !isAlive(lab) && Files.isDirectory(lab))
                            .map(lab -> lab.getFileName().toString())
                            .toList();
            dead.forEach(Leftovers::remove);
            return dead;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Removes everything that carries the lab's name: processes, namespaces, disks, files. */
    static void remove(String lab) {
        for (String line : Shell.must("ip", "netns", "list").split("\n", -1)) {
            String namespace = line.split(" ", 2)[0];
            if (namespace.startsWith(prefix(lab))) {
                killAll(namespace);
                new NetworkNamespace(namespace).delete();
            }
        }
        Images.release(ROOT.resolve(lab));
        MemoryLimit.removeAll(ROOT.resolve(lab));
        deleteTree(ROOT.resolve(lab));
    }

    /** How the names of a lab's namespaces begin. */
    static String prefix(String lab) {
        return "sklab-" + lab + "-";
    }

    /**
     * Whether the lab's owner lives. A record that cannot be read belongs to a dead one: living
     * owners have written it whole.
     */
    private static boolean isAlive(Path lab) {
        try {
            Matcher owner = OWNED_BY.matcher(Files.readString(lab.resolve(OWNER)));
            return owner.matches()
                    && owner.group(2).equals(startOf(Long.parseLong(owner.group(1))));
        } catch (NoSuchFileException justBeingMade) {
            String pid = lab.getFileName().toString().split("-", 2)[0];
            return Files.exists(Path.of("/proc", pid));
        } catch (IOException unreadable) {
            return false;
        }
    }

    /**
     * When a process started, in clock ticks since the boot; empty when there is no such process.
     */
    private static String startOf(long pid) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
            return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[19];
        } catch (IOException gone) {
            return "";
        }
    }

    private static void killAll(String namespace) {
        for (String pid : Shell.must("ip", "netns", "pids", namespace).split("\n", -1)) {
            if (!pid.isBlank()) {
                ProcessHandle.of(Long.parseLong(pid)).ifPresent(ProcessHandle::destroyForcibly);
            }
        }
    }

    static List<Path> list(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        } catch (IOException none) {
            return List.of();
        }
    }

    private static void deleteTree(Path root) {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
