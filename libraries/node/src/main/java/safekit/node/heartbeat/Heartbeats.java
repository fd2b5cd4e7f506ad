package safekit.node.heartbeat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.mirror.Heartbeat;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.RefusalCounters;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.ClusterKey;
import safekit.core.protocol.wire.Envelope;
import safekit.core.protocol.wire.HeartbeatCodec;
import safekit.core.protocol.wire.Identity;
import safekit.core.protocol.wire.Kind;
import safekit.core.protocol.wire.ReplayWindow;
import safekit.core.protocol.wire.ResourcesCodec;
import safekit.core.protocol.wire.RivalCodec;
import safekit.core.protocol.wire.RivalKey;
import safekit.core.protocol.wire.Seals;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Threads;
import safekit.node.socket.LanSocket;

/**
 * Sends and receives the heartbeats of a module on all its networks. One thread of the caller
 * sends. A thread of this class receives, checks every second whether the local addresses are
 * there, and notifies the {@link Listener}.
 */
public final class Heartbeats implements AutoCloseable {
    private static final long ADDRESS_CHECK_MILLIS = 1000;
    private static final int MAX_BATCH = 64;

    /** The minimum interval between reports of the peer's refused heartbeats. */
    private static final long REPORT_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Identity identity;
    private final long proxySpeaker;
    private final Listener listener;
    private final List<HeartbeatChannel> channels = new ArrayList<>();
    private final boolean[] present;
    private final Seals writing;
    private final Seals reading;
    private final RivalKey derived;
    private final RefusalCounters drops;
    private final Selector selector;
    private final Thread thread;
    private final ByteBuffer out =
            ByteBuffer.allocate(Envelope.DATAGRAM_MAX + 64).order(ByteOrder.LITTLE_ENDIAN);
    private volatile boolean closed;
    private long reportedAt = System.nanoTime() - REPORT_INTERVAL_NANOS;
    private long sequence;

    private Heartbeats(
            Identity identity,
            @Nullable ClusterKey key,
            List<Route> routes,
            long proxySpeaker,
            Listener listener,
            Selector selector,
            @Nullable Heartbeats before)
            throws IOException {
        this.identity = identity;
        this.proxySpeaker = proxySpeaker;
        this.listener = listener;
        drops = before == null ? new RefusalCounters() : before.drops;
        sequence = before == null ? 0 : before.sequence;
        // Networks on which this node has the same address share a socket: only one can be bound.
        var sockets = new HashMap<InetSocketAddress, LanSocket>();
        for (int lan = 0; lan < routes.size(); lan++) {
            Route route = routes.get(lan);
            LanSocket socket = sockets.computeIfAbsent(route.local(), LanSocket::new);
            HeartbeatChannel known = before == null ? null : before.channel(route.ident());
            channels.add(
                    known == null
                            ? new HeartbeatChannel(lan, route, socket)
                            : known.on(lan, route, socket));
        }
        present = new boolean[routes.size()];
        writing = key == null ? Seals.none() : Seals.with(key);
        reading = key == null ? Seals.none() : Seals.with(key);
        derived = RivalKey.derivedFrom(key);
        this.selector = selector;
        for (HeartbeatChannel channel : channels) {
            channel.socket.refresh(selector, channel);
            present[channel.lan] = channel.socket.isOpen();
            listener.localAddress(channel.ident(), present[channel.lan]);
        }
        thread = Threads.start("heartbeats", this::run);
    }

    /**
     * Opens the sockets and begins to receive.
     *
     * @param key null in a cluster without a key
     * @param proxySpeaker the incarnation under which safeadmin sends when it stands in; a module
     *     process speaks by the incarnation of its heartbeats. An incarnation is never used by two
     *     openings
     */
    public static Heartbeats open(
            Identity identity,
            @Nullable ClusterKey key,
            List<Route> routes,
            long proxySpeaker,
            Listener listener)
            throws IOException {
        return new Heartbeats(identity, key, routes, proxySpeaker, listener, Selector.open(), null);
    }

    /**
     * Closes these sockets and goes on with the same heartbeats on other addresses, under another
     * identity or key. Called by the thread that sends.
     */
    public Heartbeats move(Identity to, @Nullable ClusterKey key, List<Route> routes)
            throws IOException {
        Selector next = Selector.open(); // When this fails, the old sockets go on.
        close();
        return new Heartbeats(to, key, routes, proxySpeaker, listener, next, this);
    }

    private @Nullable HeartbeatChannel channel(String ident) {
        return channels.stream()
                .filter(channel -> channel.ident().equals(ident))
                .findFirst()
                .orElse(null);
    }

    /** Sends a heartbeat on all networks; returns at once. */
    public void send(Heartbeat heartbeat) {
        long speaker = heartbeat.fromProxy() ? proxySpeaker : heartbeat.incarnation();
        sendOnAll(lan ->
                HeartbeatCodec.datagram(out, identity, lan, speaker, sequence, heartbeat, writing));
    }

    /** Sends a status that a peer with another key or cluster can read; returns at once. */
    public void sendToRival(Heartbeat heartbeat) {
        RivalKey key = listener.rivalKey();
        if (!(key instanceof RivalKey.None)) {
            sendOnAll(lan -> RivalCodec.datagram(out, identity, lan, sequence, heartbeat, key));
        }
    }

    /**
     * Sends the peer the values of these resources, on all networks; returns at once.
     *
     * @param speaker incarnation of this process
     */
    public void sendResources(long speaker, Map<String, String> resources) {
        for (Map<String, String> part : ResourcesCodec.parts(resources)) {
            sendOnAll(lan ->
                    ResourcesCodec.datagram(out, identity, lan, speaker, sequence, part, writing));
        }
    }

