package safekit.node.admin.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import safekit.api.Caller;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem;
import safekit.api.catalog.SupportOperations;
import safekit.api.config.ArchivePiece;
import safekit.api.support.SavedFiles;
import safekit.core.protocol.local.LocalMessage;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Poll;
import safekit.linux.process.OomProtection;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.operation.Json;
import safekit.node.home.Home;
import safekit.node.local.ThreadDumps;

/** Passes requests from safeadmin to a collector process, and relays its answer. Thread-safe. */
public final class SupportFeature implements Feature {
    /** Collectors that hang on a disk count too, because they keep their memory. */
    private static final int MAX_COLLECTORS = 6;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    private final Home home;
    private final List<Process> collectors = new ArrayList<>();

    /** The JSON form of a failed request. */
    public record Failure(Problem problem) {}

    public SupportFeature(Home home) {
        this.home = home;
    }

    @Override
    public void register(Handlers handlers) {
        handlers.add(SupportOperations.SNAPSHOT, this::save);
        handlers.add(SupportOperations.DUMP, this::save);
        handlers.add(SupportOperations.LOGSAVE, this::save);
        handlers.addStream(SupportOperations.DOWNLOAD, this::stream);
        handlers.addStream(SupportOperations.NODE_SNAPSHOT, this::stream);
        handlers.add(SupportOperations.THREADS, _ -> ThreadDumps.ofThisProcess());
    }

    private SavedFiles save(Call call) throws IOException, CommandFailed {
        var results = new ArrayList<SavedFiles>();
        delegate(call, SavedFiles.class, results::add);
        return results.getFirst();
    }

    private void stream(Call call, Consumer<ArchivePiece> pieces)
            throws IOException, CommandFailed {
        delegate(call, ArchivePiece.class, pieces);
    }

    private <R extends Record> void delegate(Call call, Class<R> type, Consumer<R> results)
            throws IOException, CommandFailed {
        Process process = startCollector();
        var errors = new StringBuilder();
        var line = new ByteArrayOutputStream();
        try (InputStream diagnostics = process.getErrorStream();
                var pipes =
                        new PipeChannel(
                                process.getInputStream(),
                                process.getOutputStream(),
                                () -> awaitOutput(process, call))) {
            pipes.send(request(call));
            LocalMessage next = pipes.receive();
            for (; next instanceof LocalMessage.Output output; next = pipes.receive()) {
                if (output.stream() == 1) {
                    line.writeBytes(output.bytes());
                    if (output.text().endsWith("\n")) {
                        results.accept(parse(line.toString(UTF_8), type));
                        line.reset();
                    }
                } else if (output.text().startsWith("Warning: ")) {
                    call.warn(output.text().stripTrailing());
                } else {
                    errors.append(output.text());
                }
            }
            if (!(next instanceof LocalMessage.Exit exit) || exit.code() != 0) {
                errors.append(new String(diagnostics.readNBytes(diagnostics.available()), UTF_8));
                throw new CommandFailed(Problem.Code.FAILED, "the collector has failed")
                        .because(errors.toString().lines().findFirst().orElse("it was killed"));
            }
        }
    }

    /** Only a local user can own the file that the collector writes. */
    private static Request request(Call call) {
        String owner = call.caller().origin() == Caller.Origin.LOCAL ? call.caller().user() : "";
        Request request = call.request(call.arguments().with(Common.OUTPUT, "json"));
        return new Request(owner, request.directory(), Map.of(), request.arguments());
    }

    private static <R extends Record> R parse(String json, Class<R> type)
            throws IOException, CommandFailed {
        if (json.startsWith("{\"problem\":")) {
            throw new CommandFailed(
                    Objects.requireNonNull(Json.read(Failure.class, json).problem()));
        }
        return Json.read(type, json);
    }

    private synchronized Process startCollector() throws IOException, CommandFailed {
        collectors.removeIf(each -> !each.isAlive());
        if (collectors.size() >= MAX_COLLECTORS) {
            throw new CommandFailed(Problem.Code.BUSY, "too many dumps and snapshots are running")
                    .advise("try again in a minute, or run the command as root on that node");
        }
        String program = home.bin().resolve("collector").toString();
        List<String> command = List.of(program, home.safe().toString(), home.var().toString());
        Process process = new ProcessBuilder(OomProtection.unprotected(command)).start();
        collectors.add(process);
        return process;
    }

    /**
     * Polls, because the pipe of a process that hangs in the kernel stays open even after a kill.
     */
    private static void awaitOutput(Process process, Call call) throws IOException {
        if (!Poll.until(
                SupportOperations.MAX_SILENCE, POLL_INTERVAL, () -> isReadable(process, call))) {
            process.toHandle().destroyForcibly();
            throw new IOException(
                    "the collector has not answered for %d s"
                            .formatted(SupportOperations.MAX_SILENCE.toSeconds()));
        }
    }

    private static boolean isReadable(Process process, Call call) throws IOException {
        boolean readable = process.getInputStream().available() > 0 || !process.isAlive();
        if (!readable && call.isCancelled()) {
            throw new IOException("the request was cancelled");
        }
        return readable;
    }
}
