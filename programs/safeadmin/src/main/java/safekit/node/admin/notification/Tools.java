package safekit.node.admin.notification;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import safekit.core.diagnostics.notification.Spool;
import safekit.linux.concurrent.Deadline;
import safekit.linux.process.Program;
import safekit.node.admin.platform.operation.Json;
import safekit.node.home.Home;

/** Runs the programs of the part {@code notifier}, whose libraries safeadmin does not load. */
record Tools(Home home) {
    static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** Creates the user of safenotif and its directories, and gives it the current passphrases. */
    void prepare() throws IOException {
        String _ = run("", "safenotif", List.of("--prepare"));
    }

    String encrypt(String secret) throws IOException {
        return run(secret, "safeenc", List.of("-e"));
    }

    String decrypt(String encrypted) throws IOException {
        return run(encrypted, "safeenc", List.of("-d"));
    }

    /** Sends a test message to these targets, as the user of safenotif. */
    List<Spool.TestResult> test(List<String> targets) throws IOException {
        var arguments = new ArrayList<>(List.of("--test"));
        arguments.addAll(targets);
        var results = new ArrayList<Spool.TestResult>();
        for (String line : run("", "safenotif", arguments).lines().toList()) {
            results.add(Json.read(Spool.TestResult.class, line));
        }
        return results;
    }

    private String run(String input, String program, List<String> arguments) throws IOException {
        String path = home.bin().resolve(program).toString();
        Program.Result result =
                Program.of("timeout", "-k", "5", String.valueOf(TIMEOUT.toSeconds()), path)
                        .arguments(arguments)
                        .environment(Map.of("SAFEVAR", home.var().toString()))
                        .withoutJavaOptions()
                        .input(input)
                        .run(Deadline.UNLIMITED);
        if (!result.succeeded()) {
            String end = result.code() == 124 ? "timeout" : "exit code " + result.code();
            String cause = result.errors().lines().findFirst().orElse(end);
            throw new IOException(program + " failed: " + cause.replaceFirst("^Error: ", ""));
        }
        return result.output();
    }
}
