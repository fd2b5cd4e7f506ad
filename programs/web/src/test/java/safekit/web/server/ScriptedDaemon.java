package safekit.web.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import safekit.api.Problem;
import safekit.core.protocol.local.BadLocalMessage;
import safekit.core.protocol.local.LocalCodec;
import safekit.core.protocol.local.LocalDecoder;
import safekit.core.protocol.local.LocalMessage;
import safekit.web.http.Json;

/** Stands for safeadmin. A test scripts the answer to an operation, or answers a request itself. */
final class ScriptedDaemon implements AutoCloseable {
    private final Path socket;
    private final ServerSocketChannel server;
    private final List<SocketChannel> connections = new CopyOnWriteArrayList<>();
    private final Map<String, Consumer<Call>> scripts = new ConcurrentHashMap<>();
    private final Map<String, BlockingQueue<Call>> received = new ConcurrentHashMap<>();

    /** A request that has arrived. */
    record Call(LocalMessage.Request request, SocketChannel channel, CountDownLatch closed) {
        List<String> words() {
            return request.arguments();
        }

        Map<String, String> envelope() {
            return request.environment();
        }

        String value(String key) {
            return words().stream()
                    .filter(word -> word.startsWith(key + "="))
                    .map(word -> word.substring(key.length() + 1))
                    .findFirst()
                    .orElse("");
        }

        /** Writes all at once, since the service hangs up as soon as it has read a problem. */
        void send(LocalMessage... messages) {
            try {
                var buffers = new ByteBuffer[messages.length];
                for (int i = 0; i < messages.length; i++) {
                    buffers[i] = LocalCodec.encode(messages[i]);
                }
                while (buffers[buffers.length - 1].hasRemaining()) {
                    channel.write(buffers);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (BadLocalMessage e) {
                throw new AssertionError(e);
            }
        }

        void accept() {
            send(LocalMessage.Output.of(2, ""));
        }

        /** Sends a line: a string as it is, anything else as JSON. */
        void emit(Object item) {
            send(line(item));
        }

        private static LocalMessage line(Object item) {
            String json =
                    item instanceof String text
                            ? text
                            : new String(Json.write(item), StandardCharsets.UTF_8);
            return LocalMessage.Output.of(1, json + "\n");
        }

        void reply(Object result) {
            send(line(result), new LocalMessage.Exit(0));
        }

        void fail(Problem problem) {
            send(
                    LocalMessage.Output.of(2, "Error: " + problem.text() + "\n"),
                    line(Map.of("problem", problem)),
                    new LocalMessage.Exit(1));
        }

        boolean isClosedSoon() throws InterruptedException {
            return closed.await(120, TimeUnit.SECONDS);
        }
    }

    ScriptedDaemon(Path socket) throws IOException {
        this.socket = socket;
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        server.bind(UnixDomainSocketAddress.of(socket), 400);
        Thread.ofPlatform().daemon().start(this::acceptAll);
    }

    void on(String operation, Consumer<Call> script) {
        scripts.put(operation, script);
    }

    void answer(String operation, Object result) {
        on(operation, call -> call.reply(result));
    }

    /** Waits for the next request for this operation. */
    Call next(String operation) throws InterruptedException {
        return Objects.requireNonNull(
                calls(operation).poll(120, TimeUnit.SECONDS), "no request for " + operation);
    }

    BlockingQueue<Call> calls(String operation) {
        return received.computeIfAbsent(operation, _ -> new LinkedBlockingQueue<>());
    }

    private void acceptAll() {
        try {
            while (true) {
                SocketChannel channel = server.accept();
                connections.add(channel);
                Thread.ofPlatform().daemon().start(() -> serve(channel));
            }
        } catch (IOException e) {
            if (server.isOpen()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void serve(SocketChannel channel) {
        var closed = new CountDownLatch(1);
        var decoder = new LocalDecoder();
        ByteBuffer input = ByteBuffer.allocate(65536);
        try (channel) {
            while (channel.read(input.clear()) >= 0) {
                decoder.add(input.flip());
                if (decoder.next() instanceof LocalMessage.Request request) {
                    var call = new Call(request, channel, closed);
                    calls(call.words().getFirst()).add(call);
                    scripts.getOrDefault(call.words().getFirst(), _ -> {}).accept(call);
                }
            }
            closed.countDown();
        } catch (IOException | UncheckedIOException _) {
            closed.countDown();
        } catch (BadLocalMessage e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        Files.deleteIfExists(socket);
        for (SocketChannel each : connections) {
            each.close();
        }
    }
}
