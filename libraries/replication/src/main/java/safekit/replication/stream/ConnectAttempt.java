package safekit.replication.stream;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Consumer;
import safekit.core.protocol.bytes.Refused;

/**
 * One attempt to open all TCP connections of a stream, each with its own handshake. Thread-safe.
 */
public final class ConnectAttempt {
    private final WaitingConnections waiting = new WaitingConnections();
    private final List<SocketChannel> sockets = new ArrayList<>();
    private final Consumer<Handshake> connected;
    private final Consumer<String> failed;
    private final Consumer<String> notes;
    private boolean abandoned;
    private boolean completed;

    /**
     * Begins an attempt. Exactly one of {@code connected} and {@code failed} is called at its end.
     *
     * @param notes receives harmless errors
     */
    ConnectAttempt(Consumer<Handshake> connected, Consumer<String> failed, Consumer<String> notes) {
        this.connected = connected;
        this.failed = failed;
        this.notes = notes;
    }

    /** Opens a socket, which {@link #abandon} and {@link #fail} close. */
    synchronized SocketChannel open() throws IOException {
        if (abandoned || completed) {
            throw new ClosedChannelException();
        }
        SocketChannel socket = SocketChannel.open();
        sockets.add(socket);
        return socket;
    }

    /** Called when a handshake completes. The attempt succeeds with the last one. */
    void handshakeDone(Handshake handshake, ScheduledFuture<?> deadline)
            throws IOException, Refused {
        waiting.add(handshake, deadline).filter(_ -> markCompleted()).ifPresent(connected);
    }

    /** Called when one connection has failed. Then the whole attempt fails. */
    void fail(String why) {
        if (markCompleted()) {
            close();
            failed.accept(why);
        }
    }

    private synchronized boolean markCompleted() {
        boolean first = !completed;
        completed = true;
        return first;
    }

    /**
     * Gives the attempt up and closes its sockets, so that the other node does not get anything of
     * it later.
     */
    public synchronized void abandon() {
        abandoned = true;
        try {
            for (SocketChannel socket : sockets) {
                if (socket.isOpen()) {
                    socket.setOption(StandardSocketOptions.SO_LINGER, 0);
                }
            }
        } catch (IOException over) {
            notes.accept("a connection was already closed: " + over.getMessage());
        }
        close();
    }

    private synchronized void close() {
        for (SocketChannel socket : sockets) {
            try {
                socket.close();
            } catch (IOException failure) {
                notes.accept("a connection was not closed: " + failure.getMessage());
            }
        }
    }
}
