package safekit.node.member;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.balance.Neighbour;
import safekit.core.ha.farm.Membership;
import safekit.core.ha.farm.Pulse;
import safekit.core.ha.farm.View;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.ClusterKey;
import safekit.core.protocol.wire.Envelope;
import safekit.core.protocol.wire.Header;
import safekit.core.protocol.wire.Identity;
import safekit.core.protocol.wire.Kind;
import safekit.core.protocol.wire.PulseCodec;
import safekit.core.protocol.wire.ReplayWindow;
import safekit.core.protocol.wire.Seals;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Threads;

/**
 * Runs the {@link Membership} protocol of a farm or of the cluster, on one thread with a UDP socket
 * for each lan. Methods are thread-safe and non-blocking unless noted otherwise.
 */
public final class MembershipTransport {
    private static final long ADDRESS_CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_BATCH = 256;

    /**
     * The initial heartbeat counter is the incarnation shifted by this many bits. Incarnations are
     * 2^16 apart, so the counters of two starts are 2^26 apart. They increase even if the clock is
     * set back, so messages recorded during an earlier run cannot be replayed.
     */
    private static final int INCARNATION_SHIFT = 10;

    /**
     * Identifies this node to the others.
     *
     * @param identity what the header of each message must match
     * @param key null if messages are not encrypted
     * @param incarnation increases with each transport that this node creates
     */
    public record Setup(
            Identity identity,
            @Nullable ClusterKey key,
            long incarnation,
            Membership.Settings membership) {

        private Seals seals() {
            return key == null ? Seals.none() : Seals.with(key);
        }
    }

    /** Called on the transport's thread. The methods must not block. */
    public interface Listener {
        /**
         * Puts a new view into effect, then calls {@link MembershipTransport#installed}.
         *
         * @param alive the live nodes, bit n = node n
         */
        void install(View view, long alive);

        /** {@code interfaces} are the sender's, on the networks of the virtual IP addresses. */
        void onPulse(int node, List<Neighbour> interfaces);

        /** Receives a message other than a pulse. Throwing counts it as refused. */
        void onMessage(Envelope message) throws Refused;

        /** Called about twice per pulse. */
        void onTick(long alive);

        /** A node has timed out on all lans. */
        default void onNodeLost(int node) {}

        /** A node has timed out on the lan where it has this address. */
        default void onPeerLost(String address) {}

        default void onRefused(InetAddress from, Refusal refusal) {}
    }

    /** Writes a datagram at the buffer's position, with a sequence number that is never reused. */
    @FunctionalInterface
    public interface Datagram {
        void write(ByteBuffer out, int lan, long sequence, Seals seals);
    }

    private final Setup setup;
    private final Kind extraKind;
    private final Listener listener;
    private final Seals sendSeals;
    private final Seals receiveSeals;
    private final Selector selector;
    private final Thread thread;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicLong refusedCount = new AtomicLong();
    private final ByteBuffer out =
            ByteBuffer.allocate(2 * Envelope.DATAGRAM_MAX).order(ByteOrder.LITTLE_ENDIAN);
    private final Map<Integer, ReplayWindow> windows = new HashMap<>();
    private final @Nullable MemberLan[] lastLanOfNode;
    private List<MemberLan> lans = List.of();
    private final Membership membership;
    private List<Neighbour> interfaces = List.of();
    private long sequence;
    private long alive;
    private long nextAddressCheckAt;
    private long nextTickAt;
    private volatile boolean closed;

    /**
     * Sends nothing before {@link #start}.
     *
     * @param extraKind the kind of messages that the members exchange besides pulses
     */
    public MembershipTransport(String threadName, Setup setup, Kind extraKind, Listener listener)
            throws IOException {
        this.setup = setup;
        this.extraKind = extraKind;
        this.listener = listener;
        sendSeals = setup.seals();
        receiveSeals = setup.seals();
        lastLanOfNode = new MemberLan[setup.identity().nodes()];
        membership =
                new Membership(
                        setup.membership(),
                        setup.incarnation() << INCARNATION_SHIFT,
                        System.nanoTime());
        selector = Selector.open();
        thread = Threads.unstarted(threadName, this::run);
    }

    /** Starts the thread, which sends nothing before {@link #setRoutes}. */
    public void start() {
        thread.start();
    }

    public void setRoutes(List<LanRoutes> next) {
        post(() -> {
            lans.forEach(lan -> lan.socket.close());
            lans = MemberLan.of(next);
            Arrays.fill(lastLanOfNode, null);
            nextAddressCheckAt = System.nanoTime();
        });
    }

    /** Sets whether this node wants to be a member. */
    public void setOpen(boolean on) {
        post(() -> step(new Membership.Event.Open(on)));
    }

    /** Confirms that the view of {@link Listener#install} is in effect. */
    public void installed(View view) {
        post(() -> step(new Membership.Event.Installed(view.number())));
    }

    /** Sets the interfaces that this node reports in its pulses. */
    public void advertise(List<Neighbour> own) {
        post(() -> interfaces = List.copyOf(own));
    }

    /** How many datagrams were refused. */
    public long refused() {
        return refusedCount.get();
    }

    /** Runs a task on the transport's thread. */
    public void post(Runnable task) {
        tasks.add(task);
        selector.wakeup();
    }

    /** Stops sending, and blocks until the ports are released. */
    public void close() {
        closed = true;
        selector.wakeup();
        Interrupts.run(() -> thread.join(TimeUnit.SECONDS.toMillis(5)));
    }

