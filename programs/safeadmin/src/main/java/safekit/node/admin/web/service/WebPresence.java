package safekit.node.admin.web.service;

import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.api.web.WebSettings;
import safekit.linux.concurrent.Deadline;

/** Where the web service says that it listens, or why it cannot. Thread-safe. */
public final class WebPresence {
    /** There are several while the connection of a previous process is not closed yet. */
    private final Map<Object, Announcement> open = new LinkedHashMap<>();

    /**
     * @param relayToken null unless the service expects relayed plain HTTP on a loopback port
     */
    record Announcement(int port, @Nullable String relayToken, @Nullable String failure) {
        boolean matches(WebSettings settings) {
            return switch (settings.transport()) {
                case NONE -> false;
                case HTTPS -> relayToken == null && port == settings.httpsPort();
                case HTTP -> relayToken != null || failure != null;
            };
        }

        @Override
        public String toString() {
            return "port " + port;
        }
    }

    /** Records a report of the service, which holds until the result is closed. */
    public synchronized Closeable announce(
            int port, @Nullable String relayToken, @Nullable String failure) {
        var key = new Object();
        open.put(key, new Announcement(port, relayToken, failure));
        notifyAll();
        return () -> withdraw(key);
    }

    private synchronized void withdraw(Object key) {
        open.remove(key);
    }

    /** Forgets all reports, because the process has been stopped. */
    synchronized void clear() {
        open.clear();
    }

    /** The latest report for these settings. A success counts before a failure. */
    synchronized @Nullable Announcement find(WebSettings settings) {
        List<Announcement> matching = new ArrayList<>(open.values());
        matching.removeIf(each -> !each.matches(settings));
        if (matching.stream().anyMatch(each -> each.failure() == null)) {
            matching.removeIf(each -> each.failure() != null);
        }
        return matching.isEmpty() ? null : matching.getLast();
    }

    synchronized boolean isListening(WebSettings settings) {
        Announcement found = find(settings);
        return found != null && found.failure() == null;
    }

    /** Returns whether the service listens as these settings say before the timeout. */
    synchronized boolean awaitListening(WebSettings settings, Duration timeout)
            throws InterruptedException {
        Deadline deadline = Deadline.after(timeout);
        while (!isListening(settings) && !deadline.hasPassed()) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline.remainingNanos());
        }
        return isListening(settings);
    }
}
