package safekit.replication.stream;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.mirror.Control;
import safekit.core.protocol.bytes.Reader;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.AckCodec;
import safekit.core.protocol.wire.ControlCodec;
import safekit.core.protocol.wire.FrameReader;
import safekit.core.protocol.wire.FrameType;
import safekit.core.protocol.wire.Header;
import safekit.core.protocol.wire.Signal;
import safekit.core.protocol.wire.SignalCodec;
import safekit.replication.settings.ReplicationSettings;
import safekit.replication.settings.Report;

/**
 * The replication stream of a module. There is one at a time: a new {@link Link} takes the place of
 * the one before. Thread-safe.
 */
public final class Connection {
    /** Receives incoming frames, on the stream's reader thread. */
    public interface Listener {
        void control(Control control);

        void frame(Link link, Frame frame) throws Refused;

        /** Called when {@link #frame} was called for all frames that had arrived. */
        void caughtUp(Link link);

        void down(String why);

        void writable();
    }

    /** A frame that still lies in the buffer into which it was read. */
    public record Frame(FrameReader reader, ByteBuffer bytes) {
        public FrameType type() {
            return reader.type();
        }

        public Signal signal() throws Refused {
            return SignalCodec.read(reader.type(), payload());
        }

        Control control() throws Refused {
            return ControlCodec.read(payload());
        }

        private Reader payload() {
            ByteBuffer view = bytes.duplicate().limit(reader.to()).position(reader.from());
            return new Reader(view, reader.newer());
        }

        /** The last operation that this acknowledgement confirms. */
        public long acknowledged(boolean onReceipt) throws Refused {
            AckCodec.check(bytes, reader.from(), reader.to(), reader.newer());
            return onReceipt
                    ? AckCodec.received(bytes, reader.from())
                    : AckCodec.applied(bytes, reader.from());
        }
    }

    private static final int PACKET_MAX = 256 << 10;

    private final Endpoint endpoint;
    private final Traffic traffic;
    private final Report report;
    private final Listener listener;
    private final String name;
    private final int packet;
    private @Nullable Link current;
    private long attempt;
    private long acceptedAttempt;
    private @Nullable ConnectAttempt calling;
    private @Nullable Header lastCalled;
    private volatile long session;

    public Connection(
            ReplicationSettings settings,
            Endpoint endpoint,
            Traffic traffic,
            Report report,
            Listener listener) {
        this.endpoint = endpoint;
        this.traffic = traffic;
        this.report = report;
        this.listener = listener;
        this.name = "replication " + settings.identity().node();
        this.packet = Math.min(PACKET_MAX, settings.packetBytes());
    }

    /** Sets the session whose frames are accepted from now on; with 0 none are. */
    public void session(long id) {
        session = id;
    }

    public synchronized @Nullable Link current() {
        return current;
    }

    /**
     * Accepts a stream that the peer has opened. An abandoned attempt may arrive after a newer one.
     */
    public synchronized void accepted(Handshake handshake) {
        if (!handshake.isLaterThan(lastCalled)) {
            traffic.refused();
            newLink(handshake).close("a newer connection already exists");
            return;
        }
        lastCalled = handshake.called();
        replace(handshake);
    }

    private Link newLink(Handshake handshake) {
        return new Link(handshake, new FromLink(), traffic, name, packet);
    }

    private synchronized void replace(Handshake handshake) {
        Link before = current;
        if (before != null) {
            before.close("replaced by a new connection");
        }
        Link link = newLink(handshake);
        current = link;
        link.start();
    }

    /** Connects to the peer, and closes the previous stream. */
    public void open(Runnable up, Consumer<String> failed) {
        long attemptId = next();
        ConnectAttempt call =
                endpoint.call(
                        handshake -> {
                            if (useIfWanted(attemptId, handshake)) {
                                up.run();
                            }
                        },
                        why -> {
                            if (isCurrentAttempt(attemptId)) {
                                failed.accept(why);
                            }
                        });
        rememberAttempt(attemptId, call);
    }

    private synchronized void rememberAttempt(long attemptId, ConnectAttempt call) {
        if (acceptedAttempt != attemptId) {
            calling = call;
        }
    }

    private void abandonCall() {
        ConnectAttempt call = calling;
        calling = null;
        if (call != null) {
            call.abandon();
        }
    }

    private synchronized long next() {
        Link before = current;
        if (before != null) {
            before.close("called again");
        }
        current = null;
        abandonCall();
        return ++attempt;
    }

    private synchronized boolean isCurrentAttempt(long attemptId) {
        return attempt == attemptId;
    }

    private synchronized boolean useIfWanted(long attemptId, Handshake handshake) {
        if (!isCurrentAttempt(attemptId)) {
            traffic.refused();
            newLink(handshake).close("no longer needed");
            return false;
        }
        acceptedAttempt = attemptId;
        calling = null;
        replace(handshake);
        return true;
    }

    /**
     * Uses these settings for new connections. If the addresses have changed, the current stream is
     * closed. It would hang when the old addresses go, and the application with it.
     */
    public void move(ReplicationSettings next, ScheduledExecutorService timer) throws IOException {
        if (endpoint.move(next, this::accepted)) {
            close(timer);
            listener.down("its addresses changed");
        }
    }

    /** Closes the stream when everything that waits is sent, but at the latest after a second. */
    public synchronized void close(ScheduledExecutorService timer) {
        attempt++;
        abandonCall();
        Link link = current;
        current = null;
        if (link != null) {
            link.finish();
            ScheduledFuture<?> _ = timer.schedule(() -> link.close("closed"), 1, TimeUnit.SECONDS);
        }
    }

    public void control(Control control) {
        Link link = current();
        if (link != null) {
            link.put(FrameType.CONTROL, 0, 0, Encoding.of(control));
        }
    }

    private synchronized boolean isCurrent(Link link) {
        return link == current;
    }

    private synchronized boolean dropCurrent(Link link) {
        boolean was = link == current;
        current = was ? null : current;
        return was;
    }

    private final class FromLink implements Link.Listener {
        @Override
        public long session() {
            return session;
        }

        @Override
        public void frame(Link link, FrameReader frame, ByteBuffer bytes) throws Refused {
            if (!isCurrent(link)) {
                traffic.refused();
                return;
            }
            var whole = new Frame(frame, bytes);
            if (frame.type() == FrameType.CONTROL) {
                listener.control(whole.control());
            } else {
                listener.frame(link, whole);
            }
        }

        @Override
        public void caughtUp(Link link) {
            if (isCurrent(link)) {
                listener.caughtUp(link);
            }
        }

        @Override
        public void down(Link link, String why) {
            if (dropCurrent(link)) {
                report.note("the replication stream is down: " + why);
                listener.down(why);
            }
        }

        @Override
        public void writable() {
            listener.writable();
        }
    }
}
