package safekit.node.farm;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Clients that repeatedly connect, exchange a byte and disconnect. */
final class Load implements AutoCloseable {
    private static final int THREADS = 6;

    interface Connect {
        Socket from(int client, boolean ipv6) throws IOException;
    }

    private final Connect connect;
    private final List<Thread> threads = new ArrayList<>();
    private final Map<String, Integer> answered = new ConcurrentHashMap<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private volatile boolean ended;

    Load(Connect connect) {
        this.connect = connect;
        for (int i = 0; i < THREADS; i++) {
            int first = i;
            threads.add(Thread.ofPlatform().daemon().start(() -> run(first)));
        }
    }

    private void run(int first) {
        for (int round = first; !ended; round += THREADS) {
            int client = 1 + round % Hosts.CLIENTS;
            try (Socket socket = connect.from(client, (round / Hosts.CLIENTS) % 2 == 1)) {
                byte[] name = socket.getInputStream().readNBytes(2);
                socket.getOutputStream().write(7);
                if (socket.getInputStream().read() != 7) {
                    failures.add(client + " was cut off");
                }
                answered.merge(new String(name, StandardCharsets.US_ASCII), 1, Integer::sum);
            } catch (IOException failed) {
                failures.add(client + ": " + failed.getCause() + failed);
            }
        }
    }

    /** How many answers each server has given so far. */
    Map<String, Integer> answered() {
        return new TreeMap<>(answered);
    }

    /** Waits for a hundred more answers. */
    void awaitProgress() throws Exception {
        int before = total();
        Hosts.await("load goes on", () -> total() > before + 100);
    }

    private int total() {
        return answered.values().stream().mapToInt(Integer::intValue).sum();
    }

    List<String> failures() {
        return failures;
    }

    @Override
    public void close() {
        ended = true;
        threads.forEach(Load::join);
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
