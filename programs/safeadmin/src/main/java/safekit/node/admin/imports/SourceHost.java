package safekit.node.admin.imports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.imports.SshLogin;
import safekit.linux.process.Program;

/**
 * Runs scripts as root on the machine that is copied, which may have no SafeKit.
 *
 * @param scripts their directory on this node
 * @param name the machine's name for the administrator
 * @param login null if it is this node
 */
record SourceHost(Path scripts, String name, @Nullable SshLogin login) {
    private static final int SSH_HAS_FAILED = 255;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /**
     * @param from empty for this node
     */
    static SourceHost of(Path scripts, String from) throws IOException, CommandFailed {
        if (from.isEmpty()) {
            return new SourceHost(scripts, NodeTools.hostName(), null);
        }
        SshLogin login = SshLogin.parse(from).orElse(null);
        if (login == null) {
            throw CommandFailed.invalid(
                    "FROM needs HOST or USER@HOST. Put another port or key into root's ~/.ssh/config");
        }
        return new SourceHost(scripts, login.host(), login);
    }

    /** Explains what the administrator must set up before the first connection. */
    void requireLogin() throws IOException, CommandFailed {
        if (login == null) {
            return;
        }
        if (!NodeTools.has("ssh")) {
            throw new CommandFailed(
                            Code.UNSUPPORTED, "ssh is not installed on " + NodeTools.hostName())
                    .advise(
                            "run there: %s",
                            NodeTools.has("dnf")
                                    ? "dnf install openssh-clients"
                                    : "apt-get install openssh-client");
        }
        Program.Result result = NodeTools.program(command(List.of("true"))).run(TIMEOUT);
        if (!result.succeeded()) {
            throw new CommandFailed(
                            Code.UNREACHABLE,
                            "root on %s cannot run commands as root on %s without a password"
                                    .formatted(NodeTools.hostName(), name))
                    .because(NodeTools.reason(result))
                    .advise("run here: %s", "ssh-copy-id " + login.target());
        }
    }

    /** The command that runs the script from its standard input there. */
    List<String> shell(List<String> arguments) {
        var words = new ArrayList<>(List.of("sh", "-s", "--"));
        words.addAll(arguments);
        return command(words);
    }

    private List<String> command(List<String> words) {
        return login == null ? words : login.command(words);
    }

    /** Returns the output of a script that needs little time. */
    String run(String script, List<String> arguments) throws IOException, CommandFailed {
        return run(script, arguments, TIMEOUT, () -> false);
    }

    String run(String script, List<String> arguments, Duration timeout, BooleanSupplier cancelled)
            throws IOException, CommandFailed {
        return feed(script, shell(arguments), arguments.getFirst(), timeout, cancelled);
    }

    /** Puts a copy of a script where the hold finds it without this node. */
    void install(String script, String module) throws IOException, CommandFailed {
        String store =
                "umask 077 && mkdir -p \"${0%/*}\" && cat >\"$0.new\" && mv -T \"$0.new\" \"$0\"";
        String file = "/run/safekit-import-%s/%s".formatted(module, script);
        String _ =
                feed(
                        script,
                        command(List.of("sh", "-c", store, file)),
                        "install",
                        TIMEOUT,
                        () -> false);
    }

    private String feed(
            String script,
            List<String> command,
            String action,
            Duration timeout,
            BooleanSupplier cancelled)
            throws IOException, CommandFailed {
        Program.Result result =
                NodeTools.program(command)
                        .input(Files.readAllBytes(scripts.resolve(script)))
                        .run(timeout, () -> !cancelled.getAsBoolean());
        if (result.succeeded()) {
            return result.output();
        }
        if (cancelled.getAsBoolean()) {
            throw new CommandFailed(Code.CANCELLED, "the job was cancelled");
        }
        if (login != null && result.code() == SSH_HAS_FAILED) {
            throw new CommandFailed(Code.UNREACHABLE, name + " does not answer")
                    .because(NodeTools.reason(result))
                    .advise("if it is off, power it on");
        }
        throw new CommandFailed(
                        Code.FAILED, "%s %s has failed on %s".formatted(script, action, name))
                .because(NodeTools.reason(result));
    }
}
