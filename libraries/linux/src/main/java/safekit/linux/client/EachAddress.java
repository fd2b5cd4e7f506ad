package safekit.linux.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import safekit.linux.concurrent.Deadline;

/** Tries the addresses of a host in turn. Java's own clients try only the first. */
public final class EachAddress {
    /** A host with many addresses must not leave each of them too little time. */
    private static final int MAX_SHARES = 4;

    private EachAddress() {}

    /** Connects to one address, and fails if the next one should be tried. */
    @FunctionalInterface
    public interface Attempt<T> {
        T connect(InetAddress address, int timeoutMillis) throws IOException;
    }

    /**
     * Returns the first connection, or throws the first failure. One that is not a mere socket
     * error, such as a wrong certificate, takes precedence.
     *
     * @param addresses at least one
     * @param timeout is shared, so that an address that does not answer leaves time for the others
     */
    public static <T> T connect(List<InetAddress> addresses, Duration timeout, Attempt<T> attempt)
            throws IOException {
        Deadline deadline = Deadline.after(timeout);
        var failures = new ArrayList<IOException>();
        for (int index = 0; index < addresses.size(); index++) {
            long leftMillis = Math.ceilDiv(deadline.remainingNanos(), 1_000_000L);
            long share = leftMillis / Math.min(addresses.size() - index, MAX_SHARES);
            // The previous attempt may have used up the time after it had connected.
            share = Math.max(share, timeout.toMillis() / addresses.size());
            try {
                return attempt.connect(
                        addresses.get(index), Math.clamp(share, 1, Integer.MAX_VALUE));
            } catch (IOException e) {
                failures.add(e);
            }
        }
        throw failures.stream()
                .filter(e -> !(e instanceof SocketException || e instanceof SocketTimeoutException))
                .findFirst()
                .orElse(failures.getFirst());
    }
}
