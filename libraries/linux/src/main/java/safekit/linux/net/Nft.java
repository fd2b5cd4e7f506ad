package safekit.linux.net;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import safekit.linux.process.Program;

/**
 * Reads and changes packet filters of the calling thread's network namespace, by the {@code nft}
 * command: the kernel's own coding of rules is not a documented interface. Each call blocks for
 * some 20 ms.
 */
public final class Nft {
    private static final List<String> PLACES =
            List.of("/usr/sbin/nft", "/sbin/nft", "/usr/bin/nft");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private Nft() {}

    /** Whether the command is installed. */
    public static boolean installed() {
        return program().isPresent();
    }

    /** Carries out a file of commands as one transaction; fails in nft's words. */
    public static void load(String commands) throws IOException {
        run(commands, "-f", "-");
    }

    /** Asks the kernel whether it would accept these commands; changes nothing. */
    public static void check(String commands) throws IOException {
        run(commands, "-c", "-f", "-");
    }

    /** Returns what {@code nft list} prints of an object, for instance {@code map netdev t m}. */
    public static String list(String what) throws IOException {
        return run("", ("list " + what).split(" ", -1));
    }

    /** Returns what {@code nft --version} prints; empty if it cannot be run. */
    public static String version() {
        try {
            return run("", "--version").strip();
        } catch (IOException unusable) {
            return "";
        }
    }

    private static String run(String input, String... words) throws IOException {
        var command = new ArrayList<String>();
        command.add(
                program()
                        .orElseThrow(
                                () -> new IOException("the command nft (nftables) is missing")));
        command.addAll(List.of(words));
        return run(command, input, TIMEOUT);
    }

    /** Runs the command and returns its output. It is killed when the timeout has passed. */
    static String run(List<String> command, String input, Duration timeout) throws IOException {
        Program.Result nft = Program.of(command).input(input).mergeErrors().run(timeout);
        if (nft.killed()) {
            throw new IOException(
                    "nft did not finish within %d ms and was killed; is the machine overloaded?"
                            .formatted(timeout.toMillis()));
        }
        if (!nft.succeeded()) {
            throw new IOException(
                    nft.output().isBlank()
                            ? "nft ended with exit code %d and no message".formatted(nft.code())
                            : "nft refuses: " + nft.output().strip());
        }
        return nft.output();
    }

    private static Optional<String> program() {
        return PLACES.stream().filter(place -> Files.isExecutable(Path.of(place))).findFirst();
    }
}
