package safekit.node.admin.files;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.linux.process.Program;
import safekit.node.home.Home;

/** SAFEBIN/copy-files, which reads and writes files without trusting their directories. */
record CopyScript(Home home) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    Path backup(String name) {
        return home.var().resolve("replaced-files").resolve(name);
    }

    void pack(Path archive, List<String> entries) throws IOException, CommandFailed {
        // Other accounts choose names, and each line is an order for the script.
        if (entries.stream().anyMatch(each -> each.contains("\n"))) {
            throw CommandFailed.invalid("the files cannot be copied")
                    .because("one of their paths contains a line break");
        }
        var _ = run(script("pack", archive, null).input(String.join("\n", entries) + "\n"));
    }

    /**
     * Returns what has changed.
     *
     * @param backup where replaced files are saved; null replaces nothing
     */
    List<String> unpack(Path archive, @Nullable Path backup) throws IOException, CommandFailed {
        return run(script("unpack", archive, backup));
    }

    List<String> remove(Path file, Path backup) throws IOException, CommandFailed {
        return run(script("remove", file, backup));
    }

    private Program script(String action, Path file, @Nullable Path backup) {
        return Program.of(
                home.bin().resolve("copy-files").toString(),
                action,
                file.toString(),
                Objects.toString(backup, ""));
    }

    private static List<String> run(Program script) throws IOException, CommandFailed {
        Program.Result result = script.run(TIMEOUT);
        if (!result.succeeded()) {
            throw new CommandFailed(Code.FAILED, "the files cannot be copied")
                    .because(result.killed() ? "it takes too long" : result.errors().strip());
        }
        return result.output().lines().toList();
    }
}
