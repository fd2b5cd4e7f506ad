package safekit.notifier;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import safekit.linux.process.Program;

/** Runs programs of the administrator, which may hang, ignore their input or flood their output. */
record Programs(Path safe, Path var, Duration timeout) {
    private static final int MAX_OUTPUT_BYTES = 4096;

    /** EX_DATAERR of sysexits.h: the program objects to its input. */
    private static final int REFUSED = 65;

    /**
     * Programs run as the same user as safenotif, which has one capability (see its launch script).
     * Without that capability they cannot read its memory or its open files.
     */
    private static final List<String> WITHOUT_CAPABILITIES =
            List.of("setpriv", "--ambient-caps=-all", "--inh-caps=-all", "--");

    /** Returns the beginning of the standard output; fails unless the exit code is 0. */
    byte[] run(List<String> command, byte[] input) throws IOException {
        String path = System.getenv().getOrDefault("PATH", "/usr/local/bin:/usr/bin:/bin");
        var variables = Map.of("SAFE", safe.toString(), "SAFEVAR", var.toString(), "PATH", path);
        Program.Result result =
                Program.of(WITHOUT_CAPABILITIES)
                        .arguments(command)
                        .environment(variables)
                        .input(input)
                        .maxOutputBytes(MAX_OUTPUT_BYTES)
                        .run(timeout);
        String name = command.getFirst();
        if (result.killed()) {
            throw new IOException("%s was killed after %d s".formatted(name, timeout.toSeconds()));
        }
        if (!result.succeeded()) {
            String cause = result.errors().isBlank() ? "" : ": " + result.errors().strip();
            String error = name + " exited with " + result.code() + cause;
            throw result.code() == REFUSED ? new Channel.Refused(error) : new IOException(error);
        }
        return result.stdout().bytes();
    }
}
