package safekit.node.socket;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.linux.file.DurableFile;

/**
 * Resolves host names, and falls back on their last known addresses when that fails. Each name has
 * a file with one address per line, which all processes of the node share. Thread-safe.
 */
final class KnownAddresses {
    private static final System.Logger LOG = System.getLogger(KnownAddresses.class.getName());

    /**
     * An unreachable DNS server costs a timeout for each lookup. So after a failure, the stored
     * addresses are used without a lookup for this many times as long as the failure took.
     */
    private static final int BACKOFF_FACTOR = 10;

    @FunctionalInterface
    interface Resolver {
        List<InetAddress> resolve(String name) throws UnknownHostException;
    }

    private final @Nullable Path directory;
    private final Resolver resolver;

    /** For each name whose last lookup failed, the {@link System#nanoTime} of the next attempt. */
    private final Map<String, Long> retryAt = new ConcurrentHashMap<>();

    /**
     * @param directory null to store nothing
     */
    KnownAddresses(@Nullable Path directory, Resolver resolver) {
        this.directory = directory;
        this.resolver = resolver;
    }

    /** The current addresses of the name, or else the last known ones. Never empty. */
    List<InetAddress> lookUp(String name) throws UnknownHostException {
        List<InetAddress> stored = stored(name);
        Long retry = retryAt.get(name);
        long start = System.nanoTime();
        if (retry != null && start - retry < 0 && !stored.isEmpty()) {
            return stored;
        }
        try {
            List<InetAddress> found = resolver.resolve(name);
            retryAt.remove(name);
            if (!Set.copyOf(found).equals(Set.copyOf(stored))) {
                store(name, found);
            }
            return found;
        } catch (UnknownHostException failed) {
            long now = System.nanoTime();
            retryAt.put(name, now + BACKOFF_FACTOR * (now - start));
            if (stored.isEmpty()) {
                throw failed;
            }
            return stored;
        }
    }

    /** Whether the last lookup of the name failed. */
    boolean isUnresolved(String name) {
        return retryAt.containsKey(name);
    }

    /** The last known addresses; empty if there are none. */
    List<InetAddress> stored(String name) {
        if (directory == null || !Files.exists(directory.resolve(name))) {
            return List.of();
        }
        try {
            return Files.readAllLines(directory.resolve(name)).stream()
                    .map(InetAddress::ofLiteral)
                    .toList();
        } catch (IOException | IllegalArgumentException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "ignoring the stored address of {0}: {1}",
                    name,
                    e);
            return List.of();
        }
    }

    /** A loopback address is not stored: it is a mistake in /etc/hosts that must not outlive it. */
    private synchronized void store(String name, List<InetAddress> addresses) {
        if (directory == null || addresses.stream().anyMatch(InetAddress::isLoopbackAddress)) {
            return;
        }
        try {
            DurableFile.write(
                    directory.resolve(name),
                    addresses.stream()
                            .map(each -> each.getHostAddress() + "\n")
                            .collect(Collectors.joining()));
        } catch (IOException e) { // A full disk must not fail the lookup.
            LOG.log(System.Logger.Level.WARNING, "cannot store the address of {0}: {1}", name, e);
        }
    }
}
