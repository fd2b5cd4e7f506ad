package safekit.sim;

import safekit.core.ha.mirror.Control;
import safekit.core.ha.mirror.Event;
import safekit.sim.network.Frame;

/**
 * One end of the stream. It connects and closes, and does what the kernels of the two hosts would
 * do.
 */
final class StreamEnd {
    private static final long MILLI = 1_000_000L;

    private final Host host;
    private final World world;
    private long connection;

    StreamEnd(Host host, World world) {
        this.host = host;
        this.world = world;
    }

    private StreamEnd other() {
        return world.peer(host).stream();
    }

    void open() {
        StreamEnd peer = other();
        close();
        long mine = host.life();
        world.agenda.after(
                host.draw().between(MILLI, 6 * MILLI),
                () -> {
                    if (host.life() != mine) {
                        return;
                    }
                    boolean cut = world.network.streamCut[0] || world.network.streamCut[1];
                    if (cut || !peer.host.hasProcess() || world.keysDiffer()) {
                        host.raise(now -> new Event.StreamDown(now, "not connected"));
                        return;
                    }
                    peer.close();
                    connection = world.network.connect();
                    peer.connection = connection;
                    host.raise(Event.StreamUp::new);
                });
    }

    /** This end closes the stream. The other one notices it unless the network is cut. */
    void close() {
        long old = connection;
        connection = 0;
        if (old == 0 || !world.network.alive(old)) {
            return;
        }
        world.network.close(old);
        StreamEnd peer = other();
        if (!world.network.streamCut[host.index]) {
            world.agenda.after(
                    host.draw().between(MILLI, 5 * MILLI),
                    () -> {
                        if (peer.connection == old) {
                            peer.connection = 0;
                            peer.host.raise(now -> new Event.StreamDown(now, "closed by the peer"));
                        }
                    });
        }
    }

    void vanish() {
        world.network.close(connection);
        connection = 0;
    }

    void send(Control control) {
        StreamEnd peer = other();
        Control carried = host.codec().carried(control);
        send(() -> peer.host.raise(now -> new Event.ControlReceived(now, carried)));
    }

    void send(Frame frame) {
        StreamEnd peer = other();
        send(() -> {
            if (peer.host.hasProcess()) {
                peer.frame(frame);
            }
        });
    }

    private void send(Runnable arrival) {
        long on = connection;
        if (on == 0) {
            return;
        }
        if (world.network.alive(on)) {
            world.network.stream(host.index, on, arrival);
        } else if (!world.network.streamCut[0] && !world.network.streamCut[1]) {
            reset(on);
        }
    }

    /** The other host's kernel does not know this connection, if that host runs at all. */
    private void reset(long dead) {
        if (!other().host.powered()) {
            return;
        }
        world.agenda.after(
                MILLI,
                () -> {
                    if (connection == dead) {
                        connection = 0;
                        host.raise(now -> new Event.StreamDown(now, "reset by the peer"));
                    }
                });
    }

    private void frame(Frame frame) {
        host.sleeper()
                .whenAwake(
                        host.life(),
                        () -> {
                            host.raise(Event.StreamActive::new);
                            if (host.hasProcess()) {
                                host.data.heard(frame);
                            }
                        });
    }
}