    /** Takes the next sequence number, and sends what {@code write} puts into {@link #out}. */
    private void sendOnAll(IntConsumer write) {
        sequence++;
        for (HeartbeatChannel channel : channels) {
            if (channel.socket.isOpen()) {
                out.clear();
                write.accept(channel.lan);
                channel.socket.send(out.flip(), channel.route.peer());
            }
        }
    }

    /** Whether at least one network can be used now. */
    public boolean anyOpen() {
        return channels.stream().anyMatch(channel -> channel.socket.isOpen());
    }

    /** How many datagrams were refused. */
    public long refused() {
        synchronized (drops) {
            return drops.total();
        }
    }

    /** How many datagrams were refused for this reason. */
    public long refused(Refusal.Reason reason) {
        synchronized (drops) {
            return drops.of(reason);
        }
    }

    /** Stops receiving and frees the ports. */
    @Override
    public void close() {
        closed = true;
        selector.wakeup();
        Interrupts.run(() -> thread.join(TimeUnit.SECONDS.toMillis(5)));
    }

    private void run() {
        Deadline nextCheck = Deadline.after(Duration.ZERO);
        try (selector) {
            while (!closed) {
                selector.select(ADDRESS_CHECK_MILLIS);
                for (SelectionKey key : selector.selectedKeys()) {
                    receive((HeartbeatChannel) key.attachment());
                }
                selector.selectedKeys().clear();
                if (nextCheck.hasPassed()) {
                    nextCheck = Deadline.after(Duration.ofMillis(ADDRESS_CHECK_MILLIS));
                    refreshSockets();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("heartbeats", e);
        } finally {
            channels.forEach(channel -> channel.socket.close());
        }
    }

    private void receive(HeartbeatChannel channel) throws IOException {
        channel.socket.receive(MAX_BATCH, in -> open(channel, in));
    }

    /** Of the channels that share the receiver's socket, the one that the sender has used. */
    private HeartbeatChannel channelOf(ByteBuffer in, HeartbeatChannel receiver) throws Refused {
        for (HeartbeatChannel each : channels) {
            if (each.lan != receiver.lan
                    && each.socket == receiver.socket
                    && each.lan == Envelope.channel(in)) {
                return each;
            }
        }
        return receiver;
    }

    private void open(HeartbeatChannel receiver, ByteBuffer in) {
        HeartbeatChannel channel = receiver;
        try {
            channel = channelOf(in, receiver);
            channel.route.check(channel.socket.sender());
            Kind kind = Envelope.kind(in);
            if (kind == Kind.RESOURCES) {
                listener.resourcesReceived(
                        ResourcesCodec.open(in, identity, reading, channel.resources));
            } else if (kind == Kind.RIVAL && channel.socket.isFrom(channel.route.peer())) {
                openRival(channel, in);
            } else {
                Heartbeat heartbeat =
                        HeartbeatCodec.open(in, identity, reading, channel.heartbeats);
                listener.sharesRivalKey(heartbeat.incarnation(), derived);
                listener.heard(channel.ident(), heartbeat);
            }
        } catch (Refused refused) {
            refused(channel, refused.refusal());
        }
    }

    /** A refused status is only counted: the heartbeats beside it say what really differs. */
    private void openRival(HeartbeatChannel channel, ByteBuffer in) {
        try {
            listener.rival(RivalCodec.open(in, identity, listener.rivalKey(), channel.rivals));
        } catch (Refused refused) {
            count(channel, refused.refusal());
        }
    }

    private void count(HeartbeatChannel channel, Refusal refusal) {
        long count;
        synchronized (drops) {
            drops.count(refusal);
            count = drops.of(refusal.reason());
        }
        if (count == 1) {
            listener.refused(channel.ident(), refusal);
        }
    }

    private void refused(HeartbeatChannel channel, Refusal refusal) {
        count(channel, refusal);
        boolean peer = refusal.isSignOfLife() && channel.socket.isFrom(channel.route.peer());
        if (peer && System.nanoTime() - reportedAt >= REPORT_INTERVAL_NANOS) {
            reportedAt = System.nanoTime();
            listener.notUnderstood(refusal);
        }
    }

    /** Closes sockets whose address is gone, and opens those whose address is back. */
    private void refreshSockets() throws IOException {
        for (HeartbeatChannel channel : channels) {
            channel.socket.refresh(selector, channel);
            boolean open = channel.socket.isOpen();
            if (open != present[channel.lan]) {
                present[channel.lan] = open;
                listener.localAddress(channel.ident(), open);
            }
        }
    }

    /**
     * The heartbeats on one network. One thread opens, closes and reads the socket; another sends.
     */
    private record HeartbeatChannel(
            int lan,
            Route route,
            LanSocket socket,
            ReplayWindow heartbeats,
            ReplayWindow resources,
            ReplayWindow rivals) {

        HeartbeatChannel(int lan, Route route, LanSocket socket) {
            this(lan, route, socket, new ReplayWindow(), new ReplayWindow(), new ReplayWindow());
        }

        /** The same heartbeat with other addresses. Beats that came here are refused there. */
        HeartbeatChannel on(int number, Route next, LanSocket nextSocket) {
            return new HeartbeatChannel(number, next, nextSocket, heartbeats, resources, rivals);
        }

        String ident() {
            return route.ident();
        }
    }
}
