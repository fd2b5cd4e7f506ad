package safekit.linux.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import safekit.linux.concurrent.Threads;

/**
 * Starts scripts. Each one is watched by a platform thread of its own, which reports the end; a
 * start never blocks on the script. Thread-safe.
 */
public final class ScriptRunner {
    private static final String NEW_SESSION = "setsid";

    private ScriptRunner() {}

    /**
     * Starts a script. The watching thread calls {@code started} with the leader of the process
     * group as soon as there is one, and {@code ended} exactly once, also when the script cannot be
     * started.
     */
    public static RunningScript start(
            Script script, LongConsumer started, Consumer<ScriptEnd> ended) {
        var running = new RunningScript(script, started, ended);
        Threads.start("script " + script.executable().getFileName(), running::run);
        return running;
    }

    /** Starts the process, which is or soon becomes the leader of its own session. */
    static Process spawn(Script script) throws IOException {
        if (!Files.isExecutable(script.executable()) || Files.isDirectory(script.executable())) {
            throw new IOException(script.executable() + " is not an executable file");
        }
        List<String> command = new ArrayList<>(List.of(NEW_SESSION));
        command.add(script.executable().toString());
        command.addAll(script.arguments());
        var builder =
                new ProcessBuilder(OomProtection.unprotected(command))
                        .directory(script.directory().toFile())
                        .redirectInput(new File("/dev/null"))
                        .redirectErrorStream(true);
        switch (script.output()) {
            case ScriptOutput.Discarded _ ->
                    builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
            case ScriptOutput.ToFile(var file, var _) ->
                    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(file.toFile()));
        }
        restoreLocale(builder.environment());
        builder.environment().putAll(script.environment());
        return builder.start();
    }

    /**
     * The launcher runs Java with {@code LC_ALL=C.UTF-8}. Scripts and the applications that they
     * start must get the locale that the administrator has chosen.
     */
    private static void restoreLocale(Map<String, String> environment) {
        String original = environment.remove("SAFEKIT_LC_ALL");
        if (original != null) {
            environment.compute("LC_ALL", (_, _) -> original.isEmpty() ? null : original);
        }
    }
}
