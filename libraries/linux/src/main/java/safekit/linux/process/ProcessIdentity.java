package safekit.linux.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import safekit.linux.clock.BootId;

/**
 * Names one process for ever: no later process has the same identity, even with the same id, and
 * changes of the wall clock do not matter. Printed it is three numbers, which are kept in a file.
 *
 * @param id process id
 * @param startTicks clock ticks from the boot to its start
 * @param boot boot of the host
 */
public record ProcessIdentity(long id, long startTicks, long boot) {

    /** The identity of a living process, null when there is none with this id. */
    public static @Nullable ProcessIdentity of(long id) throws IOException {
        ProcessEntry entry = ProcessTable.byId(id);
        return entry == null ? null : new ProcessIdentity(id, entry.startTicks(), BootId.read());
    }

    /** The identity of this process. */
    public static ProcessIdentity own() throws IOException {
        ProcessIdentity own = of(ProcessHandle.current().pid());
        if (own == null) {
            throw new IOException("/proc does not show this process: is it mounted?");
        }
        return own;
    }

    /**
     * Reads an identity from the first words of a file; null when there is no file or no identity
     * in it.
     */
    public static @Nullable ProcessIdentity read(Path file) throws IOException {
        String text;
        try {
            text = Files.readString(file).strip();
        } catch (NoSuchFileException none) {
            return null;
        }
        if (!text.matches("(?s)(-?[0-9]{1,19}( |\\z)){3}.*")) {
            return null;
        }
        String[] words = text.split(" ", -1);
        try {
            return new ProcessIdentity(
                    Long.parseLong(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]));
        } catch (NumberFormatException tooLarge) {
            return null;
        }
    }

    /** The text that {@link #read} reads. */
    public String print() {
        return id + " " + startTicks + " " + boot;
    }

    /** Whether the process still runs. A zombie does not. */
    public boolean isAlive() throws IOException {
        ProcessEntry entry = ProcessTable.byId(id);
        return entry != null
                && !entry.zombie()
                && entry.startTicks() == startTicks
                && boot == BootId.read();
    }

    /** Kills the process and its group, if it still runs. */
    public void killGroup() throws IOException {
        if (isAlive()) {
            ProcessGroup.kill(id);
        }
    }
}
