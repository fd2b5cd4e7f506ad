package safekit.node.admin.web.gateway;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import safekit.api.web.Envelope;
import safekit.core.protocol.local.LocalMessage;
import safekit.core.protocol.local.LocalMessage.Exit;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.node.admin.platform.operation.Json;
import safekit.node.home.Home;
import safekit.node.local.LocalConnection;

/** Sends requests to the gateway's socket, as safewebserver does for one client. */
public record WebClient(Home home, Map<String, String> envelope) {
    public WebClient(Home home) {
        this(home, Map.of(Envelope.ADDRESS, "10.0.0.5"));
    }

    public WebClient with(String key, String value) {
        var changed = new HashMap<>(envelope);
        changed.put(key, value);
        return new WebClient(home, changed);
    }

    /** The standard output of a request. */
    public record Reply(String out) {
        /** The code of the problem, or OK. */
        public String code() throws IOException {
            List<String> lines = out.lines().toList();
            return Json.readObject(lines.getLast()).get("problem") instanceof Map<?, ?> problem
                    ? String.valueOf(problem.get("code"))
                    : "OK";
        }

        public String member(String name) throws IOException {
            return String.valueOf(Json.readObject(out).get(name));
        }
    }

    public Request request(String... words) {
        var all = new ArrayList<>(List.of(words));
        all.add("output=json");
        return new Request("root", "/etc", envelope, all);
    }

    public LocalConnection connect() throws IOException {
        return LocalConnection.to(home.var().resolve(Envelope.SOCKET));
    }

    /** Sends a request on a new connection, and does not wait for the answer. */
    public LocalConnection send(String... words) throws IOException {
        LocalConnection connection = connect();
        connection.send(request(words));
        return connection;
    }

    public Reply ask(String... words) throws IOException {
        try (LocalConnection connection = send(words)) {
            return reply(connection);
        }
    }

    public String code(String... words) throws IOException {
        return ask(words).code();
    }

    /** Reads until the end of an answer. */
    public static Reply reply(LocalConnection connection) throws IOException {
        var out = new StringBuilder();
        for (LocalMessage next = connection.receive();
                !(next instanceof Exit);
                next = connection.receive()) {
            if (!(next instanceof Output output)) {
                throw new IOException("the connection ended before the answer");
            }
            out.append(output.stream() == 1 ? output.text() : "");
        }
        return new Reply(out.toString());
    }

    public WebClient login(String user, String password) throws IOException {
        return with(
                Envelope.SESSION,
                ask("web login", "name=" + user, "password=" + password).member("token"));
    }
}
