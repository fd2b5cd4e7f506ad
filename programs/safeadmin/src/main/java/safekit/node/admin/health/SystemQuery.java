package safekit.node.admin.health;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import safekit.linux.process.Program;

/** Runs a program that only queries the system. */
final class SystemQuery {
    /** Longer than the health check waits, so that a slow answer can still be cached. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The exit code of a process that SIGKILL has ended. */
    private static final int KILLED = 137;

    private SystemQuery() {}

    /**
     * Returns the standard output.
     *
     * @param notFound the exit code with which the program reports that some argument is unknown
     */
    static String output(int notFound, List<String> command, List<String> arguments)
            throws IOException {
        Program.Result result =
                Program.of(command)
                        .arguments(arguments)
                        .environment(Map.of("LC_ALL", "C"))
                        .run(TIMEOUT);
        int code = result.killed() ? KILLED : result.code();
        if (code != 0 && code != notFound) {
            throw new IOException(command.getFirst() + " failed with exit code " + code);
        }
        return result.output();
    }
}
