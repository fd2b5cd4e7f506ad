package safekit.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import safekit.core.base.ModuleState;
import safekit.core.local.LocalMessage.Request;
import safekit.core.message.CommandText;

/**
 * The {@code safekit} command. The first two arguments are SAFE and SAFEVAR, as the launcher found
 * them. Exit codes: 0 ok, 1 failure, 2 usage, 3 daemon not running (docs/manual/commands.md).
 */
public final class Main {
    static final int FAILURE = 1;
    static final int USAGE = 2;

    /** safeadmin does not run, or another node has not answered. */
    static final int NOT_RUNNING = 3;

    private static final String UPGRADE = "upgrade ";

    /** Commands that expand environment variables of the caller. */
    private static final Set<String> EXPANDING =
            Set.of("config", "confcheck", "module getports", "-E", "init");

    private Main() {}

    /** Runs one command. */
    public static void main(String[] arguments) throws InterruptedException {
        List<String> words = Arrays.asList(arguments);
        Path safe = Path.of(words.get(0));
        Path var = Path.of(words.get(1));
        System.exit(run(safe, var, OnNodes.normalize(words.subList(2, words.size()))));
    }

    private static int run(Path safe, Path var, List<String> arguments)
            throws InterruptedException {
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
            code = FAILURE; // The reader has what it wanted, so there is nothing to tell.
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
            System.err.print(Help.text(arguments));
            return USAGE;
        }
        if (Help.isAsked(arguments)) {
            System.out.print(Help.text(arguments));
            return 0;
        }
        if (arguments.getFirst().equals("-p")) {
            new Variables(safe, var).print();
            return 0;
        }
        List<String> command = OnNodes.command(arguments);
        String unavailable = CommandTable.unavailable(command);
        if (!unavailable.isEmpty()) {
            System.err.println("Error: " + unavailable + " is not available in this version");
            return FAILURE;
        }
        Path socket = var.resolve("safeadmin.sock");
        Request request = request(arguments, command);
        if (request.arguments().getFirst().startsWith(UPGRADE)) {
            return upgrade(socket, request.arguments());
        }
        boolean asks =
                request.arguments().getFirst().equals("init")
                        && !request.arguments().contains("yes=on")
                        && !arguments.getFirst().equals("-H");
        return asks ? new Questions(socket).ask(request) : new Client(socket).ask(request);
    }

    /**
     * Runs {@code upgrade plan} or {@code upgrade run} in this process, because safeadmin restarts
     * meanwhile.
     */
    private static int upgrade(Path socket, List<String> words)
            throws UsageError, IOException, Client.NotRunning {
        if (words.stream().anyMatch(each -> each.startsWith("nodes="))) {
            throw new UsageError("upgrade concerns all nodes: give it without -H");
        }
        var run =
                new UpgradeRun(
                        new ClusterNodes(() -> new Client(socket)),
                        UpgradeRun.Clock.REAL,
                        System.out,
                        System.err,
                        words.contains("interrupt=on"));
        if (words.getFirst().equals(UPGRADE + "plan")) {
            return run.plan();
        }
        return run.run(
                words.contains("yes=on")
                        ? null
                        : new BufferedReader(
                                new InputStreamReader(System.in, Charset.defaultCharset())));
    }

    /**
     * @param command the arguments without those that name nodes
     */
    private static Request request(List<String> arguments, List<String> command) throws UsageError {
        Shape shape = CommandTable.find(command);
        List<String> words = new ArrayList<>(List.of(shape.verb()));
        words.addAll(new Usage(shape).read(command, System.getenv()));
        words.addAll(OnNodes.option(arguments));
        words.add("text=" + String.join(" ", arguments));
        words.add("pid=" + ProcessHandle.current().pid());
        Map<String, String> environment =
                EXPANDING.contains(shape.verb()) ? new TreeMap<>(System.getenv()) : Map.of();
        return new Request("", System.getProperty("user.dir", "/"), environment, words);
    }
}
