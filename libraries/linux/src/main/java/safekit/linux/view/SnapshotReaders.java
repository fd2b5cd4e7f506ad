package safekit.linux.view;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.linux.file.LowerTree;
import safekit.linux.watch.FileEvents;

/**
 * Notices when a backup command misses a snapshot, which is a mount: a program that stays on one
 * file system skips it, and an older mount namespace lacks it. Both would report success.
 * Thread-safe.
 */
public final class SnapshotReaders implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(SnapshotReaders.class.getName());

    private static final Pattern ONE_FILE_SYSTEM =
            Pattern.compile("\0(--one-file-system|--exclude-other-filesystems|-xdev|-mount)\0");
    private static final Pattern SHORT_OPTION = Pattern.compile("\0-[a-zA-Z]*x[a-zA-Z]*\0");
    private static final Set<String> WITH_SHORT_OPTION = Set.of("rsync", "cp", "restic", "borg");

    private final long command;
    private final Pattern exclusion;
    private @Nullable FileEvents readsBelow;
    private volatile boolean read;
    private volatile String mistake = "";

    /**
     * @param command a process, whose descendants are known by its UTS namespace
     */
    public SnapshotReaders(Path directory, LowerTree tree, long command) {
        exclusion =
                Pattern.compile(
                        "\0(--exclude|-e|-path|-name)[=\0][^\0]*"
                                + Pattern.quote(String.valueOf(directory.getFileName())));
        this.command = command;
        try {
            readsBelow = FileEvents.ofReadsIn(tree.descriptor());
        } catch (IOException unsupported) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "reads below a snapshot cannot be detected: " + unsupported.getMessage());
        }
    }

    public void markRead() {
        read = true;
    }

    /** Whether a program has looked at an entry of the snapshot, or has found it empty. */
    public boolean hasRead() {
        return read;
    }

    /** Called while this process waits for the attributes of the snapshot's root. */
    public void examinesRoot(long pid) {
        Path process = Path.of("/proc/" + pid);
        try {
            if (Files.isSameFile(
                    process.resolve("ns/uts"), Path.of("/proc/" + command + "/ns/uts"))) {
                String line =
                        Files.readString(process.resolve("cmdline"), StandardCharsets.ISO_8859_1);
                String name =
                        Files.readString(process.resolve("comm"), StandardCharsets.ISO_8859_1)
                                .strip();
                boolean stays =
                        ONE_FILE_SYSTEM.matcher(line).find()
                                || (WITH_SHORT_OPTION.contains(name)
                                        && SHORT_OPTION.matcher(line).find());
                if (stays && !exclusion.matcher(line).find()) {
                    mistake =
                            name
                                    + " stays on one file system, and has skipped it. Add that directory to its paths, or to its --exclude options";
                }
            }
        } catch (IOException ended) {
            LOG.log(System.Logger.Level.DEBUG, "a user of a snapshot cannot be identified", ended);
        }
    }

    /** Empties the kernel's queue of events, which is limited. */
    public synchronized void poll() throws IOException {
        long self = ProcessHandle.current().pid();
        if (read) {
            close();
        } else if (readsBelow != null) {
            for (FileEvents.Event event : readsBelow.read()) {
                if (event.pid() != self) {
                    mistake =
                            "process %d has read the changing files below it. Start its container within the command"
                                    .formatted(event.pid());
                }
            }
        }
    }

    /** How the command has missed the snapshot; empty if it has read it, or has not tried. */
    public String mistake() throws IOException {
        poll();
        return read ? "" : mistake;
    }

    @Override
    public synchronized void close() {
        if (readsBelow != null) {
            readsBelow.close();
            readsBelow = null;
        }
    }
}
