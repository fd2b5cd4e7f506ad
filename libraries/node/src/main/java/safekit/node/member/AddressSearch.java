package safekit.node.member;

import static java.lang.System.Logger.Level.ERROR;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import safekit.linux.concurrent.Threads;

/**
 * Retries the unresolved names of an {@link AddressBook} every second until all are known, because
 * the network or DNS may come up after this node. Meanwhile the node communicates with the known
 * members. Thread-safe and non-blocking.
 */
public final class AddressSearch {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private static final System.Logger LOG = System.getLogger(AddressSearch.class.getName());

    private final AddressBook book;
    private final Consumer<List<LanRoutes>> onResolved;
    private final Thread thread;
    private final CountDownLatch closed = new CountDownLatch(1);

    /**
     * @param onResolved receives all known addresses after each change, on the search thread
     */
    public AddressSearch(
            String threadName, AddressBook book, Consumer<List<LanRoutes>> onResolved) {
        this.book = book;
        this.onResolved = onResolved;
        thread = Threads.unstarted(threadName, this::search);
    }

    public void start() {
        thread.start();
    }

    public void close() {
        closed.countDown();
    }

    private void search() throws InterruptedException {
        List<LanRoutes> reported = book.known();
        for (boolean first = true; closed.getCount() > 0; first = false) {
            List<String> missing = book.resolve();
            List<LanRoutes> known = book.known();
            if (!known.equals(reported)) {
                reported = known;
                onResolved.accept(known);
            }
            if (missing.isEmpty()) {
                return;
            }
            if (first) {
                String names = String.join(", ", missing);
                LOG.log(ERROR, "cannot resolve these host names yet: {0}", names);
            }
            boolean _ = closed.await(RETRY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }
}
