package safekit.node.admin.replica.store;

import java.io.IOException;
import java.util.stream.Stream;
import safekit.linux.concurrent.Deadline;
import safekit.linux.process.Program;
import safekit.node.admin.restore.Programs;

/** Runs the programs that manage file systems. */
public final class Tool {
    private Tool() {}

    /** Fails with the program's error output. */
    public static String run(Object... words) throws IOException {
        Program.Result result =
                Program.of(Stream.of(words).map(String::valueOf).toList()).run(Deadline.UNLIMITED);
        if (!result.succeeded()) {
            throw new IOException(words[0] + " has failed: " + Programs.oneLine(result.errors()));
        }
        return result.output().strip();
    }
}
