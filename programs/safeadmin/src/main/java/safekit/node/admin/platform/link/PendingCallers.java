package safekit.node.admin.platform.link;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.SocketChannel;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The connections whose callers have not authenticated yet. Anybody can open one, so a new caller
 * is never turned away because of them: the oldest connection of the address that has the most is
 * ended instead. Thread-safe.
 */
final class PendingCallers {
    private static final System.Logger LOG = System.getLogger(PendingCallers.class.getName());

    private final int most;

    /** The address of each caller, oldest first. */
    private final Map<SocketChannel, InetAddress> pending = new LinkedHashMap<>();

    PendingCallers(int most) {
        this.most = most;
    }

    synchronized void add(SocketChannel socket) {
        pending.put(socket, socket.socket().getInetAddress());
        if (pending.size() > most) {
            evict();
        }
    }

    /** The caller has authenticated or is gone. Returns false if it was evicted before. */
    synchronized boolean remove(SocketChannel socket) {
        return pending.remove(socket) != null;
    }

    private void evict() {
        var counts = new LinkedHashMap<InetAddress, Integer>();
        pending.values().forEach(address -> counts.merge(address, 1, Integer::sum));
        InetAddress busiest =
                Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
        SocketChannel oldest =
                pending.entrySet().stream()
                        .filter(each -> each.getValue().equals(busiest))
                        .findFirst()
                        .orElseThrow()
                        .getKey();
        pending.remove(oldest);
        try {
            oldest.shutdownInput(); // Unlike close, this wakes the thread that waits for the
            // caller.
        } catch (IOException closed) {
            LOG.log(System.Logger.Level.DEBUG, "a connection had ended: {0}", closed.getMessage());
        }
    }
}
