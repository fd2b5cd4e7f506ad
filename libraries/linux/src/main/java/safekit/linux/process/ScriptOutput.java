package safekit.linux.process;

import java.nio.file.Path;

/** Where stdout and stderr of a script go. */
public sealed interface ScriptOutput {
    /** The output is thrown away. */
    record Discarded() implements ScriptOutput {}

    /**
     * The output is appended to a file. While the script runs the file is cut back to its first
     * {@code limitBytes}, with a line that says so; between two checks, a tenth of a second, it can
     * be longer. The caller must limit what daemons write after the script has ended.
     */
    record ToFile(Path file, long limitBytes) implements ScriptOutput {}
}
