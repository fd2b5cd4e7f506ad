package safekit.node.probe;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import safekit.core.config.HostAddress;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Threads;

/**
 * The address of a checker's host. Its name is looked up each time, on its own thread, because the
 * name service may hang for longer than the checker may wait. While the name service fails, the
 * last known address is used, because the host itself may be well. Thread-safe.
 */
final class Host {
    private final HostAddress host;
    private final Lookup lookup;
    private @Nullable Future<List<InetAddress>> asked;
    private volatile @Nullable List<InetAddress> last;

    interface Lookup {
        List<InetAddress> find(String name) throws UnknownHostException;
    }

    Host(HostAddress host) {
        this(host, name -> List.of(InetAddress.getAllByName(name)));
    }

    Host(HostAddress host, Lookup lookup) {
        this.host = host;
        this.lookup = lookup;
    }

    /** The first of the {@link #addresses}. */
    InetAddress address(Duration limit) throws IOException {
        return addresses(limit).getFirst();
    }

    /** The current addresses. Waits for the name service up to the limit. */
    List<InetAddress> addresses(Duration limit) throws IOException {
        if (host.literal() != null) {
            return List.of(InetAddress.getByName(host.host()));
        }
        Interrupts.run(() -> refresh(limit));
        List<InetAddress> addresses = last;
        if (addresses == null) {
            throw new UnknownHostException(host.host());
        }
        return addresses;
    }

    private void refresh(Duration limit) throws InterruptedException {
        try {
            last = asked().get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException failed) {
            // The last known addresses remain in use.
        }
    }

    /** Asks the name service, unless an earlier question is still open. */
    private synchronized Future<List<InetAddress>> asked() {
        if (asked == null || asked.isDone()) {
            asked = Threads.call("lookup " + host.host(), () -> lookup.find(host.host()));
        }
        return asked;
    }
}
