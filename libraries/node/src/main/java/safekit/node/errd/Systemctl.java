package safekit.node.errd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import safekit.linux.process.Program;

/** Runs systemctl with a timeout. systemd's files are below {@code root}. Thread-safe. */
public record Systemctl(String program, Path root) {
    /** The systemd of this machine. */
    public static final Systemctl SYSTEM = new Systemctl("systemctl", Path.of("/"));

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Whether this machine was booted with systemd, as sd_booted(3) finds out. */
    public boolean isBooted() {
        return Files.isDirectory(root.resolve("run/systemd/system"));
    }

    /**
     * The units with these names, in any spelling that systemctl accepts. An unknown name yields a
     * unit that does not {@linkplain SystemdUnit#exists exist}; a pattern yields each loaded unit
     * that matches, possibly none.
     */
    public List<SystemdUnit> show(List<String> names) throws IOException {
        return show(names, SystemdUnit.PROPERTIES);
    }

    /** The same with other properties, which commas separate. */
    public List<SystemdUnit> show(List<String> names, String properties) throws IOException {
        if (names.isEmpty()) {
            return List.of();
        }
        var arguments = new ArrayList<>(List.of("show", "--property=" + properties));
        arguments.add("--");
        arguments.addAll(names);
        return SystemdUnit.parse(run(arguments));
    }

    /** Returns the standard output. Fails with systemctl's own message unless it exits with 0. */
    public String run(List<String> arguments) throws IOException {
        Program.Result result = Program.of(program).arguments(arguments).run(TIMEOUT);
        if (result.killed()) {
            throw new IOException(
                    "systemctl does not answer within %d s".formatted(TIMEOUT.toSeconds()));
        }
        if (!result.succeeded()) {
            throw new IOException("systemctl says: " + result.errors().strip().replace('\n', ' '));
        }
        return result.output();
    }
}
