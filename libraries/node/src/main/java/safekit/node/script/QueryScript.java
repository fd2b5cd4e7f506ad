package safekit.node.script;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.diagnostics.message.ErrorLines;
import safekit.linux.process.Program;
import safekit.node.home.ModuleHome;

/** Runs a module's script that only reads something from the application. */
public final class QueryScript {
    private static final int MAX_BYTES = 4 << 20;

    private QueryScript() {}

    /**
     * Returns the script's standard output.
     *
     * @throws IOException if it is missing, fails, or exceeds the limits
     */
    public static String run(
            ModuleHome module,
            Map<String, String> environment,
            String name,
            Duration timeout,
            String... arguments)
            throws IOException {
        Path script = Scripts.find(module.userBin(), name);
        if (script == null) {
            throw new IOException("the module has no script " + name);
        }
        Program.Result result =
                Program.of(script.toString())
                        .arguments(List.of(arguments))
                        .directory(module.userBin())
                        .environment(environment)
                        .withoutOomProtection()
                        .killAfterBytes(MAX_BYTES)
                        .run(timeout);
        if (result.killed()) {
            throw new IOException(
                    "the script %s has exceeded %d s or %d MiB of output"
                            .formatted(name, timeout.toSeconds(), MAX_BYTES >> 20));
        }
        if (!result.succeeded()) {
            List<String> errors =
                    new ApplicationLog(module, environment)
                            .masked(result.stderr().tail())
                            .lines()
                            .map(ErrorLines::printable)
                            .toList();
            throw new IOException(
                    "the script %s has ended with %d%s"
                            .formatted(
                                    name,
                                    result.code(),
                                    errors.isEmpty()
                                            ? ""
                                            : ": " + CommandText.tail(errors, " / ")));
        }
        return result.output();
    }
}
