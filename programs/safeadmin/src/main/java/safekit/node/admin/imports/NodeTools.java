package safekit.node.admin.imports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.imports.Destination;
import safekit.linux.file.FileTree;
import safekit.linux.file.VolumeSpace;
import safekit.linux.process.Program;
import safekit.node.home.Home;

/** Runs the programs of this node for an import. */
final class NodeTools {
    static final Map<String, String> ENVIRONMENT =
            Map.of(
                    "PATH",
                    System.getenv().getOrDefault("PATH", "/usr/bin:/bin")
                            + ":/usr/local/sbin:/usr/sbin:/sbin",
                    "LC_ALL",
                    "C.UTF-8",
                    "DOCKER_HOST",
                    "unix:///run/docker.sock");

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private NodeTools() {}

    /** A program that is not installed ends with the code 127. */
    static Program program(List<String> command) {
        return Program.of("env").arguments(command).environment(ENVIRONMENT).withoutOomProtection();
    }

    static Program.Result run(String... command) throws IOException {
        return program(List.of(command)).run(TIMEOUT);
    }

    /** The lines of its output. Fails if the program does. */
    static List<String> lines(String... command) throws IOException {
        Program.Result result = run(command);
        if (!result.succeeded()) {
            throw failure(command[0], result);
        }
        return result.output().lines().toList();
    }

    static IOException failure(String program, Program.Result result) {
        return new IOException(program + " has failed: " + reason(result));
    }

    static String reason(Program.Result result) {
        String errors = lastLines(result.errors());
        if (result.killed()) {
            return "it has not ended in time";
        }
        return errors.isEmpty() ? "exit code " + result.code() : errors;
    }

    static String lastLines(String output) {
        return CommandText.tail(
                output.lines().filter(line -> !line.isBlank()).map(NodeTools::printable).toList(),
                " / ");
    }

    /** The source has chosen the names in these lines. */
    static String printable(String line) {
        return line.replaceAll("[\\p{Cc}&&[^\\t]]", "?");
    }

    static boolean has(String program) throws IOException {
        return run("sh", "-c", "command -v \"$0\"", program).succeeded();
    }

    static String hostName() throws IOException {
        return lines("uname", "-n").getFirst();
    }

    /**
     * Why a function of SAFEBIN/trust rejects a path; empty if it does not. The module's scripts
     * apply the same functions at each start, so a plan must not judge differently.
     */
    static List<String> distrust(Home home, String function, String path) throws IOException {
        String trust = home.bin().resolve("trust").toString();
        Program.Result result = run("sh", "-c", ". \"$0\" && \"$@\"", trust, function, path);
        if (result.killed()) {
            throw failure(function, result);
        }
        return result.succeeded() ? List.of() : List.of(result.errors().strip());
    }

    /** On the volume of a path, which need not exist. */
    static long freeBytes(String path) throws IOException {
        Path existing = Path.of("/").resolve(path);
        while (!Files.exists(existing)) {
            existing = FileTree.parent(existing);
        }
        return VolumeSpace.of(existing).freeBytes();
    }

    static Destination destination(Home home, String directory) throws IOException {
        boolean isEmpty = true;
        if (Files.isDirectory(Path.of(directory))) {
            try (Stream<Path> entries = Files.list(Path.of(directory))) {
                isEmpty = entries.allMatch(each -> each.endsWith("lost+found"));
            }
        }
        return new Destination(
                hostName(),
                lines("uname", "-m").getFirst(),
                has("rsync"),
                distrust(home, "require_root_only", directory),
                isEmpty,
                freeBytes(directory));
    }
}
