package safekit.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.protocol.local.BadLocalMessage;
import safekit.core.protocol.local.LocalCodec;
import safekit.core.protocol.local.LocalDecoder;
import safekit.core.protocol.local.LocalMessage;
import safekit.core.protocol.local.LocalMessage.Exit;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Poll;

/**
 * Sends one request to safeadmin and passes on its output and exit code. safeadmin acknowledges
 * each request at once; from then on there is no time limit, because some commands wait.
 */
final class Client {
    private static final int TIMEOUT_SECONDS = 10;
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);

    /** The longest path of a socket, in bytes, that Java accepts. */
    private static final int MAX_PATH_BYTES = 106;

    private final Path socket;
    private final LocalDecoder decoder = new LocalDecoder();
    private final ByteBuffer piece = ByteBuffer.allocate(65_536);

    /**
     * Whether the last attempt to connect has failed. On a busy machine the first one takes
     * seconds.
     */
    private volatile boolean absent;

    Client(Path socket) {
        this.socket = socket;
    }

    /** Thrown when safeadmin does not answer. */
    static final class NotRunning extends Exception {
        private static final long serialVersionUID = 1;

        NotRunning() {
            super(CommandText.SAFEADMIN_NOT_RUNNING);
        }
    }

    /**
     * Sends the request and returns the exit code. Waits up to ten seconds for a daemon that does
     * not run or hangs.
     */
    int ask(Request request) throws IOException, NotRunning, InterruptedException {
        return ask(request, Terminal.OUT);
    }

    /** Like {@link #ask(Request)}, and writes the standard output to {@code out}. */
    int ask(Request request, OutputStream out)
            throws IOException, NotRunning, InterruptedException {
        var accepted = new FutureTask<>(() -> deliver(request));
        Thread.ofPlatform().daemon().start(accepted);
        try (SocketChannel channel = await(accepted)) {
            return answer(
                    channel,
                    output -> print(output.bytes(), output.stream() == 1 ? out : Terminal.ERR));
        } catch (BadLocalMessage e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Thrown when the program behind a pipe reads no more, as {@code head} does. */
    static final class ReaderLeft extends IOException {
        private static final long serialVersionUID = 1;

        ReaderLeft(IOException cause) {
            super(cause);
        }
    }

    static void print(byte[] bytes, OutputStream to) throws IOException {
        try {
            to.write(bytes);
        } catch (IOException failed) {
            // Java reports the errno only as text, so in another locale this is an ordinary error.
            throw "Broken pipe".equals(failed.getMessage()) ? new ReaderLeft(failed) : failed;
        }
    }

    /** Receives the output of a command. */
    @FunctionalInterface
    interface Sink {
        void accept(Output output) throws IOException;
    }

    /** Sends the request to a safeadmin that runs at this moment, and returns the exit code. */
    int askNow(Request request, Sink sink) throws IOException, NotRunning {
        SocketChannel channel = connect();
        if (channel == null) {
            throw new NotRunning();
        }
        try (channel) {
            send(channel, request);
            return answer(channel, sink);
        } catch (BadLocalMessage e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @SuppressWarnings("IfChainToSwitch")
    private int answer(SocketChannel channel, Sink sink) throws IOException, BadLocalMessage {
        while (true) {
            LocalMessage message = decoder.next();
            // Not a switch over types: linking one generates a class, which takes milliseconds.
            if (message == null) {
                read(channel);
            } else if (message instanceof Output output) {
                sink.accept(output);
            } else if (message instanceof Exit exit) {
                return exit.code();
            } else {
                throw new IOException("safeadmin sent a request");
            }
        }
    }

    /**
     * Waits for safeadmin, and prints that it waits, with one more dot each second. When something
     * listens on the socket the daemon may only be slow: then the text is printed only if it does
     * not answer at all.
     */
    private SocketChannel await(FutureTask<SocketChannel> taken)
            throws IOException, NotRunning, InterruptedException {
        PrintStream out = System.out;
        String text = CommandText.WAITING_FOR_SAFEADMIN;
        int shown = 0;
        try {
            for (int left = TIMEOUT_SECONDS - 1; left >= 0; left--) {
                try {
                    return taken.get(1, TimeUnit.SECONDS);
                } catch (TimeoutException e) {
                    int end = absent ? text.length() - left : shown;
                    out.print(text.substring(shown, end));
                    out.flush();
                    shown = end;
                }
            }
            out.print(text.substring(shown));
            shown = text.length();
            throw new NotRunning();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            throw new IOException(cause == null ? null : cause.getMessage(), cause);
        } finally {
            if (shown > 0) {
                out.println();
            }
        }
    }

    /** Opens a channel on which safeadmin has begun to answer. Waits for that without a limit. */
    private SocketChannel deliver(Request request)
            throws IOException, BadLocalMessage, InterruptedException {
        SocketChannel channel = connect();
        while (channel == null) {
            absent = true;
            Poll.sleep(RETRY_INTERVAL);
            channel = connect();
        }
        absent = false;
        send(channel, request);
        read(channel);
        return channel;
    }

    private static void send(SocketChannel channel, Request request)
            throws IOException, BadLocalMessage {
        ByteBuffer bytes = LocalCodec.encode(request);
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    private void read(SocketChannel channel) throws IOException {
        if (channel.read(piece.clear()) < 0) {
            throw new IOException("safeadmin ended before its answer");
        }
        decoder.add(piece.flip());
    }

    /**
     * Connects to safeadmin. Returns null when nobody listens, because there is no socket or its
     * daemon has ended.
     */
    private @Nullable SocketChannel connect() throws IOException {
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            channel.connect(UnixDomainSocketAddress.of(socket));
            return channel;
        } catch (IOException e) {
            channel.close();
            if (e instanceof ConnectException || (fits() && Files.notExists(socket))) {
                return null;
            }
            throw new IOException("%s: %s".formatted(socket, e.getMessage()), e);
        }
    }

    /** Whether a socket can have this path at all. */
    private boolean fits() {
        return socket.toString().getBytes(StandardCharsets.UTF_8).length <= MAX_PATH_BYTES;
    }
}
