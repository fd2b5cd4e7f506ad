package safekit.linux.net;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Threads;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.ColdCall;
import safekit.linux.sys.OpenFlags;

/** Runs code in each network namespace that a process of this host is in, such as a container. */
final class NetworkNamespaces {
    private static final ColdCall OPEN = ColdCall.of("open", 2);
    private static final ColdCall SETNS = ColdCall.of("setns", 2);
    private static final ColdCall CLOSE = ColdCall.of("close", 1);
    private static final int NETWORK = 0x40000000;

    private NetworkNamespaces() {}

    /** Work in one namespace. */
    @FunctionalInterface
    interface Action<T> {
        T run() throws IOException;
    }

    /** The results of the action in all namespaces. It runs on a thread of its own. */
    static <T> List<T> inEach(Action<T> action) throws IOException {
        var task = Threads.call("network namespaces", () -> visit(action));
        try {
            return Interrupts.orFail("the network namespaces", () -> task.get());
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        }
    }

    private static <T> List<T> visit(Action<T> action) throws IOException {
        var results = new ArrayList<T>();
        var visited = new HashSet<Path>();
        try (var processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            for (Path process : processes) {
                if (enterIfNew(process.resolve("ns/net"), visited)) {
                    results.add(action.run());
                }
            }
        }
        return results;
    }

    private static boolean enterIfNew(Path link, Set<Path> visited) {
        try {
            Path namespace = Files.readSymbolicLink(link);
            if (visited.contains(namespace)) {
                return false;
            }
            enter(link);
            return visited.add(namespace);
        } catch (IOException endedOrForeign) {
            return false; // The process has ended, or we may not enter its namespace.
        }
    }

    private static void enter(Path link) throws CallFailed {
        try (Arena arena = Arena.ofConfined()) {
            int descriptor =
                    OPEN.run(
                            arena.allocateFrom(link.toString()).address(), OpenFlags.CLOSE_ON_EXEC);
            try {
                SETNS.run(descriptor, NETWORK);
            } finally {
                CLOSE.run(descriptor);
            }
        }
    }
}
