package safekit.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import safekit.api.Operation;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.catalog.CleanupOperations;
import safekit.api.catalog.InitOperations;
import safekit.api.catalog.ServiceOperations;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.protocol.local.LocalMessage.Request;

/**
 * The {@code safekit} command. The first two arguments are SAFE and SAFEVAR, as the launcher found
 * them. Exit codes: 0 ok, 1 failure, 2 usage, 3 daemon not running (docs/manual/commands.md).
 */
public final class Main {
    static final int FAILURE = 1;
    static final int USAGE = 2;

    /** safeadmin is not running, or another node has not answered. */
    static final int NOT_RUNNING = 3;

    private Main() {}

    /** Runs one command. */
    public static void main(String[] arguments) throws InterruptedException {
        new SocketWarmUp().start();
        List<String> words = Arrays.asList(arguments);
        Path safe = Path.of(words.get(0));
        Path var = Path.of(words.get(1));
        int code = run(safe, var, words.subList(2, words.size()));
        if (code != 0) {
            System.exit(code); // Slower than returning, because it looks for a logger first.
        }
    }

    private static int run(Path safe, Path var, List<String> typed) throws InterruptedException {
        boolean completing = !typed.isEmpty() && typed.getFirst().equals(Completion.OPTION);
        List<String> arguments = completing ? typed : OnNodes.normalize(typed);
        int code;
        try {
            return act(safe, var, arguments);
        } catch (UsageError e) {
            System.err.println("Error: " + e.getMessage());
            code = USAGE;
        } catch (Client.NotRunning e) {
            System.err.println(e.getMessage());
            if (arguments.getFirst().equals("status")) {
                System.err.println(
                        "Start it on this node: "
                                + CommandText.startSafeadmin(
                                        safe.toString(), path -> Files.exists(Path.of(path))));
            }
            code = NOT_RUNNING;
        } catch (Client.ReaderLeft e) {
            code = FAILURE; // The reader has what it wanted, so there is nothing to report.
        } catch (IOException e) {
            System.err.println("Error: " + e.getMessage());
            code = FAILURE;
        } catch (RuntimeException | Error e) {
            // When Java fails by itself it exits with 1, which would be read as a state.
            System.err.println("Error: internal error: " + e);
            code = FAILURE;
        }
        return isStateWord(arguments) ? ModuleState.NO_STATE : code;
    }

    /**
     * Whether the exit code of this command is a state, as with {@code state -lq}. Then a failure
     * must not end with a small number: it ends with 255, which is no state.
     */
    private static boolean isStateWord(List<String> arguments) {
        return arguments.contains("-lq")
                && (arguments.getFirst().equals("state")
                        || (arguments.size() > 2 && arguments.get(2).equals("state")));
    }

    private static int act(Path safe, Path var, List<String> arguments)
            throws UsageError, Client.NotRunning, IOException, InterruptedException {
        if (arguments.isEmpty()) {
            System.err.print(Help.overview());
            return USAGE;
        }
        switch (arguments.getFirst()) {
            case Completion.OPTION -> {
                var now = LocalDateTime.now(ZoneId.systemDefault());
                new Completion(new Installation(safe, var), now)
                        .after(arguments.subList(1, arguments.size()))
                        .forEach(System.out::println);
            }
            case "--version" -> {
                warnAboutRest(arguments);
                String version = Main.class.getPackage().getImplementationVersion();
                System.out.println(
                        "SafeKit " + Objects.requireNonNullElse(version, "(unpackaged)"));
            }
            default -> {
                if (Help.isAsked(arguments)) {
                    System.out.print(Help.text(arguments));
                } else if (arguments.getFirst().equals("-p")) {
                    warnAboutRest(arguments);
                    printVariables(safe, var);
                } else {
                    return execute(safe, var, arguments);
                }
            }
        }
        return 0;
    }

    private static void warnAboutRest(List<String> arguments) {
        if (arguments.size() > 1) {
            System.err.println(
                    "Warning: the arguments after " + arguments.getFirst() + " have no effect");
        }
    }

    /** Prints the shell assignments of {@code safekit -p}. */
    private static void printVariables(Path safe, Path var) {
        System.out.printf(
                "SAFE=\"%s\"%nSAFEVAR=\"%s\"%nSAFEBIN=\"%s\"%nSAFECONF=\"%s\"%n",
                safe, var, safe.resolve("private/bin"), safe.resolve("private/conf"));
        String module = System.getenv("SAFEMODULE");
        if (module != null) {
            Path active = safe.resolve("private/modules").resolve(module);
            System.out.printf(
                    "SAFEMODULE=\"%s\"%nSAFEUSERBIN=\"%s\"%nSAFEUSERCONF=\"%s\"%nSAFEUSERVAR=\"%s\"%n",
                    module,
                    active.resolve("bin"),
                    active.resolve("conf"),
                    var.resolve("modules").resolve(module));
        }
    }

