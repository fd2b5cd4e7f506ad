package safekit.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Operation;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Problem;
import safekit.api.catalog.InitOperations;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.message.CommandText;
import tools.jackson.jr.ob.JSON;

/**
 * Runs {@code safekit -H URL COMMAND} on servers of another cluster, one after the other. The
 * output has the same form as for nodes of this cluster. No other command loads this class.
 */
record OtherCluster(
        Path safe,
        Map<String, String> environment,
        Duration silence,
        OutputStream out,
        OutputStream err) {

    static OtherCluster ofThisProcess(Path safe) {
        return new OtherCluster(
                safe, System.getenv(), Duration.ofSeconds(60), Terminal.OUT, Terminal.ERR);
    }

    /** Whether this value of {@code -H} names a server of another cluster. */
    static boolean isNamed(String list, Path var) throws IOException {
        boolean hasKey =
                System.getenv(WebClient.KEY) != null || System.getenv(WebClient.KEY_FILE) != null;
        return ServerUrls.leavesCluster(list, var, hasKey);
    }

    /**
     * @param request the operation's name and its {@code key=value} words, as for safeadmin
     * @return the highest exit code of the servers
     */
    int run(String list, Operation<?> operation, List<String> request)
            throws UsageError, IOException, InterruptedException {
        List<String> words =
                request.stream().filter(word -> !word.matches("(?s)(nodes|text|pid)=.*")).toList();
        List<URI> servers = ServerUrls.parse(list);
        refuseLocal(operation, words);
        boolean stream = operation.kind() == Operation.Kind.STREAM;
        if (stream && servers.size() > 1) {
            throw new UsageError(operation.name() + " does not end, so it follows one URL only");
        }
        boolean json = words.contains("output=json");
        var entries = new ArrayList<Map<String, Object>>();
        int worst = 0;
        try (var client = new WebClient(safe, environment, silence)) {
            for (URI server : servers) {
                if (!json) {
                    line(out, CommandText.server(server.toString()));
                }
                var collected = new ByteArrayOutputStream();
                Outcome outcome = ask(client, server, words, json && !stream ? collected : out);
                entries.add(outcome.entry(server, collected.toString(StandardCharsets.UTF_8)));
                worst = Math.max(worst, outcome.exitCode());
            }
        }
        if (json && !stream) {
            line(out, JSON.std.asString(Map.of("nodes", entries)));
        }
        return worst;
    }

    private static void refuseLocal(Operation<?> operation, List<String> words) throws UsageError {
        String name = operation.name();
        if (name.equals("-E") || name.equals("-G")) {
            throw new UsageError(
                    name
                            + " copies this cluster's configuration, so it cannot take the URL of another cluster: copy the files to one of its nodes, and run it there with -H \"*\"");
        }
        if (words.contains(Syntax.WATCH.key() + "=on")) {
            throw new UsageError("--watch does not work with a URL: use the program watch instead");
        }
        if (operation.is(Trait.CLIENT_SIDE) || name.equals(InitOperations.INIT.name())) {
            throw new UsageError(name + " does not work with a URL: run it on that node");
        }
        for (Parameter<?> each : operation.parameters()) {
            if (each.type() == Parameter.Type.PATH
                    && words.stream().anyMatch(word -> word.startsWith(each.key() + "="))) {
                throw new UsageError(
                        "%s with a file (%s) does not work with a URL: run it on that node, or use the REST API"
                                .formatted(name, Syntax.written(each)));
            }
        }
    }

    private record Outcome(int exitCode, @Nullable Problem problem) {
        /** An entry of {@link safekit.api.cluster.NodeResults}. */
        Map<String, Object> entry(URI server, String output) {
            var entry = new LinkedHashMap<String, Object>();
            entry.put("node", server.toString());
            entry.put("exitCode", exitCode);
            Map<String, Object> json = WebClient.objectOrEmpty(output);
            if (problem != null) {
                entry.put("problem", problem);
            } else if (json.keySet().equals(Set.of("problem"))) {
                entry.putAll(json);
            } else if (json.isEmpty() && !output.strip().equals("{}")) {
                entry.put("text", output);
            } else {
                entry.put("result", json);
            }
            return entry;
        }
    }

    private Outcome ask(WebClient client, URI server, List<String> words, OutputStream stdout)
            throws IOException, InterruptedException {
        try {
            int code =
                    client.run(
                            server,
                            words,
                            (stream, bytes) -> Client.print(bytes, stream == 1 ? stdout : err));
            return new Outcome(code, null);
        } catch (CommandFailed e) {
            line(err, "Error: " + e.sentence());
            boolean exitsWithState = words.getFirst().equals("state") && words.contains("quiet=on");
            return new Outcome(exitsWithState ? ModuleState.NO_STATE : e.exitCode(), e.problem());
        }
    }

    private static void line(OutputStream to, String text) throws IOException {
        Client.print((text + "\n").getBytes(StandardCharsets.UTF_8), to);
    }
}
