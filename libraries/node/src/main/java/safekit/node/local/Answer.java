package safekit.node.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.core.protocol.local.LocalMessage.Request;

/** The answer to a request, while it is written. Thread-safe. */
public final class Answer {
    private static final int PIECE = 65_536;

    private final MessageChannel connection;
    private final Caller caller;
    private volatile boolean abandoned;

    /** Writes to this connection, for this caller. */
    public Answer(MessageChannel connection, Caller caller) {
        this.connection = connection;
        this.caller = caller;
    }

    /** Knows who sent the request. */
    @FunctionalInterface
    public interface Caller {
        /** The name of the user. */
        String user() throws IOException;
    }

    /** Tells the caller that its request has arrived, so that it goes on waiting. */
    public void acknowledge() {
        pass(new Output(1, new byte[0]));
    }

    /** Writes a line to the caller's standard output. */
    public void line(String text) {
        bytes(1, (text + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Writes a line to the caller's standard error. */
    public void error(String text) {
        bytes(2, (text + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Passes on the output of another program or process as it is. */
    public void pass(Output output) {
        if (abandoned) {
            return;
        }
        try {
            connection.send(output);
        } catch (IOException e) {
            abandoned = true;
        }
    }

    /** Writes bytes to the caller's standard output (1) or standard error (2). */
    public void bytes(int stream, byte[] bytes) {
        for (int at = 0; at < bytes.length; at += PIECE) {
            int end = Math.min(bytes.length, at + PIECE);
            pass(new Output(stream, Arrays.copyOfRange(bytes, at, end)));
        }
    }

    /** The name of the user who sent the request. A name service may be asked for it. */
    public String peer() throws IOException {
        return caller.user();
    }

    /** Whether the caller has gone and waits for no answer. */
    public boolean isAbandoned() {
        return abandoned;
    }

    /** Notes that the caller waits for no answer any more. */
    public void abandon() {
        abandoned = true;
    }

    public interface Handler {
        /**
         * Answers a request and returns its exit code. Many threads may call it at the same time.
         */
        int answer(Request request, Answer answer) throws IOException;
    }
}