    private static int execute(Path safe, Path var, List<String> arguments)
            throws UsageError, Client.NotRunning, IOException, InterruptedException {
        Path socket = var.resolve("safeadmin.sock");
        List<String> command = OnNodes.command(arguments);
        String obsolete = Commands.snmpAgentCommand(command);
        if (obsolete != null) {
            System.err.print(useSnmpd(obsolete, safe));
            return FAILURE;
        }
        Operation<?> operation = Commands.find(command);
        List<String> words = new ArrayList<>(List.of(operation.name()));
        words.addAll(new Usage(operation).read(command, System.getenv()));
        words.addAll(OnNodes.option(arguments));
        if (operation.name().startsWith("upgrade ") && operation.is(Trait.CLIENT_SIDE)) {
            return upgrade(socket, words);
        }
        if (operation.name().equals(CleanupOperations.UNINSTALL.name())) {
            // The launcher runs the valid forms itself.
            throw new UsageError(
                    "uninstall works on this node only, without -H: safekit uninstall [-all]");
        }
        if (operation.name().equals(ServiceOperations.SHELL.name())) {
            // The launcher runs the valid form itself.
            throw new UsageError(
                    "shell works on this node only, without -H, and -m comes first: safekit shell -m AM [COMMAND...]");
        }
        var secrets = new Secrets(operation);
        Parameter<?> password = secrets.missing(words);
        if (password != null) {
            words.add(password.key() + "=" + secrets.ask(password, Terminal.isInput(), System.in));
        }
        secrets.askForDashes(words, Terminal.isInput(), System.in);
        if (Credentials.concern(operation)) {
            Credentials.addTo(words);
        }
        words.add("text=" + secrets.mask(arguments));
        words.add("pid=" + ProcessHandle.current().pid());
        boolean json = words.contains("output=json");
        if (operation.name().equals(InitOperations.INIT.name())
                && !words.contains("yes=on")
                && !arguments.getFirst().equals("-H")) {
            if (json) {
                throw new UsageError("init asks questions, so -o json needs --yes");
            }
            return new Questions(socket).ask(request(operation, words));
        }
        Terminal terminal = json ? Terminal.NONE : Terminal.current();
        words.addAll(terminal.requestWords());
        String urls = OnNodes.urls(arguments);
        if (urls != null && OtherCluster.isNamed(urls, var)) {
            return OtherCluster.ofThisProcess(safe).run(urls, operation, words);
        }
        if (!json && Consent.isNeeded(operation, words)) {
            return Consent.ask(socket, operation, request(operation, words));
        }
        if (Collector.runs(operation, arguments)) {
            return Collector.run(safe, var, request(operation, words));
        }
        if (words.remove(Syntax.WATCH.key() + "=on")) {
            return new StatusWatch(StatusWatch.Style.of(json, terminal), System.out, System.err)
                    .run(socket, request(operation, words));
        }
        return new Client(socket).ask(request(operation, words));
    }

    private static String useSnmpd(String command, Path safe) {
        return """
        Error: %s is obsolete on Linux, where the system's snmpd is the SNMP agent.
        Add this line to /etc/snmp/snmpd.conf, include that OID in a view, and restart snmpd:
            pass_persist .1.3.6.1.4.1.107.175.10 %s/snmp/bin/snmpsafekit
        Use systemctl to start, stop or enable snmpd. See the manual's page snmp.md.
        """
                .formatted(command, safe);
    }

    /**
     * Runs {@code upgrade plan} or {@code upgrade run} in this process, because safeadmin restarts
     * meanwhile.
     */
    private static int upgrade(Path socket, List<String> words)
            throws UsageError, IOException, Client.NotRunning {
        if (words.stream().anyMatch(each -> each.startsWith("nodes="))) {
            throw new UsageError("upgrade applies to all nodes: run it without -H");
        }
        var run =
                new UpgradeRun(
                        new ClusterNodes(socket),
                        UpgradeRun.Clock.REAL,
                        System.out,
                        System.err,
                        words.contains("interrupt=on"));
        if (words.getFirst().equals("upgrade plan")) {
            return run.plan(words.contains("output=json"));
        }
        return run.run(words.contains("yes=on") ? null : Terminal.lines(System.in));
    }

    private static Request request(Operation<?> operation, List<String> words) {
        Map<String, String> environment =
                operation.is(Trait.USES_ENVIRONMENT) ? new TreeMap<>(System.getenv()) : Map.of();
        return new Request("", System.getProperty("user.dir", "/"), environment, words);
    }
}
