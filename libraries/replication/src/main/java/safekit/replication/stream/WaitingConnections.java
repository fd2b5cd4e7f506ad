package safekit.replication.stream;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;

/**
 * Collects connections after their handshakes until their stream is complete. The connections of a
 * later attempt replace them. The thread that adds the last one continues with the stream, so no
 * thread waits. Thread-safe.
 */
final class WaitingConnections {
    /** A connection that waits, and the deadline that closes it. */
    private record Waiting(Handshake handshake, ScheduledFuture<?> deadline) {}

    private final List<Waiting> waiting = new ArrayList<>();

    /**
     * Adds a connection after its handshake. Its deadline is cancelled when its stream is complete.
     *
     * @return if this was the last connection, the first one's handshake with the combined channel
     */
    synchronized Optional<Handshake> add(Handshake handshake, ScheduledFuture<?> deadline)
            throws IOException, Refused {
        if (!waiting.isEmpty()) {
            checkAgainstWaiting(handshake, waiting.getFirst().handshake);
        }
        waiting.add(new Waiting(handshake, deadline));
        if (waiting.size() < handshake.lane().count()) {
            return Optional.empty();
        }
        List<Waiting> all = List.copyOf(waiting);
        waiting.clear();
        boolean inTime = true;
        for (Waiting one : all) {
            inTime &= one.deadline.cancel(false);
        }
        if (!inTime) {
            close(all);
            throw new IOException("no greeting in time");
        }
        return Optional.of(joined(all));
    }

    private void checkAgainstWaiting(Handshake handshake, Handshake before)
            throws IOException, Refused {
        if (!handshake.lane().besides(before.lane())) {
            if (!handshake.isLaterThan(before.called())) {
                throw new Refused(Refusal.Reason.REPLAYED, "a newer connection already exists");
            }
            close(waiting);
            waiting.clear();
        }
        int place = handshake.lane().place();
        if (waiting.stream().anyMatch(one -> one.handshake.lane().place() == place)) {
            throw new Refused(Refusal.Reason.REPLAYED, "connection " + place + " already exists");
        }
    }

    private static Handshake joined(List<Waiting> all) {
        List<Handshake> sorted =
                all.stream()
                        .map(Waiting::handshake)
                        .sorted(Comparator.comparingInt(one -> one.lane().place()))
                        .toList();
        List<SocketChannel> sockets = sorted.stream().map(Handshake::socket).toList();
        return sorted.getFirst().withChannel(StripedChannel.of(sockets));
    }

    private static void close(List<Waiting> some) throws IOException {
        for (Waiting one : some) {
            one.deadline.cancel(false);
            one.handshake.socket().close();
        }
    }
}
