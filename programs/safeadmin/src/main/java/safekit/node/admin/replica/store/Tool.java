package safekit.node.admin.replica.store;

import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;
import safekit.linux.process.Program;
import safekit.node.admin.restore.Programs;

/** Runs the programs that manage file systems. */
public final class Tool {
    /** Only a hanging disk takes this long. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private Tool() {}

    /** Fails with the program's error output. */
    public static String run(Object... words) throws IOException {
        return run(TIMEOUT, words);
    }

    /** The same for a program whose time depends on the number of files. */
    static void runUnlimited(Object... words) throws IOException {
        String _ = run(Programs.UNLIMITED, words);
    }

    private static String run(Duration timeout, Object[] words) throws IOException {
        Program.Result result =
                Program.of(Stream.of(words).map(String::valueOf).toList()).run(timeout);
        if (result.killed()) {
            throw new IOException(
                    "%s has not ended within %d minutes; dmesg shows whether a disk hangs"
                            .formatted(words[0], TIMEOUT.toMinutes()));
        }
        if (!result.succeeded()) {
            throw new IOException(words[0] + " has failed: " + Programs.oneLine(result.errors()));
        }
        return result.output().strip();
    }
}
