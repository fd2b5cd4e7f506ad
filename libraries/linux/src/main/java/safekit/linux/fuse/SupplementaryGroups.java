package safekit.linux.fuse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/** Finds the supplementary groups of a process, which requests do not show. */
final class SupplementaryGroups {
    private static final String LINE = "Groups:";

    private SupplementaryGroups() {}

    /**
     * The groups of this process. None when it has ended, or when it is in another process
     * namespace (then its number is 0).
     */
    static Set<Integer> of(int process) {
        var groups = new HashSet<Integer>();
        if (process == 0) {
            return groups;
        }
        try {
            Path status = Path.of("/proc", Integer.toString(process), "status");
            for (String line : Files.readAllLines(status, StandardCharsets.ISO_8859_1)) {
                if (line.startsWith(LINE)) {
                    String numbers = line.substring(LINE.length()).strip();
                    for (String number : numbers.isEmpty() ? new String[0] : numbers.split(" ")) {
                        groups.add(Integer.parseUnsignedInt(number));
                    }
                }
            }
        } catch (IOException gone) {
            // The process has ended. It counts as no member, so the bit is cleared: the safe side.
            return groups;
        }
        return groups;
    }
}
