package safekit.web.daemon;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Problem.Code;
import safekit.api.Result;
import safekit.core.protocol.local.BadLocalMessage;
import safekit.core.protocol.local.LocalCodec;
import safekit.core.protocol.local.LocalMessage;
import safekit.web.http.Exchange;
import safekit.web.http.HttpProblem;
import safekit.web.http.Json;

/** Sends requests to safeadmin, and keeps a few connections for reuse. Thread-safe. */
public final class Safeadmin implements AutoCloseable {
    private static final int MAX_IDLE = 8;

    private final Path socket;
    private final BlockingDeque<DaemonConnection> idle = new LinkedBlockingDeque<>(MAX_IDLE);
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(
                    1, Thread.ofPlatform().name("deadlines").daemon().factory());

    public Safeadmin(Path socket) {
        this.socket = socket;
        timer.setRemoveOnCancelPolicy(true);
    }

    /**
     * Prepares a request without a time limit.
     *
     * @param repeatable whether sending it twice would do no harm
     */
    public DaemonCall call(Map<String, String> envelope, List<String> words, boolean repeatable)
            throws HttpProblem {
        try {
            var request = new LocalMessage.Request("web", "/", envelope, words);
            return new DaemonCall(this, LocalCodec.encode(request), repeatable);
        } catch (BadLocalMessage e) {
            throw new HttpProblem(Code.TOO_LARGE, "the request is too large")
                    .because(String.valueOf(e.getMessage()));
        }
    }

    /** Prepares a request for a JSON answer, without a time limit. */
    public DaemonCall call(Map<String, String> envelope, Arguments<?> arguments)
            throws HttpProblem {
        boolean repeatable = arguments.operation().kind() == Operation.Kind.QUERY;
        return call(envelope, arguments.with(Common.OUTPUT, "json").words(), repeatable);
    }

    /** Prepares a client's request. It has the usual time limit, and ends if the client leaves. */
    public DaemonCall call(Exchange client, Map<String, String> envelope, Arguments<?> arguments)
            throws HttpProblem {
        DaemonCall call = call(envelope, arguments);
        call.setTimeout(client.limits().daemonTimeout());
        client.onDisconnect(call::abort);
        return call;
    }

    /** Runs an operation with the client's credential, and returns its result. */
    public <R extends Record & Result> R ask(Exchange client, Arguments<R> arguments)
            throws HttpProblem {
        byte[] json = fetch(client, client.envelope(), arguments);
        return Json.readAnswer(arguments.operation().resultType(), json);
    }

    /** Runs a client's request, and returns its result as JSON. */
    public byte[] fetch(Exchange client, Map<String, String> envelope, Arguments<?> arguments)
            throws HttpProblem {
        try (DaemonCall call = call(client, envelope, arguments)) {
            return call.result();
        }
    }

    DaemonConnection connect() throws IOException {
        return new DaemonConnection(socket);
    }

    @Nullable DaemonConnection takeIdle() {
        return idle.pollFirst();
    }

    void release(DaemonConnection connection) {
        if (!idle.offerFirst(connection)) {
            connection.close();
        }
    }

    Future<?> schedule(Duration delay, Runnable action) {
        return timer.schedule(action, delay.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        timer.shutdownNow();
        for (var each = takeIdle(); each != null; each = takeIdle()) {
            each.close();
        }
    }
}