    // ---- the thread

    private void run() {
        nextTickAt = System.nanoTime();
        nextAddressCheckAt = nextTickAt;
        try (selector) {
            while (!closed) {
                runOnce();
            }
            lans.forEach(lan -> lan.socket.close());
        } catch (IOException e) {
            throw new UncheckedIOException(thread.getName(), e);
        }
    }

    /** A separate method, so that the JIT compiles the loop body early. */
    private void runOnce() throws IOException {
        long halfPulse = setup.membership().pulseNanos() / 2;
        long now = System.nanoTime();
        if (now - nextAddressCheckAt >= 0) {
            nextAddressCheckAt = now + ADDRESS_CHECK_NANOS;
            refreshIdleSockets();
        }
        // Tick early if the thread is awake anyway, which saves a wakeup.
        if (nextTickAt - now <= halfPulse / 2) {
            nextTickAt = now + halfPulse;
            tick(now);
        }
        long wait = TimeUnit.NANOSECONDS.toMillis(nextTickAt - System.nanoTime());
        selector.select(Math.max(1, wait));
        if (!selector.selectedKeys().isEmpty()) {
            receive();
        }
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    /** A socket that has just received a message is open, and its address needs no check. */
    private void refreshIdleSockets() throws IOException {
        for (MemberLan lan : lans) {
            if (!lan.receivedWithin(ADDRESS_CHECK_NANOS)) {
                selector.selectNow(); // The ports of closed sockets are free only after this.
                lan.socket.refresh(selector, lan);
            }
        }
    }

    private void tick(long now) {
        step(new Membership.Event.Tick(now));
        long lost = alive & ~membership.alive();
        alive = membership.alive();
        for (int node = 0; node < lastLanOfNode.length; node++) {
            if (((lost >>> node) & 1) != 0) {
                listener.onNodeLost(node);
            }
        }
        listener.onTick(alive);
        Membership.Settings settings = setup.membership();
        long timeout = settings.followerMisses() * settings.pulseNanos();
        for (MemberLan lan : lans) {
            lan.reportLostPeers(now - timeout, listener);
        }
    }

    private void step(Membership.Event event) {
        for (Membership.Effect effect : membership.step(event)) {
            switch (effect) {
                case Membership.Effect.Send(Pulse pulse) -> send(pulse);
                case Membership.Effect.Install(View view) ->
                        listener.install(view, membership.alive());
            }
        }
    }

    // ---- sending

    private void send(Pulse pulse) {
        var payload = new PulseCodec.Payload(pulse, interfaces);
        long incarnation = setup.incarnation();
        transmit((to, lan, number, seals) ->
                PulseCodec.datagram(
                        to, setup.identity(), lan, incarnation, number, payload, seals));
    }

    /** Sends the message to all nodes on every network. Only for the transport's thread. */
    public void transmit(Datagram datagram) {
        for (MemberLan lan : lans) {
            write(lan, datagram);
            lan.sendToAll(out);
        }
    }

    /** Sends on the lan of the node's last message. Only for the transport's thread. */
    public void transmit(int node, Datagram datagram) {
        MemberLan lan = lastLanOfNode[node];
        if (lan != null) {
            write(lan, datagram);
            lan.send(out, node);
        }
    }

    private void write(MemberLan lan, Datagram datagram) {
        datagram.write(out.clear(), lan.routes.number(), ++sequence, sendSeals);
        out.flip();
    }

    /** Only for the transport's thread. */
    public Membership membership() {
        return membership;
    }

    // ---- receiving

    private void receive() throws IOException {
        for (SelectionKey key : selector.selectedKeys()) {
            var lan = (MemberLan) key.attachment();
            lan.socket.receive(MAX_BATCH, in -> decode(lan, in));
        }
        selector.selectedKeys().clear();
    }

    private void decode(MemberLan lan, ByteBuffer in) {
        try {
            Kind kind = Envelope.kind(in) == extraKind ? extraKind : Kind.MEMBERSHIP;
            Envelope message = Envelope.open(in, setup.identity(), kind, receiveSeals);
            if (kind == extraKind) {
                accept(lan, message.header());
                listener.onMessage(message);
                return;
            }
            PulseCodec.Payload payload = PulseCodec.read(message, setup.identity());
            accept(lan, message.header());
            listener.onPulse(message.header().node(), payload.interfaces());
            step(new Membership.Event.PulseReceived(payload.pulse()));
        } catch (Refused refused) {
            refusedCount.incrementAndGet();
            InetAddress from = lan.socket.sender();
            if (from != null) {
                listener.onRefused(from, refused.refusal());
            }
        }
    }

    /** Refuses a replayed message, even if it arrives on a different lan. */
    private void accept(MemberLan receiver, Header header) throws Refused {
        // Each combination of node (16 bits), channel (8 bits) and kind has its own window.
        int windowKey =
                (header.node() << 9)
                        | (header.channel() << 1)
                        | (header.kind() == extraKind ? 1 : 0);
        windows.computeIfAbsent(windowKey, _ -> new ReplayWindow()).accept(header);
        MemberLan lan = receiver;
        for (MemberLan each : lans) {
            if (each.socket == receiver.socket && each.routes.number() == header.channel()) {
                lan = each;
            }
        }
        lastLanOfNode[header.node()] = lan;
        lan.markReceived(header.node());
    }
}
