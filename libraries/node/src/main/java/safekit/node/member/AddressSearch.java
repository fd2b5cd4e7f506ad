package safekit.node.member;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import safekit.linux.concurrent.Threads;

/**
 * Looks each second for members that are not in an {@link AddressBook} yet, because the network or
 * its name server may start later than this node. Meanwhile the node speaks with the known members.
 * Any thread may call the methods; they return at once.
 */
public final class AddressSearch {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private static final System.Logger LOG = System.getLogger(AddressSearch.class.getName());

    private final AddressBook book;
    private final Consumer<List<LanRoutes>> found;
    private final Thread thread;
    private final CountDownLatch closed = new CountDownLatch(1);

    /**
     * Resolves nothing before {@link #start}.
     *
     * @param name of the thread
     * @param found receives the known addresses whenever there are more than before, by that thread
     */
    public AddressSearch(String name, AddressBook book, Consumer<List<LanRoutes>> found) {
        this.book = book;
        this.found = found;
        thread = Threads.unstarted(name, this::search);
    }

    /**
     * Begins to look for the members that are not known yet. The search ends when all members are
     * known.
     */
    public void start() {
        thread.start();
    }

    /** Ends the search. */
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
                found.accept(known);
            }
            if (missing.isEmpty()) {
                return;
            }
            if (first) {
                String who = String.join(", ", missing);
                LOG.log(System.Logger.Level.ERROR, "not resolved yet: {0}", who);
            }
            boolean _ = closed.await(RETRY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }
}
